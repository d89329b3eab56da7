/** Finds the slips that one control can hold, so that the page can name them at the field. The gateway still checks everything. */
import { usesScores } from 'voting-sdk/ballot/form';
import type { Bar, Limit } from 'voting-sdk/bylaws/types';
import { isWhole } from '../isWhole';
import { MAX_SEATS } from '../methods';
import type { QuestionDraft } from '../model';
import { readBar } from './bars';
import { isQuorum, isThreshold } from './controls';

export type Slip = 'figure' | 'aboveAll' | 'zero' | 'seats' | 'label' | 'noBound' | 'crossed' | 'points' | 'fewPoints';

export const USUAL_POINTS = 5;
/** The rules hold the total in 16 bits. */
export const MAX_POINTS = 65_535;

export function barSlip(bar: Bar | undefined): Slip | undefined {
  if (bar === undefined) return undefined;
  const read = readBar(bar);
  if (!read) return 'figure';
  const { comparison = 'at least', above, below } = read;
  if (below !== undefined && (above > below || (above === below && comparison === 'more than'))) return 'aboveAll';
  return above === 0 && comparison === 'at least' ? 'zero' : undefined;
}

export const seatsSlip = (seats = 0): Slip | undefined => (isWhole(seats, 0, MAX_SEATS) ? undefined : 'seats');

export function limitSlips({ label, value, at_least: least = 0, at_most: most }: Limit): {
  label?: Slip;
  at_most?: Slip;
  at_least?: Slip;
} {
  const [hasLabel, hasBound] = [label.trim() !== '', least !== 0 || most !== undefined];
  return {
    label: !hasLabel && (hasBound || value?.trim()) ? 'label' : undefined,
    at_most: hasLabel && !hasBound ? 'noBound' : seatsSlip(most),
    at_least: seatsSlip(least) ?? (most !== undefined && most >= 0 && least > most ? 'crossed' : undefined),
  };
}

export function pointsSlip({ method, maxScore, rules: { total_points: total } }: QuestionDraft): Slip | undefined {
  if (total === undefined || !usesScores(method)) return undefined;
  if (!isWhole(total, 1, MAX_POINTS)) return 'points';
  return total < (maxScore ?? USUAL_POINTS) ? 'fewPoints' : undefined;
}

/** Returns all slips, each with the key of its control's name. */
export function slipsOf(question: QuestionDraft) {
  const { conditions = [], limits = [], substitutes } = question.rules;
  const found = [
    { name: 'ballot.total', number: 0, slip: pointsSlip(question) } as const,
    {
      name: 'quorum.label',
      number: 0,
      slip: barSlip(conditions.find(isQuorum)?.needs),
    } as const,
    {
      name: 'threshold.label',
      number: 0,
      slip: barSlip(conditions.find(isThreshold)?.needs),
    } as const,
    ...limits.flatMap((limit, place) =>
      Object.values(limitSlips(limit)).map((slip) => ({ name: 'limits.title', number: place + 1, slip }) as const),
    ),
    {
      name: 'substitutes.label',
      number: 0,
      slip: seatsSlip(substitutes),
    } as const,
  ];
  return found.flatMap(({ slip, ...control }) => (slip ? [{ ...control, slip }] : []));
}
