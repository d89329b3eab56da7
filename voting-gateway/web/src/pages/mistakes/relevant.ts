import type { Correction } from 'voting-sdk/api/elections';

/** Returns the corrections that a page shows. A question's page has its own, and the first one also those of the whole election. */
export function relevantCorrections(corrections: Correction[] = [], question?: number, isLater?: boolean): Correction[] {
  const here = corrections.filter(
    ({ question: its }) => question === undefined || (its === undefined ? !isLater : its === question),
  );
  // A meeting's later round repeats the corrections of an earlier one.
  return here.filter(({ carried_from: origin }) => !here.some(({ election_id: id }) => id === origin));
}
