/** The values that a sealed contest encrypts, and the ranges that its proofs cover (docs/SPEC.md, 20.2, 21.4 and 30). */
import { METHODS } from '../api/counting.js';
import type { Selection } from '../ballot/ballot.js';
import type { DefinedContest } from '../ballot/definition.js';
import { formOf, mayShareRanks, usesScores } from '../ballot/form.js';
import type { Statutes } from '../ballot/statutes.js';
import { type AskedContest, asked } from '../bylaws/asked.js';
import { type Bound, bounds, cells, holds } from '../bylaws/cells.js';
import { viewsOf } from '../bylaws/views.js';

/** The rules of a sealed contest. Marks and scores are added up under encryption, and rankings are mixed. */
export interface SealedContest {
  form: 'marks' | 'scores' | 'ranking';
  options: number;
  /** R: 1 for marks, and the last rank for a ranking. */
  max_value: number;
  min: number;
  /** L: for scores, options times R, or the total of points if that is less. */
  max: number;
  allow_blank: boolean;
  /** Indices of withdrawn options. */
  withdrawn: number[];
  /** Whether the options of a ranking may share a rank. */
  equal_ranks?: boolean;
  /** Whether only some voters may answer. The others leave it absent. */
  has_audience?: boolean;
  /** The bounds that a ballot proves after the limit. */
  bounds?: Bound[];
  /** For each further sum, whether it adds up the votes. */
  further?: boolean[];
}

/** A point holds the ranks of this many options. */
export const RANKS_PER_POINT = 30;
const MAX_RANKED_OPTIONS = 100;

/** Returns the sealing rules of a contest, or null if it cannot be sealed. */
export function contestOf({ method, options, min, max, max_score, allow_blank, withdrawn }: DefinedContest): SealedContest | null {
  if (!METHODS.includes(method)) return null;
  const shared = { options: options.length, allow_blank, withdrawn };
  if (formOf(method) === 'marks') return { form: 'marks', max_value: 1, min, max, ...shared };
  if (formOf(method) === 'ranking') {
    if (options.length > MAX_RANKED_OPTIONS) return null;
    return { form: 'ranking', max_value: options.length, min, max, ...shared, equal_ranks: mayShareRanks(method) };
  }
  if (!usesScores(method) || min > 1 || max < options.length) return null;
  return { form: 'scores', max_value: max_score, min: 0, max: options.length * max_score, ...shared };
}

/** Returns the sealing rules of all contests, or null if one cannot be sealed. */
export function contestsOf(contests: readonly DefinedContest[], statutes: Statutes): SealedContest[] | null {
  const sealed = contests.flatMap((contest, at) => underTerms(asked(contest, statutes, at)) ?? []);
  return sealed.length === contests.length ? sealed : null;
}

function underTerms(contest: AskedContest): SealedContest | null {
  const { audience, by_head: isByHead, rules } = contest;
  const [sealed, own, views] = [contestOf(cells(contest)), bounds(contest), viewsOf(rules, isByHead)];
  return (
    sealed && {
      ...sealed,
      max: Math.min(sealed.max, rules.total_points ?? sealed.max),
      ...(audience !== null && { has_audience: true }),
      ...(own.length > 0 && { bounds: own }),
      ...(views.length > 0 && { further: views.map(({ hasSums }) => hasSums) }),
    }
  );
}

/** The inclusive bounds of a range proof. */
export interface Range {
  low: number;
  high: number;
}

/** Returns the number of ciphertexts: one per option, and one for blank if allowed. For a ranking, it is the width w. */
export const numCiphertexts = ({ form, options, allow_blank }: SealedContest): number =>
  form === 'ranking' ? Math.ceil(options / RANKS_PER_POINT) : options + (allow_blank ? 1 : 0);

/** Returns the number of encrypted sums. A ranking has none. */
export const numSums = (contest: SealedContest): number => (contest.form === 'ranking' ? 0 : numCiphertexts(contest));

