/** The majority that a question requires, and the words for it. */
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { usesScores } from 'voting-sdk/ballot/form';
import type { RequiredMajority } from 'voting-sdk/ballot/statutes';
import { formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';

type Ruled = Partial<Pick<Contest, 'thresholds' | 'required_majority'>>;

/** What decides a question. */
export type Rule = Ruled & Pick<Contest, 'method' | 'motion' | 'rules'>;

export const NAMED: Partial<Record<Contest['thresholds']['majority'], RequiredMajority>> = {
  simple: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'cast' },
  'two-thirds': { numerator: 2, denominator: 3, comparison: 'at-least', base: 'cast' },
  absolute: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'entitled' },
};

/** Returns the majority, whether the API gives it by name or as a fraction. Without one, the most votes win. */
export const majorityOf = ({ required_majority: required, thresholds }: Ruled): RequiredMajority | undefined =>
  required ?? (thresholds && NAMED[thresholds.majority]);

/** Writes a fraction as a percentage if that is exact. */
function figureOf({ numerator, denominator }: RequiredMajority, locale: string): string {
  if (10_000 % denominator !== 0) return `${numerator}/${denominator}`;
  return `${formatNumber((numerator * 100) / denominator, locale)}\u00a0%`;
}

/** Returns a function that describes a question's majority, as in "at least two thirds of the votes cast". */
export function useMajorityWords(): (contest: Rule) => string | undefined {
  const t = useTranslations('election.rules');
  const locale = useRegion();
  return (contest) => {
    const majority = majorityOf(contest);
    if (!majority) return undefined;
    const part = `parts.${majority.numerator}/${majority.denominator}` as 'parts.1/2';
    const base = t(`bases.${majority.base}`, { points: String(usesScores(contest.method)) });
    return `${t(majority.comparison)} ${t.has(part) ? t(part) : figureOf(majority, locale)} ${base}`;
  };
}
