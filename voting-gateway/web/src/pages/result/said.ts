/** Summarizes a contest's outcome for a one-sentence description. */
import type { Contest, ContestResult } from '../../api/types';
import { isOfLists } from '../../ballot/form';
import { asksAQuestion, saysYes } from '../elections/answers';

export type Said =
  | { say: 'elected'; names: string[] }
  | { say: 'seats'; lists: { name: string; seats: number }[] }
  | { say: 'accepted' | 'rejected' | 'undecided' | 'nobody' };

/** Null while the result is not final. */
export function saidOf({ decision, method, options }: ContestResult, definition: Contest | undefined): Said | null {
  if (decision === undefined) return null;
  const winners = options.filter(({ elected }) => elected);
  if (definition && asksAQuestion(definition.options.map(({ name }) => name))) {
    if (decision === 'elected') return { say: winners.some(({ name }) => saysYes(name)) ? 'accepted' : 'rejected' };
    return { say: decision === 'no_quorum' || decision === 'no_votes' ? 'undecided' : 'rejected' };
  }
  if (winners.length === 0) return { say: 'nobody' };
  if (isOfLists(method)) return { say: 'seats', lists: winners.map(({ name, seats }) => ({ name, seats })) };
  return { say: 'elected', names: winners.map(({ name }) => name) };
}
