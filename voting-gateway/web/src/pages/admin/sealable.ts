/** The limits of secret ballots (docs/SPEC.md, 20.2, 21.4 and 30). The wizard reports them while the user can still choose what to give up. */
import { MAX_MIXED_BALLOTS, MAX_MIXED_OPTIONS, MAX_SEALED_BALLOT_BYTES } from 'voting-sdk/api/limits';
import type { Contest } from 'voting-sdk/api/types';
import { formOf } from 'voting-sdk/ballot/form';
import { bounds, cells, rulesOf } from 'voting-sdk/bylaws/cells';
import { limitOf, maxValue, numCiphertexts, type SealedContest, contestOf as sealedContestOf } from 'voting-sdk/sealing/contest';

export type SecrecyLimit = 'secretRanked' | 'secretScored' | 'secretLarge' | 'secretWeights' | 'secretRoll';

/** A limit that a draft exceeds. `question` counts from 1. */
export interface Excess {
  code: SecrecyLimit;
  question?: number;
  value?: number;
}

/** What the limits need to know of a roll. */
export interface RollFacts {
  onRoll: number;
  /** Whether some voter's weight is not 1. */
  isWeighted?: boolean;
}

export const isRanking = ({ method }: Pick<Contest, 'method'>): boolean => formOf(method) === 'ranking';

function sealedOf(contest: Contest): SealedContest | null {
  const sealed = sealedContestOf(cells(contest));
  return sealed && { ...sealed, max: Math.min(sealed.max, rulesOf(contest).total_points ?? sealed.max), bounds: bounds(contest) };
}

function bytesOf(contest: SealedContest): number {
  const limit = limitOf(contest);
  // The bounds' proofs share one list of branches with the limit's.
  const branches = (contest.bounds ?? []).reduce((sum, { most }) => sum + most + 1, limit ? limit.high - limit.low + 1 : 0);
  let bytes = 6 + (branches > 0 ? 4 + 128 * branches : 0);
  for (let place = 0; place < numCiphertexts(contest); place++) {
    bytes += 196 + (contest.form === 'ranking' ? 0 : 128 * maxValue(contest, place));
  }
  return bytes;
}

/** Returns what keeps a ballot with these contests from being secret. */
export function ballotExcesses(contests: readonly Contest[]): Excess[] {
  const found: Excess[] = [];
  let bytes = 88;
  for (const [place, contest] of contests.entries()) {
    const sealed = sealedOf(contest);
    if (sealed) bytes += bytesOf(sealed);
    else if (isRanking(contest)) found.push({ code: 'secretRanked', question: place + 1, value: MAX_MIXED_OPTIONS });
    else found.push({ code: 'secretScored', question: place + 1 });
  }
  return bytes > MAX_SEALED_BALLOT_BYTES ? [...found, { code: 'secretLarge' }] : found;
}

/** Returns what keeps rankings from being secret on this roll. */
export function rollExcesses(
  contests: readonly Pick<Contest, 'method' | 'by_head'>[],
  { onRoll, isWeighted }: RollFacts,
): Excess[] {
  const rankings = contests.filter(isRanking);
  if (rankings.length === 0) return [];
  const found: Excess[] = isWeighted && !rankings.every(({ by_head }) => by_head) ? [{ code: 'secretWeights' }] : [];
  return onRoll > MAX_MIXED_BALLOTS ? [...found, { code: 'secretRoll', value: MAX_MIXED_BALLOTS }] : found;
}
