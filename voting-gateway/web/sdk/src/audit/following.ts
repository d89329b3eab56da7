/** Tells which of a meeting's votes have put a question again. */
import type { VoteReplay } from './vote.js';

/**
 * Returns the title of the last repeat or run-off that asks a vote's question again. A cancelled one has no say, unless the chair has
 * declared a decision in its place.
 */
export function laterVoteOn(vote: VoteReplay, contest: number): string | undefined {
  const { votes, proceedings } = vote.meeting;
  const asked = vote.defined.contests[contest];
  if (asked === undefined) return undefined;
  // Two questions can have one title.
  const names = new Set(asked.options.map(({ name }) => name));
  const asksIt = (one: typeof asked): boolean => one.title === asked.title && one.options.every(({ name }) => names.has(name));
  const rounds = new Set([vote.id]);
  let title: string | undefined;
  // A set also iterates over what is added meanwhile, and takes no id twice.
  for (const earlier of rounds) {
    for (const later of votes.values()) {
      if (later.terms.vote?.follows !== earlier || later.phase === 'draft') continue;
      rounds.add(later.id);
      const hasSay = later.phase !== 'cancelled' || proceedings.decisionOn(later.id) !== undefined;
      if (hasSay && later.defined.contests.some(asksIt)) title = later.defined.title;
    }
  }
  return title;
}
