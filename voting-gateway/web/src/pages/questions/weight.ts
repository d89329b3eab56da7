import type { Contest, Election } from 'voting-sdk/api/types';

/** `all` is the weight of everyone who may answer, if the ledger records it. */
type QuestionWeight = 'byHead' | { own: number; all: number | undefined };

/** Returns what the user's vote weighs in a question, or null if there is nothing to say. `isAsked` if they may answer it. */
export function weightIn(
  { my_weight: own, roll_weight: all, roll_size: voters }: Pick<Election, 'my_weight' | 'roll_weight' | 'roll_size'>,
  { audience, by_head: byHead }: Pick<Contest, 'audience' | 'by_head'>,
  isAsked = true,
): QuestionWeight | null {
  if (byHead) return 'byHead';
  const areAllEqual = own === 1 && (all ?? voters) === voters;
  return !isAsked || own === undefined || areAllEqual ? null : { own, all: audience ? audience.weight : all };
}
