/** Reads what an account says of a count under the question's own rules. */

import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import type { Findings } from 'voting-sdk/bylaws/types';
import type { Account } from './account';

export const findingsOf = ({ findings }: Account): Findings | undefined => findings as unknown as Findings | undefined;

/** The votes by which a list won its seats, if the account has them exactly. */
export function votesOfList(account: Account, place: number): number | undefined {
  if (!account.rules) return account.options.find(({ option }) => option === place)?.votes;
  const list = findingsOf(account)?.lists.find(({ who }) => who.option === place);
  return list?.average === null ? list.votes : undefined;
}

export const hasNoVotes = ({ options }: Pick<Account, 'options'>): boolean => options.some(({ against }) => against !== undefined);

/** Whether the highest share of yes wins. */
export const isByShare = (account: Pick<Account, 'rules'>): boolean => rulesOf(account).ballot === 'yes-no-by-share';

/** Whether the quorum that was missed is about something other than the turnout, such as attendance or one group. */
export const missesOtherQuorum = ({ verdict, rules, quorum }: Account): boolean =>
  verdict === 'no-quorum' && rules !== undefined && !quorum;

/** Whether a limit gave a seat to somebody other than the method did, or to nobody. The rounds do not show that. */
export function isChangedByLimits(account: Account): boolean {
  const { passed_over: passed = [], shortfalls = [] } = findingsOf(account) ?? {};
  return (
    passed.some(({ reason: { kind } }) => kind === 'maximum' || kind === 'minimum') || shortfalls.some((one) => one.leaves_vacant)
  );
}

/** Whether a question is withheld because the sums of its groups would have been those of too few, however many voted overall. */
export function isWithheldForGroup(account: Account): boolean {
  const { conditions = [] } = rulesOf(account);
  return (
    account.verdict === 'withheld' &&
    conditions.some(({ among, measure }) => among && measure !== 'turnout' && measure !== 'attendance')
  );
}
