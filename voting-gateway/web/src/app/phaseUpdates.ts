/** Follows an election's phase. The ballot does not, so this stays out of its download. */
import type { Status } from '../services/live';
import { type CachedElection, hasNewWithdrawals, useRefetchWhen } from './electionUpdates';

const differs = (now: string | undefined, cached: string): boolean => now !== undefined && now !== '' && now !== cached;
const hasChanged = (status: Status, cached: CachedElection): boolean =>
  differs(status.phase, cached.phase) || differs(status.closes_at, cached.closes_at) || hasNewWithdrawals(status, cached);

/** Refetches an election when its phase or end changes, or its ballot does. */
export const useRefetchOnChange = (election: CachedElection): void => void useRefetchWhen(election, hasChanged);
