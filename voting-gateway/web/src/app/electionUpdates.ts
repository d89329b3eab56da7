import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { reduceStatus, type Status } from '../services/live';
import { useLive } from './live';

type CachedElection = Pick<Election, 'id' | 'phase' | 'closes_at' | 'withdrawals'>;

const differs = (now: string | undefined, cached: string): boolean => now !== undefined && now !== '' && now !== cached;
const hasNewWithdrawals = ({ withdrawals }: Status, cached: CachedElection): boolean => withdrawals !== undefined && withdrawals > cached.withdrawals.length;
const hasChanged = (status: Status, cached: CachedElection): boolean => differs(status.phase, cached.phase) || differs(status.closes_at, cached.closes_at) || hasNewWithdrawals(status, cached);

/** Refetches an election when its live status meets a condition, or its wording is corrected. A draft has no live channel. */
function useRefetchWhen(election: CachedElection, condition: (status: Status, cached: CachedElection) => boolean): void {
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

/** Refetches an election when its phase or end changes, or its ballot does. */
export const useRefetchOnChange = (election: CachedElection): void => useRefetchWhen(election, hasChanged);

/** Refetches an election only after a withdrawal or a correction, so that other changes do not interrupt a voter. */
export const useRefetchOnNewWording = (election: CachedElection): void => useRefetchWhen(election, hasNewWithdrawals);
