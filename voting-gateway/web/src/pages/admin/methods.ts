/** The rules and limits that each count method supports. */
import type { Contest, Method } from '../../api/types';
import { factsOf, formOf, hasThresholds, isOfLists, usesScores } from '../../ballot/form';

export interface Settable {
  seats: boolean;
  /** Fewest and most options that a ballot names. */
  limits: boolean;
  maxScore: boolean;
  /** A majority and a quorum. */
  thresholds: boolean;
  /** Whether a tie may fail. Party-list methods always fill every seat. */
  ties: boolean;
}

export const settable = (method: Method): Settable => ({
  seats: !factsOf(method).oneSeat,
  limits: !isOfLists(method),
  maxScore: usesScores(method),
  thresholds: hasThresholds(method),
  ties: !isOfLists(method),
});

/**
 * Returns why a contest cannot be sealed, or null. Encrypted sums support neither rankings nor limits on how many options are
 * scored.
 */
export function unsealable({ method, min, max, options }: Pick<Contest, 'method' | 'min' | 'max' | 'options'>): 'ranking' | 'scored' | null {
  const form = formOf(method);
  if (form === 'ranking') return 'ranking';
  return form === 'scores' && (min > 1 || max < options.length) ? 'scored' : null;
}

/** Returns the default maximum of options per ballot. */
export const usualMax = (method: Method, options: number): number =>
  method === 'plurality' || isOfLists(method) ? 1 : Math.max(1, options);

/** Returns the maximum number of options in a contest. */
export const mostOptions = (method: Method): number => (formOf(method) === 'ranking' ? 200 : 1_000);

/** Returns the maximum number of seats. A party list can win several. */
export const mostSeats = (method: Method, options: number): number => (isOfLists(method) ? 1_000 : options);
