/** A contest together with all that the terms say about it. */
import type { DefinedContest } from '../ballot/definition.js';
import { type Question, questionOf, type RequiredMajority } from '../ballot/question.js';
import type { Statutes } from '../ballot/statutes.js';
import type { Bylaws } from './types.js';

export type AskedContest = DefinedContest & Question & { rules: Bylaws };

export const asked = (contest: DefinedContest, terms: Statutes, at: number): AskedContest => ({
  ...contest,
  ...questionOf(terms, at),
  rules: terms.bylaws?.[at] ?? {},
});

export const hasRules = ({ rules }: AskedContest): boolean => Object.keys(rules).length > 0;

const MAJORITIES: Record<DefinedContest['thresholds']['majority'], RequiredMajority | null> = {
  'most-votes': null,
  simple: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'cast' },
  'two-thirds': { numerator: 2, denominator: 3, comparison: 'at-least', base: 'cast' },
  absolute: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'entitled' },
};

export const majorityOf = (contest: DefinedContest & Partial<Pick<Question, 'required_majority'>>): RequiredMajority | null =>
  contest.required_majority ?? MAJORITIES[contest.thresholds.majority];
