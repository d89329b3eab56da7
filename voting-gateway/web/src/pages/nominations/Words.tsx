/** The words of a nomination: a candidate's name and statement, or a motion's title and wording. */
import { type ReactNode, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { dropDraft, loadDraft, storeDraft } from '../../services/drafts';
import { useAccount } from '../../session';
import { Field, FieldError } from '../../ui/Field';
import { LinkedText } from '../files/LinkedText';
import { countWords } from './facts';
import { useAccess } from './service';

export interface Words {
  name: string;
  text: string;
}

type Kind = 'motion' | 'candidate';

export interface WordsState {
  kind: Kind;
  limit: number;
  words: Words;
  /** Whether the user has tried to send them. Only then is an empty field an error. */
  isTried: boolean;
  change: (changes: Partial<Words>) => void;
  /** Returns whether they can be sent. If not, the fields say why. */
  check: () => boolean;
  /** Forgets what was typed, once it is sent or abandoned. */
  forget: () => void;
}

/** Focuses the first field with an error, once the next render has shown it. */
export const focusError = (): void => void setTimeout(() => document.querySelector<HTMLElement>('[aria-invalid=true]')?.focus());

/** Holds what is typed. The tab keeps it under `place`, so that a reload or a slip of the thumb costs no text. */
export function useWords(place: string, kind: Kind, limit: number, stored: Words): WordsState {
  const { id } = useAccess();
  const key = [useAccount()?.id ?? 'nominee', `${id}.${place}`] as const;
  const [typed, setTyped] = useState(() => loadDraft(...key) as Partial<Words> | null);
  const [isTried, setIsTried] = useState(false);
  const words = { name: stored.name, text: stored.text, ...typed };
  return {
    kind,
    limit,
    words,
    isTried,
    change(changes) {
      setTyped({ ...typed, ...changes });
      storeDraft(...key, { ...typed, ...changes });
    },
    check() {
      setIsTried(true);
      const count = countWords(words.text);
      const isValid = words.name.trim() !== '' && count <= limit && (kind === 'candidate' || count > 0);
      if (!isValid) focusError();
      return isValid;
    },
    forget: () => dropDraft(...key),
  };
}

export function WordsFields({ state }: { state: WordsState }): ReactNode {
  const t = useTranslations('nominate.words');
  const id = useId();
  const { kind, limit, words, isTried, change } = state;
  const count = countWords(words.text);
  const isMissing = isTried && kind === 'motion' && count === 0;
  const error = count > limit ? t('over', { count: count - limit }) : isMissing ? t('noWording') : undefined;
  return (
    <>
      <Field
        label={t('name', { kind })}
        error={isTried && words.name.trim() === '' ? t('noName', { kind }) : undefined}
        autoComplete="off"
        dir="auto"
        value={words.name}
        onChange={({ target }) => change({ name: target.value })}
      />
      <div className="field" style={{ maxWidth: 'none' }}>
        <label htmlFor={id}>{t('text', { kind })}</label>
        <p id={`${id}-hint`} className="field-hint">
          {t('hint', { kind })}
        </p>
        <textarea
          id={id}
          className="input"
          rows={8}
          dir="auto"
          aria-describedby={`${id}-hint ${id}-count`}
          aria-invalid={error ? true : undefined}
          value={words.text}
          onChange={({ target }) => change({ text: target.value })}
        />
        {error ? (
          <FieldError id={`${id}-count`} text={error} />
        ) : (
          <p id={`${id}-count`} className="field-hint">
            {t('count', { count, limit })}
          </p>
        )}
      </div>
    </>
  );
}

/** A statement or a motion, with its line breaks and links. */
export const Prose = ({ text }: { text: string }): ReactNode => (
  <p style={{ whiteSpace: 'pre-line', unicodeBidi: 'plaintext' }}>
    <LinkedText text={text} />
  </p>
);
