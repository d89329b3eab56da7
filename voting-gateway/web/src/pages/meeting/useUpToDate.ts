import { useMemo } from 'react';
import type { Election } from 'voting-sdk/api/types';
import type { Meeting, MeetingVote } from './api';

/**
 * Adds the withdrawals and corrections that came after a vote's definition was fetched. A page fetches that only once, and the gateway
 * cannot refuse a sealed ballot for somebody who has withdrawn. Both lists only grow, so the longer one is the newer.
 */
export function useUpToDate(election: Election | undefined, meeting: Meeting, vote: MeetingVote): Election | undefined {
  const { corrections: all } = meeting;
  const { id, withdrawals } = vote;
  return useMemo(() => {
    if (!election) return election;
    const corrections = all?.filter(({ election_id: of }) => of === id) ?? [];
    let current = election;
    if (withdrawals && withdrawals.length > election.withdrawals.length) current = { ...current, withdrawals };
    if (corrections.length > (election.corrections?.length ?? 0)) current = { ...current, corrections };
    return current;
  }, [election, id, withdrawals, all]);
}
