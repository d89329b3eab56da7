import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Page } from '../../ui/Page';
import { Retention } from '../erasure/Retention';

export default function RetentionPage(): ReactNode {
  const t = useTranslations('desk.settings.retention');
  return (
    <Page title={t('name')} lead={t('hint')} narrow>
      <Retention />
    </Page>
  );
}
