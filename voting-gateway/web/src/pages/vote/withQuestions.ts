import type { Contest, Withdrawal } from 'voting-sdk/api/types';

/** Adds the question to each name if a ballot has several. Somebody who withdraws from one may still stand in another. */
export function withQuestions(withdrawals: Withdrawal[], contests: Pick<Contest, 'title'>[] = []): Withdrawal[] {
  if (contests.length < 2) return withdrawals;
  return withdrawals.map((one) => ({ ...one, name: `${one.name} (${contests[one.contest]?.title})` }));
}
