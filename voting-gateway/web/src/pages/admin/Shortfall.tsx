/** Warns before a secret vote is closed with too few voters to be counted. It needs the texts `admin`. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election } from 'voting-sdk/api/types';
import { getElectionDetails } from '../../services/elections';
import { Notice } from '../../ui/Notice';
import { hasTrustees } from '../sealed/sealing';

export interface Shortfall {
  /** What closing leads to: a cancellation, a vote that can only be cancelled, a count of the paper alone, an alarm or a refusal. */
  outcome: 'cancelled' | 'uncountable' | 'paper' | 'alarm' | 'refused';
  /** The online ballots. Omitted if there are enough, but from too few people. */
  ballots?: number;
  least: number;
}

/** Says what closing an open election or vote would lead to, unless its ballots could be counted. */
export function useShortfall(election: Election | undefined, voted: number): Shortfall | undefined {
  const id = election?.id ?? '';
  const hasPartner = partnerOf(election?.sealing) !== undefined;
  // Only the server knows how many people are behind the ballots.
  const { data: latest = election } = useQuery({
    queryKey: ['shortfall', id, voted],
    queryFn: () => getElectionDetails(id),
    enabled: hasPartner && election?.phase === 'open',
    placeholderData: keepPreviousData,
    staleTime: 0,
    gcTime: 0,
  });
  if (!election?.sealing || election.phase !== 'open') return undefined;
  const least = election.sealing.min_ballots;
  // A meeting's turnout includes those who have handed in paper.
  const ballots = hasPartner && election.paper ? (latest?.voted ?? voted) : voted;
  if (ballots >= least) {
    return latest?.lacks_voters ? { outcome: latest.partner_can_accept ? 'alarm' : 'refused', least } : undefined;
  }
  if (election.paper) return { outcome: 'paper', ballots, least };
  const isCancelled = !election.meeting && !hasTrustees(election) && (hasPartner || ballots === 0);
  return { outcome: isCancelled ? 'cancelled' : 'uncountable', ballots, least };
}

/** `children` say what can be done instead. */
export function ShortfallNotice({ outcome, ballots, least, children }: Shortfall & { children?: ReactNode }): ReactNode {
  const t = useTranslations('admin.overview.shortfall');
  return (
    <Notice tone={outcome === 'paper' ? 'warning' : 'danger'} title={t(`${outcome}.title`)}>
      <p>{ballots === undefined ? t('people') : t(outcome === 'paper' ? 'online' : 'ballots', { count: ballots, least })}</p>
      <p>{t(`${outcome}.body`)}</p>
      {children}
    </Notice>
  );
}
