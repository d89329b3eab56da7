import { useMemo } from 'react';
import type { Election } from 'voting-sdk/api/types';
import type { MeetingVote } from './api';

/**
 * Adds the withdrawals that came after a vote's definition was fetched. A page fetches that only once, and the gateway cannot refuse
 * a sealed ballot for somebody who has withdrawn.
 */
export function useWithdrawals(election: Election | undefined, { withdrawals }: MeetingVote): Election | undefined {
  return useMemo(() => {
    if (!election || !withdrawals || withdrawals.length <= election.withdrawals.length) return election;
    return { ...election, withdrawals };
  }, [election, withdrawals]);
}
