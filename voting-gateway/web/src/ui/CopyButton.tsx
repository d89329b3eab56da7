import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from './Button';
import { Icon } from './Icon';
import { toast } from './toasts';

export function CopyButton({ text, label }: { text: string; label: string }) {
  const t = useTranslations();
  const [note, setNote] = useState('');
  const copy = async (button: Element): Promise<void> => {
    // The clipboard exists on secure origins only, and may be forbidden.
    const copied = await navigator.clipboard?.writeText(text).then(
      () => true,
      () => false,
    );
    // A dialog covers toasts, and hides them from screen readers.
    const report = button.closest('dialog') ? setNote : toast;
    report(t(copied ? 'common.copied' : 'common.copyFailed'));
  };
  return (
    <>
      <Button onClick={(event) => void copy(event.currentTarget)}>
        <Icon name="copy" />
        {label}
      </Button>
      {note && (
        <p role="alert" className="copy-note small">
          {note}
        </p>
      )}
    </>
  );
}
