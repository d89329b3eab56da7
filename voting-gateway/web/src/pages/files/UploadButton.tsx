import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { FileProblem } from './FileProblem';
import { PICTURE_TYPES, type StoredFile, upload } from './service';

export const ACCEPT = { photo: PICTURE_TYPES, pdf: 'application/pdf,.pdf' };

interface UploadButtonProps {
  kind: keyof typeof ACCEPT;
  /** The accessible name, if the visible text is not enough. */
  label?: string;
  children: string;
  onStored: (stored: StoredFile, file: File) => void;
}

/** A button that lets the user pick a file, and uploads it. */
export function UploadButton({ onStored, ...button }: UploadButtonProps): ReactNode {
  // The form may change during an upload, and an older callback would undo that.
  const latest = useRef(onStored);
  latest.current = onStored;
  const sending = useMutation({ mutationFn: (file: File) => upload(file, button.kind) });
  const send = (file: File): void => sending.mutate(file, { onSuccess: (stored) => latest.current(stored, file) });
  return <PickButton {...button} sending={sending} onPick={send} />;
}

interface PickButtonProps extends Omit<UploadButtonProps, 'onStored'> {
  sending: { isPending: boolean; error: unknown };
  onPick: (file: File) => void;
}

/** The same button, for a file that its caller sends elsewhere. */
export function PickButton({ kind, label, children, sending, onPick }: PickButtonProps): ReactNode {
  const t = useTranslations('files');
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button busy={sending.isPending} aria-label={sending.isPending ? undefined : label} onClick={() => picker.current?.click()}>
        {sending.isPending ? t('uploading') : children}
      </Button>
      <input
        ref={picker}
        hidden
        type="file"
        accept={ACCEPT[kind]}
        onChange={({ target }) => {
          const [file] = target.files ?? [];
          if (file) onPick(file);
          target.value = '';
        }}
      />
      {sending.error !== null && <FileProblem error={sending.error} kind={kind} />}
    </>
  );
}
