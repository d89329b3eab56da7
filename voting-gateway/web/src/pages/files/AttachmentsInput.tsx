import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_ATTACHMENTS } from 'voting-sdk/api/limits';
import { Button } from '../../ui/Button';
import { Download } from './Attachments';
import { type Attachment, MAX_BYTES, type StoredFile } from './service';
import { UploadButton } from './UploadButton';

/** A name may have 300 bytes, and a character takes up to four. */
const MAX_NAME_CHARACTERS = 75;

interface AttachmentsInputProps {
  value: readonly Attachment[] | undefined;
  onChange: (attachments: Attachment[]) => void;
}

const nameOf = (file: File): string =>
  [...file.name.replace(/\.pdf$/i, '').replace(/\p{C}/gu, '')].slice(0, MAX_NAME_CHARACTERS).join('').trim() || 'PDF';

export default function AttachmentsInput({ value = [], onChange }: AttachmentsInputProps): ReactNode {
  const t = useTranslations('files.attachments');
  const without = (sha256: string): Attachment[] => value.filter((attachment) => attachment.sha256 !== sha256);
  const add = ({ sha256, bytes }: StoredFile, file: File): void =>
    onChange([...without(sha256), { name: nameOf(file), sha256, bytes }]);
  return (
    <div className="stack-tight">
      {value.map((attachment) => (
        <div key={attachment.sha256 + attachment.name} className="row">
          <Download attachment={attachment} />
          <Button
            variant="quiet"
            aria-label={`${t('remove')}: ${attachment.name}`}
            onClick={() => onChange(without(attachment.sha256))}
          >
            {t('remove')}
          </Button>
        </div>
      ))}
      <div className="row">
        {value.length < MAX_ATTACHMENTS && (
          <UploadButton kind="pdf" onStored={add}>
            {t('add')}
          </UploadButton>
        )}
      </div>
      <p className="field-hint">{t('hint', { most: MAX_ATTACHMENTS, megabytes: MAX_BYTES.pdf / 1_000_000 })}</p>
    </div>
  );
}
