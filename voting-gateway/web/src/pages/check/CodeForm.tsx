import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import type { Receipt } from 'voting-sdk/api/types';
import { normalizeCode } from 'voting-sdk/ballot/code';
import { parseReceipt } from 'voting-sdk/vote/receipts';
import { Button } from '../../ui/Button';
import { Details } from '../../ui/Details';
import { Field, FieldError } from '../../ui/Field';

/** Normalizes a typed hash or code. Returns null if it is neither. */
export function normalizeBallot(text: string): string | null {
  const trimmed = text.trim().toLowerCase();
  return /^[0-9a-f]{64}$/.test(trimmed) ? trimmed : normalizeCode(text);
}

interface CodeFormProps {
  given: string;
  onAsk: (ballot: string) => void;
  onFile: (receipt: Receipt) => void;
}

/** Asks for a ballot code or a receipt file. */
export function CodeForm({ given, onAsk, onFile }: CodeFormProps) {
  const t = useTranslations('check');
  const [text, setText] = useState(given);
  const [error, setError] = useState<'code' | 'file' | null>(null);
  const input = useRef<HTMLInputElement>(null);

  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const ballot = normalizeBallot(text);
    setError(ballot ? null : 'code');
    if (ballot) onAsk(ballot);
    else input.current?.focus();
  };

  const open = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    try {
      onFile(parseReceipt(await file.text()));
      setError(null);
    } catch {
      setError('file');
    }
  };

  return (
    <>
      <form className="stack" onSubmit={submit} noValidate>
        {/* Announces the error, wherever the focus is. */}
        <div aria-live="polite">
          <Field
            label={t('code')}
            hint={t('codeHint')}
            error={error === 'code' ? t('codeError') : undefined}
            mono
            autoComplete="off"
            autoCapitalize="characters"
            spellCheck={false}
            inputRef={input}
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
        </div>
        <div>
          <Button type="submit" variant="primary" large className="stretch">
            {t('submit')}
          </Button>
        </div>
      </form>
      <Details title={t('file')}>
        <input
          type="file"
          className="file-input"
          accept="application/json,.json"
          aria-label={t('file')}
          aria-describedby={error === 'file' ? 'file-error' : undefined}
          onChange={(event) => void open(event.target.files?.[0])}
        />
        {error === 'file' && (
          <div role="alert">
            <FieldError id="file-error" text={t('fileError')} />
          </div>
        )}
      </Details>
    </>
  );
}
