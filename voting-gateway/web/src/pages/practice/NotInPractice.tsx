import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Page } from '../../ui/Page';
import { REAL_BASE } from './place';

/** Stands in for the forms that create an election or a meeting. A practice would refuse only after all the typing. */
export default function NotInPractice(): ReactNode {
  const t = useTranslations('desk.practice');
  return (
    <Page title={t('nothingNew.title')} lead={t('nothingNew.lead')} narrow>
      <p>
        <a href={`${REAL_BASE}/`}>{t('toRealSite')}</a>
      </p>
    </Page>
  );
}
