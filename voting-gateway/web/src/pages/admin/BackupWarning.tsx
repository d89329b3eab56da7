import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';

/** Warns while a network has no backup of an announced election or meeting. */
export function BackupWarning({ election }: { election: Election }) {
  const t = useTranslations('desk.noBackup');
  if (!election.lacks_backup) return null;
  return (
    <Notice tone="warning" title={t('title')}>
      <p>{t('text')}</p>
    </Notice>
  );
}
