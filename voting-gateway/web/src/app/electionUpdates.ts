import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { reduceStatus, type Status } from '../services/live';
import { useLive } from './live';

export type CachedElection = Pick<Election, 'id' | 'phase' | 'closes_at' | 'withdrawals'>;

export const hasNewWithdrawals = ({ withdrawals }: Status, cached: CachedElection): boolean => withdrawals !== undefined && withdrawals > cached.withdrawals.length;

/** Refetches an election when its live status meets a condition, or its wording is corrected. A draft has no live channel. */
export function useRefetchWhen(election: CachedElection, condition: (status: Status, cached: CachedElection) => boolean): void {
  const { id, phase } = election;
  const queries = useQueryClient();
  const { data: status } = useLive(isDraft(phase) ? null : `election:${id}:status`, reduceStatus);
  const isOld = status !== undefined && condition(status, election);
  useEffect(() => {
    if (isOld) void queries.invalidateQueries({ queryKey: ['election', id] });
  }, [status, isOld, id, queries]);
  const corrected = status?.corrected;
  useEffect(() => {
    if (corrected) void queries.invalidateQueries({ queryKey: ['election', id] });
  }, [corrected, id, queries]);
}

/** Refetches an election only after a withdrawal or a correction, so that other changes do not interrupt a voter. */
export const useRefetchOnNewWording = (election: CachedElection): void => useRefetchWhen(election, hasNewWithdrawals);
