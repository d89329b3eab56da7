/** Tells which of a meeting's votes have put a question again. */
import type { VoteReplay } from './vote.js';

/**
 * Returns the title of the last repeat or run-off that asks a vote's question again. A cancelled one has no say, unless the chair has
 * declared a decision in its place.
 */
export function laterVoteOn(vote: VoteReplay, contest: number): string | undefined {
  const { votes, proceedings } = vote.meeting;
  const question = vote.defined.contests[contest]?.title;
  const rounds = new Set([vote.id]);
  let title: string | undefined;
  // A set also iterates over what is added meanwhile, and takes no id twice.
  for (const earlier of rounds) {
    for (const later of votes.values()) {
      if (later.terms.vote?.follows !== earlier || later.phase === 'draft') continue;
      rounds.add(later.id);
      const hasSay = later.phase !== 'cancelled' || proceedings.decisionOn(later.id) !== undefined;
      if (hasSay && later.defined.contests.some((one) => one.title === question)) title = later.defined.title;
    }
  }
  return title;
}
