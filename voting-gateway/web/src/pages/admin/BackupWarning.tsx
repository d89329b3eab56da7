import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';

/** Warns while the gateway on duty has made no backup of a running election or meeting. An older one may exist. */
export function BackupWarning({ election }: { election: Election }) {
  const t = useTranslations('desk.noBackup');
  if (!election.lacks_backup) return null;
  return (
    <Notice tone="warning" title={t('title')}>
      <p>{t('text')}</p>
    </Notice>
  );
}
