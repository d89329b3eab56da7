/** The gateway's account of a question's result. Pages put it into words, and decide nothing. */
import { Scale } from 'voting-sdk/api/scale';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { formOf } from 'voting-sdk/ballot/form';

export type Account = Schemas['ResultAccount'];
export type OptionAccount = Schemas['OptionAccount'];

/** The scale of the question's weights and votes. */
export const scaleOf = ({ decimals }: Pick<Account, 'decimals'>): Scale => new Scale(decimals);

export const nameIn = ({ options }: Account, place: number): string => options.find(({ option }) => option === place)?.name ?? '';

const SUMS = { marks: 'votes', scores: 'points', ranking: 'first-preferences' } as const;

/** Whether the options have deciding figures other than their sums from the ballots. */
export const hasTotals = ({ method, figure }: Pick<Account, 'method' | 'figure'>): boolean => figure !== SUMS[formOf(method)];

/** Transfers are counted to five or more decimals, which are often all zeros. */
export const decidingOf = ({ deciding }: OptionAccount): string => deciding.replace(/\.0+$/, '');

/** Whether an option had dropped out before the last round, so that its deciding 0 is no figure. */
export const hasDroppedOut = ({ figure }: Pick<Account, 'figure'>, { deciding, votes, mark }: OptionAccount): boolean =>
  figure === 'final-round' && Number(deciding) === 0 && (votes > 0 || mark === 'excluded');

/** Returns an account with the title and names that an election has in the reader's language. */
export function withTextsOf({ contests }: Election, account: Account): Account {
  const texts = contests[account.contest];
  const options = account.options.map((one) => ({ ...one, name: texts?.options[one.option]?.name ?? one.name }));
  return { ...account, title: texts?.title ?? account.title, options };
}

/** Returns an option's name after the newest of its vote's corrections to it, if there is one. */
export function correctedName(corrections: Election['corrections'], question: number, option: number): string | undefined {
  return corrections?.filter((one) => one.place === 'option' && one.question === question && one.option === option).at(-1)
    ?.corrected;
}
