import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/vote.css';
import '../../styles/admin.css';
import { Page } from '../../ui/Page';
import { BackupSetup } from './BackupSetup';

/** The page on which an administrator chooses where the server's continuous copy goes. */
export default function Backup(): ReactElement {
  const t = useTranslations();
  return (
    <Page title={t('start.steps.backup.name')} lead={t('start.steps.backup.lead')}>
      <BackupSetup />
    </Page>
  );
}
