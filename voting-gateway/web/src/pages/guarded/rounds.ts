/** What a partner knows of the rounds on a question. It counts each vote on its own, and cannot add them up to an outcome. */
import { isCancelled } from 'voting-sdk/api/phases';
import type { Decision } from '../meeting/business';
import type { Account } from '../result/account';
import type { GuardedCount } from './service';

/** All that has a say on a question besides one count. */
export interface Besides {
  castingVote?: Decision;
  /** The last repeat or run-off. */
  later?: GuardedCount;
  /** Whether an earlier round may have filled other seats. */
  hasEarlier: boolean;
}

/** Returns the repeats and run-offs that stem from a vote, the oldest first. */
function votesAfter(count: GuardedCount, counts: readonly GuardedCount[]): GuardedCount[] {
  const rounds = new Set([count]);
  // A set also iterates over what is added meanwhile, and takes nothing twice.
  for (const earlier of rounds) {
    for (const later of counts) if (later.follows === earlier.id) rounds.add(later);
  }
  return [...rounds].slice(1);
}

export function besidesOf(account: Account, count: GuardedCount, counts: readonly GuardedCount[]): Besides {
  // Until a vote has its result, the partner does not say which questions it asks.
  const asksAgain = ({ phase, result }: GuardedCount): boolean =>
    !isCancelled(phase) && (result?.accounts?.some(({ title }) => title === account.title) ?? true);
  return {
    castingVote: count.result?.casting_votes?.find(({ contest }) => contest === account.contest),
    later: votesAfter(count, counts).filter(asksAgain).at(-1),
    hasEarlier: count.follows !== undefined && account.kind === 'candidates',
  };
}
