/** What an election adds up: one sum for each contest, and then the further sums that its rules ask for (docs/SPEC.md, section 30). */
import { type Question, questionOf, type Statutes } from '../ballot/statutes.js';
import { viewsOf } from '../bylaws/views.js';

/** Whose ballots a sum has, and in which unit. */
export interface TalliedSum extends Pick<Question, 'audience' | 'by_head'> {
  contest: number;
  /** Whether it adds up the votes. Otherwise it only counts who voted. */
  hasVotes: boolean;
}

/** Returns the sums of an election with so many contests, in the order of its encrypted sums. */
export function talliedSums(terms: Statutes, contests: number): TalliedSum[] {
  const own = Array.from({ length: contests }, (_, contest): TalliedSum => {
    const { audience, by_head } = questionOf(terms, contest);
    return { contest, audience, by_head, hasVotes: true };
  });
  const further = own.flatMap(({ contest, audience, by_head }) =>
    viewsOf(terms.bylaws?.[contest] ?? {}, by_head).map(({ among, isByHead, hasSums }) => ({
      contest,
      audience: among === undefined ? audience : terms.audiences.indexOf(among),
      by_head: isByHead,
      hasVotes: hasSums,
    })),
  );
  return [...own, ...further];
}

/** Returns the indices of a contest's further sums. */
export const furtherOf = (tallied: readonly TalliedSum[], contest: number): number[] =>
  tallied.flatMap((sum, index) => (sum.contest === contest && index !== contest ? index : []));