const isBlank = (contest: SealedContest, place: number): boolean => contest.allow_blank && place === contest.options;

/** Returns the highest plaintext allowed at an index. */
export function maxValue(contest: SealedContest, place: number): number {
  if (isBlank(contest, place)) return 1;
  return contest.withdrawn.includes(place) ? 0 : contest.max_value;
}

/** Returns the weight of a ciphertext in the limit proof. */
export const limitWeight = (contest: SealedContest, place: number): number =>
  isBlank(contest, place) ? contest.max : 1;

/** Returns the range of the weighted sum, or null if the options' ranges imply it or the contest is a ranking. */
export function limitOf({ form, options, max_value, min, max, allow_blank }: SealedContest): Range | null {
  if (form === 'ranking') return null;
  return allow_blank || min > 0 || max < options * max_value ? { low: min, high: max } : null;
}

/** Returns the cells of a bound, each with its sign. */
export const termsOf = ({ plus, minus }: Bound): [cell: number, sign: number][] => [
  ...plus.map((cell): [number, number] => [cell, 1]),
  ...minus.map((cell): [number, number] => [cell, -1]),
];

/** The values that a selection encrypts, or each option's rank from 1; null if the contest does not accept it. */
export function valuesOf(contest: SealedContest, selection: Selection): number[] | null {
  if (contest.form === 'ranking') return ranksOf(contest, selection);
  const values = Array.from({ length: numCiphertexts(contest) }, () => 0);
  if (selection === 'blank') {
    if (!contest.allow_blank) return null;
    values[contest.options] = 1;
    return values;
  }
  let named: [number, number][];
  if ('marks' in selection && contest.form === 'marks') {
    const count = selection.marks.length;
    if (count < contest.min || count > contest.max) return null;
    named = selection.marks.map((option) => [option, 1]);
  } else if ('scores' in selection && contest.form === 'scores') named = selection.scores;
  else return null;
  let before = -1;
  for (const [option, value] of named) {
    const known = Number.isInteger(option) && option > before && option < contest.options;
    if (!known || !Number.isInteger(value) || value < 0 || value > maxValue(contest, option)) return null;
    values[option] = value;
    before = option;
  }
  const isWithin = values.reduce((sum, value) => sum + value, 0) <= contest.max;
  return isWithin && (contest.bounds ?? []).every((bound) => holds(bound, values)) ? values : null;
}

function ranksOf(contest: SealedContest, selection: Selection): number[] | null {
  const ranks = Array.from({ length: contest.options }, () => 0);
  if (selection === 'blank') return contest.allow_blank ? ranks : null;
  if (!('ranking' in selection)) return null;
  for (const [at, options] of selection.ranking.entries()) {
    if (options.length === 0 || (options.length > 1 && !contest.equal_ranks)) return null;
    for (const option of options) {
      if (ranks[option] !== 0 || contest.withdrawn.includes(option)) return null;
      ranks[option] = at + 1;
    }
  }
  const ranked = selection.ranking.flat().length;
  return ranked < contest.min || ranked > contest.max ? null : ranks;
}

function rankingOf(ranks: readonly number[]): Selection {
  const ranking = Array.from({ length: Math.max(...ranks) }, (): number[] => []);
  for (const [option, rank] of ranks.entries()) ranking[rank - 1]?.push(option);
  return ranking.length === 0 ? 'blank' : { ranking };
}

/** Converts plaintext values back to a selection. */
export function selectionOf(contest: SealedContest, values: readonly number[]): Selection {
  if (contest.form === 'ranking') return rankingOf(values);
  if (contest.allow_blank && values[contest.options] === 1) return 'blank';
  const named = values.slice(0, contest.options).flatMap((value, option) => (value > 0 ? [[option, value] as const] : []));
  return contest.form === 'scores'
    ? { scores: named.map(([option, value]): [number, number] => [option, value]) }
    : { marks: named.map(([option]) => option) };
}
