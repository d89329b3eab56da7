/** Edits a voter's choices on the ballots that rules add. A draft's marks are cells (`voting-sdk/bylaws/cells`). */
import type { Contest } from 'voting-sdk/api/types';
import { rulesOf } from 'voting-sdk/bylaws/cells';
import { type Draft, EMPTY, score } from '../vote/selection';
import type { List } from './people';

export const ANSWERS = ['yes', 'no', 'abstain'] as const;
export type Answer = (typeof ANSWERS)[number];

export const answerOf = ({ options }: Contest, { marks }: Draft, option: number): Answer =>
  marks.includes(option) ? 'yes' : marks.includes(options.length + option) ? 'no' : 'abstain';

export const yesVotes = ({ options }: Contest, { marks }: Draft): number => marks.filter((cell) => cell < options.length).length;

/** Whether a voter cannot say yes, or give points, to everyone. */
export const isLimited = ({ max, options, withdrawn }: Contest): boolean => max < options.length - withdrawn.length;

/** Answers for one candidate. Returns the same draft if that would be one yes too many. */
export function answer(contest: Contest, draft: Draft, option: number, given: Answer): Draft {
  const no = contest.options.length + option;
  const others = draft.marks.filter((cell) => cell !== option && cell !== no);
  const next = { ...EMPTY, marks: given === 'abstain' ? others : [...others, given === 'yes' ? option : no] };
  return yesVotes(contest, next) > contest.max ? draft : next;
}

export const pointsOf = ({ scores }: Draft, option: number): number => scores.find(([scored]) => scored === option)?.[1] ?? 0;

export const pointsLeft = (contest: Contest, { scores }: Draft): number =>
  scores.reduce((left, [, points]) => left - points, rulesOf(contest).total_points ?? 0);

/** Gives an option as many of the wanted points as the rules allow. */
export function give(contest: Contest, draft: Draft, option: number, wanted: number): Draft {
  const points = Math.min(Math.trunc(wanted), contest.max_score, pointsOf(draft, option) + pointsLeft(contest, draft));
  return score(contest, draft, option, points > 0 ? points : null);
}

const standing = ({ withdrawn }: Contest, { options }: List): number[] => options.filter((option) => !withdrawn.includes(option));

/** Chooses a list, with nobody struck out. */
export const chooseList = (contest: Contest, list: List): Draft => ({ ...EMPTY, marks: [list.cell, ...standing(contest, list)] });

/** Strikes a person off the chosen list, or puts them back. */
export const toggleStrike = ({ marks }: Draft, option: number): Draft => ({
  ...EMPTY,
  marks: marks.includes(option) ? marks.filter((cell) => cell !== option) : [...marks, option],
});

export const struckOn = (contest: Contest, { marks }: Draft, list: List): number[] =>
  standing(contest, list).filter((option) => !marks.includes(option));
