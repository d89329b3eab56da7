/** The organisation that guards this server's elections, and those whose elections this server guards. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { BASE } from '../../../basePath';
import '../../../styles/desk.css';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { PairingCard } from './PairingCard';
import { Guard, Invite } from './Starts';
import { isComparing, isGuarding, type Pairing, type PairingList, pairingsQuery } from './service';

export default function Partners(): ReactNode {
  const t = useTranslations('partners');
  return (
    <Page title={t('title')} lead={t('lead')}>
      <Loaded query={useQuery(pairingsQuery)}>
        {(list) => (list.can_pair ? <Pairings list={list} /> : <Notice>{t('cannotPair')}</Notice>)}
      </Loaded>
      <p className="small">
        <a href={`${BASE}/manual/guides/partner.html`} target="_blank" rel="noreferrer" hrefLang="en">
          {t('manual')}
        </a>
      </p>
    </Page>
  );
}

const isWorking = ({ state }: Pairing): boolean => state === 'active' || state === 'ending';
const isCurrent = ({ state }: Pairing): boolean => state !== 'ending' && state !== 'ended';

function Pairings({ list }: { list: PairingList }): ReactNode {
  const { pairings } = list;
  const cards = (shown: Pairing[]): ReactNode =>
    shown.map((pairing) => <PairingCard key={pairing.id} pairing={pairing} list={list} />);
  return (
    <>
      {cards([...pairings.filter(isComparing), ...pairings.filter(isWorking)])}
      {/* A server has one partner at a time. */}
      {!pairings.some((pairing) => !isGuarding(pairing) && isCurrent(pairing)) && <Invite list={list} />}
      <Guard list={list} />
      {cards(pairings.filter(({ state }) => state === 'ended'))}
    </>
  );
}
