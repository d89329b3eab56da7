/** The majorities that the wizard offers, and their arithmetic (docs/SPEC.md, 22.3). */
import { MAX_DENOMINATOR } from 'voting-sdk/api/limits';
import type { Contest, Majority } from 'voting-sdk/api/types';
import type { FractionDraft, MajorityChoice, QuestionDraft, RequiredMajority } from './model';

/** The majorities that have a name, in display order. */
const NAMED = {
  simple: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'cast' },
  'two-thirds': { numerator: 2, denominator: 3, comparison: 'at-least', base: 'cast' },
  'three-quarters': { numerator: 3, denominator: 4, comparison: 'at-least', base: 'cast' },
  unanimous: { numerator: 1, denominator: 1, comparison: 'at-least', base: 'cast' },
  absolute: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'entitled' },
} as const satisfies Record<Exclude<MajorityChoice, 'most-votes' | 'other'>, RequiredMajority>;

type Name = keyof typeof NAMED;
const NAMES = Object.keys(NAMED) as Name[];

export const MAJORITY_CHOICES: readonly MajorityChoice[] = ['most-votes', ...NAMES, 'other'];

export const USUAL_FRACTION: FractionDraft = NAMED['three-quarters'];

type Chosen = Pick<QuestionDraft, 'majority' | 'fraction'>;

const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));

/** Returns the fraction in lowest terms, or null if it is incomplete or nobody could reach it. */
function reduced({ numerator, denominator, comparison, base }: FractionDraft): RequiredMajority | null {
  if (numerator === null || denominator === null || !Number.isInteger(numerator) || !Number.isInteger(denominator)) return null;
  const most = comparison === 'at-least' ? denominator : denominator - 1;
  if (numerator < 1 || numerator > most || denominator > MAX_DENOMINATOR) return null;
  const common = divisor(numerator, denominator);
  return { numerator: numerator / common, denominator: denominator / common, comparison, base };
}

/** Returns what winners need. It is null if the most votes win, or while the fraction is invalid. */
export function requiredOf({ majority, fraction }: Chosen): RequiredMajority | null {
  if (majority === 'most-votes') return null;
  return majority === 'other' ? reduced(fraction) : NAMED[majority];
}

const nameOf = (required: RequiredMajority): Name | undefined =>
  NAMES.find((name) =>
    (['numerator', 'denominator', 'comparison', 'base'] as const).every((part) => NAMED[name][part] === required[part]),
  );

/** Returns the API's fields. They use a name where the API has one, because older programs can read that. */
export function majorityToApi(chosen: Chosen): { majority: Majority; required_majority?: RequiredMajority } {
  const required = requiredOf(chosen);
  if (required === null) return { majority: 'most-votes' };
  const name = nameOf(required);
  return name === 'simple' || name === 'two-thirds' || name === 'absolute'
    ? { majority: name }
    : { majority: 'most-votes', required_majority: required };
}

export function majorityFrom({
  thresholds,
  required_majority: required,
}: Pick<Contest, 'thresholds' | 'required_majority'>): Chosen {
  return { majority: required ? (nameOf(required) ?? 'other') : thresholds.majority, fraction: required ?? USUAL_FRACTION };
}

/** Returns the votes needed out of `base`. */
export function needed({ numerator, denominator, comparison }: RequiredMajority, base: number): number {
  const share = (base * numerator) / denominator;
  return comparison === 'at-least' ? Math.ceil(share) : Math.floor(share) + 1;
}

/** Whether every seat can reach the majority, given that a ballot marks at most `max` options. */
export function fillsSeats({ numerator, denominator, comparison }: RequiredMajority, seats: number, max: number): boolean {
  return comparison === 'at-least' ? seats * numerator <= max * denominator : seats * numerator < max * denominator;
}
