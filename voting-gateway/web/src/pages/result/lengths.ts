/** Computes the bar lengths of a result. */
import { type Account, scaleOf } from './account';
import { isByShare } from './ownRules';

type Figures = Pick<Account, 'options' | 'figure' | 'decimals' | 'share_of' | 'weight' | 'blank' | 'rules'>;

/**
 * Returns the lengths of the deciding figures from 0 to 1. They are relative to the base of the shares, or else to the non-blank
 * ballots or the highest figure, whichever is larger. Victories are relative to the number of opponents.
 */
export function lengthsOf(account: Figures): number[] {
  const { options, figure, share_of: base, weight, blank } = account;
  if (isByShare(account)) return options.map(({ share = 0 }) => Number(share) / 100);
  const values = options.map(({ deciding }) => Number(deciding));
  const whole = figure === 'victories' ? options.length - 1 : (base ?? weight - blank) / scaleOf(account).one;
  const longest = Math.max(whole, ...values) || 1;
  return values.map((value) => value / longest);
}
