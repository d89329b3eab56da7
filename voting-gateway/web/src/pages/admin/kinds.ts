/** Presets for common kinds of question, for organisers who do not know the count methods. */
import type { Contest, Method } from 'voting-sdk/api/types';
import { factsOf } from 'voting-sdk/ballot/form';
import { isMotion } from '../elections/answers';
import { defaultMax } from './methods';
import type { Kind, QuestionDraft } from './model';

type Rules = Pick<QuestionDraft, 'method' | 'seats' | 'min' | 'max' | 'maxScore' | 'allowBlank' | 'majority' | 'ties'>;

const DEFAULTS: Rules = { method: 'plurality', seats: null, min: null, max: null, maxScore: null, allowBlank: true, majority: 'most-votes', ties: null };

export const RULES: Record<Kind, Rules> = {
  motion: { ...DEFAULTS, majority: 'simple', ties: 'fail' },
  formalMotion: { ...DEFAULTS, majority: 'simple', ties: 'fail' },
  post: DEFAULTS,
  seats: { ...DEFAULTS, seats: 2 },
  date: { ...DEFAULTS, method: 'approval' },
  lists: { ...DEFAULTS, method: 'sainte-lague', seats: 5 },
};

/** The numbers that the user can edit in each preset. */
export const EDITABLE: Record<Kind, { seats: boolean; limits: boolean }> = {
  motion: { seats: false, limits: false },
  formalMotion: { seats: false, limits: false },
  post: { seats: false, limits: false },
  seats: { seats: true, limits: true },
  date: { seats: false, limits: true },
  lists: { seats: true, limits: false },
};

/** How the presets for people are counted if voters rank them. */
export const RANKED_BY: Record<'post' | 'seats', Method> = { post: 'instant-runoff', seats: 'scottish-stv' };

export const marksEachSeat = ({ kind, method }: Pick<QuestionDraft, 'kind' | 'method'>): boolean => kind === 'seats' && method === 'plurality';

/** Returns how many of its options a voter may choose, unless the user says otherwise. 0 means all that will be nominated. */
export function usualMax(question: Pick<QuestionDraft, 'kind' | 'method' | 'seats' | 'isNominated'>, options: number): number {
  const { method, seats, isNominated } = question;
  if (marksEachSeat(question)) return Math.max(1, isNominated ? (seats ?? 1) : Math.min(seats ?? 1, options));
  return isNominated && !factsOf(method).singleChoice ? 0 : defaultMax(method, options);
}

/** Returns a contest for showing. While it waits for nominations, "all of them" needs a number. */
export const asShown = <C extends Contest>(contest: C): C =>
  contest.max > 0 ? contest : { ...contest, max: Math.max(contest.options.length, contest.min + 1) };

/** Returns the preset that matches a stored contest, or null. */
export function kindOf({ method, seats, min, max, options, motion, rules }: Pick<Contest, 'method' | 'seats' | 'min' | 'max' | 'options' | 'motion' | 'rules'>): Kind | null {
  if (motion) return 'formalMotion';
  if (rules?.method ?? rules?.ballot) return null;
  const names = options.map(({ name }) => name);
  if (method === 'sainte-lague') return 'lists';
  if (method === RANKED_BY.post) return isMotion(names) ? null : 'post';
  if (method === RANKED_BY.seats) return seats > 1 ? 'seats' : null;
  // Approval also elects people, so recognize dates by their digits.
  if (method === 'approval') return seats === 1 && names.length > 0 && names.every((name) => /\d/.test(name)) ? 'date' : null;
  if (method !== 'plurality') return null;
  if (seats > 1) return 'seats';
  return min !== 1 || max !== 1 ? null : isMotion(names) ? 'motion' : 'post';
}
