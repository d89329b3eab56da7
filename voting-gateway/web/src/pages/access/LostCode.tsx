import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { useOrganisation } from '../../app/organisation';
import { Page } from '../../ui/Page';
import { methodsQuery } from '../signIn/service';
import { LinkRequest } from './ResendLink';

/** Has the links of all current elections mailed, for somebody who does not know an election's address. */
export default function LostCode(): ReactElement {
  const t = useTranslations();
  return (
    <Page title={t('enter.lost')} lead={t('access.lost.lead')} back={{ to: '/vote', label: t('enter.home') }} narrow>
      <LinkRequest>
        <WhomToAsk />
      </LinkRequest>
    </Page>
  );
}

function WhomToAsk(): ReactElement {
  const t = useTranslations('access.lost');
  const { contact, email, phone } = useOrganisation();
  const own = [contact, email, phone].filter(Boolean).join(', ');
  // An organisation without a profile may have named somebody in the server's settings.
  const { data } = useQuery({ ...methodsQuery, enabled: own === '' });
  const whom = own || data?.contact;
  return <p>{whom ? t('ask', { contact: whom }) : t('askOrganiser')}</p>;
}
