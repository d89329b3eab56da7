/** What follows from an election for the caller's next ballot. */
import type { Contest, Election, Schemas, Withdrawal } from './types.js';

/** The correction of a typo. Show it beside the original words. */
export type Correction = Schemas['CorrectionModel'];

/** A contest, with its withdrawals and corrections since publication. */
export type CurrentContest = Contest & { gone?: Withdrawal[]; corrections?: Correction[] };

/** Returns the contests with later withdrawals applied. The ballot context is computed from the unchanged `contests`. */
export const currentContests = ({
  contests,
  withdrawals,
  corrections,
}: Pick<Election, 'contests' | 'withdrawals' | 'corrections'>): CurrentContest[] =>
  contests.map((listed, place) => {
    const contest = corrections ? { ...listed, corrections: corrections.filter(({ question }) => question === place) } : listed;
    const gone = withdrawals.filter(({ contest: of }) => of === place);
    return gone.length === 0
      ? contest
      : { ...contest, withdrawn: [...contest.withdrawn, ...gone.map(({ option }) => option)], gone };
  });

/** Returns the sequence number for the user's next ballot. */
export const nextSequence = ({
  my_sequence: last = 0,
  least_sequence: least = 1,
}: Pick<Election, 'my_sequence' | 'least_sequence'>): number => Math.max(last + 1, least);
