import type { Meeting } from './api';

/** Returns the corrections of some of a meeting's votes, or its own if `votes` has its id, for `Remarks`. */
export function correctionsOf({ corrections = [] }: Meeting, votes: readonly string[]): Pick<Meeting, 'corrections'> {
  const found = corrections.filter(({ election_id: id }) => votes.includes(id));
  return found.length > 0 ? { corrections: found } : {};
}

/** Returns the votes of the item that is before the meeting. */
export const debatedVotes = ({ agenda, floor }: Meeting): string[] => agenda?.find(({ id }) => id === floor?.item)?.votes ?? [];
