import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import type { LiveState } from '../live/react';
import { getElectionDetails } from '../services/elections';
import { reduceStatus, type Status } from '../services/live';
import { useLive } from './live';

/** How often a ballot that is about to be cast asks for withdrawals and corrections while the live connection is down. */
const POLL_MS = 10_000;

/** The elections whose ballot in this tab has been without live updates, or has heard of a withdrawal that it then had to fetch. */
export const possiblyOutdated = new Set<string>();

export type CachedElection = Pick<Election, 'id' | 'phase' | 'closes_at' | 'withdrawals' | 'corrections'>;

export const hasNewWithdrawals = ({ withdrawals }: Status, cached: CachedElection): boolean => withdrawals !== undefined && withdrawals > cached.withdrawals.length;

const changesOf = ({ withdrawals, corrections = [] }: CachedElection): number => withdrawals.length + corrections.length;

/** Refetches an election when its live status meets a condition, or its wording is corrected. A draft has no live channel. */
export function useRefetchWhen(election: CachedElection, condition: (status: Status, cached: CachedElection) => boolean): LiveState<Status> {
  const { id, phase } = election;
  const queries = useQueryClient();
  const live = useLive(isDraft(phase) ? null : `election:${id}:status`, reduceStatus);
  const status = live.data;
  const isOld = status !== undefined && condition(status, election);
  useEffect(() => {
    if (isOld) void queries.invalidateQueries({ queryKey: ['election', id] });
  }, [status, isOld, id, queries]);
  const corrected = status?.corrected;
  useEffect(() => {
    if (corrected) void queries.invalidateQueries({ queryKey: ['election', id] });
  }, [corrected, id, queries]);
  return live;
}

/**
 * Refetches an election only after a withdrawal or a correction, so that other changes do not interrupt a voter. The gateway cannot
 * refuse a sealed ballot for somebody who has withdrawn, so a page that may have missed the news asks before its ballot is cast.
 */
export function useRefetchOnNewWording(election: CachedElection, isAboutToCast: boolean): void {
  const { id } = election;
  const queries = useQueryClient();
  const { data, error, since, stale } = useRefetchWhen(election, hasNewWithdrawals);
  // A first connection that is still being made is no gap: it begins with the current status.
  if (stale || error || (data && (since || hasNewWithdrawals(data, election)))) possiblyOutdated.add(id);
  useQuery({
    queryKey: ['recheck', id],
    async queryFn() {
      const now = await getElectionDetails(id);
      if (changesOf(now) > changesOf(election)) queries.setQueryData(['election', id], now);
      return null;
    },
    enabled: isAboutToCast && possiblyOutdated.has(id),
    staleTime: 0,
    refetchInterval: stale && POLL_MS,
  });
}
