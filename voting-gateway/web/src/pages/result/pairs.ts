/** Lists the comparisons of ranked pairs. */
import type { Pairs } from 'voting-sdk/api/types';

/** The outcome of a pairwise comparison. */
export type Pair = readonly [winner: number, loser: number];

const wins = (pairs: Pairs, a: number, b: number): boolean => (pairs.preferences[a]?.[b] ?? 0) > (pairs.preferences[b]?.[a] ?? 0);

/** Returns the locked pairs, in order. */
export const lockedPairs = (pairs: Pairs): Pair[] =>
  pairs.locked.flatMap(([winner, loser]) => (winner === undefined || loser === undefined ? [] : [[winner, loser] as const]));

/** Returns the wins that were skipped because they would form a cycle. */
export function skippedPairs(pairs: Pairs): Pair[] {
  const places = pairs.preferences.map((_, place) => place);
  const isLocked = (a: number, b: number): boolean => pairs.locked.some(([winner, loser]) => winner === a && loser === b);
  return places.flatMap((a) => places.filter((b) => wins(pairs, a, b) && !isLocked(a, b)).map((b): Pair => [a, b]));
}
