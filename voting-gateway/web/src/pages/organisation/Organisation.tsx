import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Page } from '../../ui/Page';
import OrganisationForm from './OrganisationForm';

export default function Organisation(): ReactNode {
  const t = useTranslations();
  return (
    <Page title={t('organisation.title')} lead={t('organisation.lead')} narrow>
      <OrganisationForm />
    </Page>
  );
}
