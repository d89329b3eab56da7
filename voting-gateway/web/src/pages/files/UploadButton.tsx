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
export function UploadButton({ kind, label, children, onStored }: UploadButtonProps): ReactNode {
  const t = useTranslations('files');
  const picker = useRef<HTMLInputElement>(null);
  // The form may change during an upload, and an older callback would undo that.
  const latest = useRef(onStored);
  latest.current = onStored;
  const sending = useMutation({ mutationFn: (file: File) => upload(file, kind) });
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
          if (file) sending.mutate(file, { onSuccess: (stored) => latest.current(stored, file) });
          target.value = '';
        }}
      />
      {sending.error && <FileProblem error={sending.error} kind={kind} />}
    </>
  );
}
