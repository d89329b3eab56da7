/** A nominee's photo. It is no public file until they are admitted, so it needs the caller's token. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { preparePicture } from '../files/service';
import { PickButton } from '../files/UploadButton';
import { NominationProblem } from './NominationProblem';
import { type Nomination, photoQuery, putPhoto, removePhoto, useAccess, useChange } from './service';

const SQUARE = { width: 72, height: 72, flex: 'none', borderRadius: 'var(--radius)', background: 'var(--sunken)' };

export function NomineePhoto({ nomination }: { nomination: Nomination }): ReactNode {
  const t = useTranslations('files.photo');
  const { data: picture } = useQuery({ ...photoQuery(useAccess(), nomination), enabled: nomination.photo !== undefined });
  const [address, setAddress] = useState<string>();
  useEffect(() => {
    const made = picture && URL.createObjectURL(picture);
    setAddress(made);
    return () => void (made && URL.revokeObjectURL(made));
  }, [picture]);
  if (nomination.photo === undefined) return null;
  if (address === undefined) return <span style={SQUARE} />;
  return (
    <img
      src={address}
      alt={t('of', { name: nomination.name })}
      style={{ ...SQUARE, objectFit: 'cover', objectPosition: '50% 25%' }}
    />
  );
}

/** Adds, replaces or removes the photo at once. */
export function NomineePhotoInput({ nomination }: { nomination: Nomination }): ReactNode {
  const t = useTranslations('files.photo');
  const { number, photo } = nomination;
  const sending = useChange(async (access, file: File) => putPhoto(access, number, await preparePicture(file, 'photo')));
  const removing = useChange((access) => removePhoto(access, number));
  return (
    <div className="row">
      <NomineePhoto nomination={nomination} />
      <PickButton kind="photo" sending={sending} onPick={(file) => sending.mutate(file)}>
        {t(photo ? 'replace' : 'add')}
      </PickButton>
      {photo && (
        <Button variant="quiet" busy={removing.isPending} onClick={() => removing.mutate()}>
          {t('remove')}
        </Button>
      )}
      <NominationProblem error={removing.error} />
    </div>
  );
}
