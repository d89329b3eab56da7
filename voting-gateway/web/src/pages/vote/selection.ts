/** Edits and validates a voter's choices in one contest. */
import type { Contest } from 'voting-sdk/api/types';
import type { Selection } from 'voting-sdk/ballot';
import { formOf } from 'voting-sdk/ballot/form';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { hasCells } from '../elections/ownRules';

/** Marks, scores or ranks, as the contest's method asks for; `blank` is a choice of its own. */
export interface Draft {
  blank: boolean;
  /** Options, or cells if the ballot has no votes or strike-outs. */
  marks: number[];
  scores: [option: number, score: number][];
  /** Best first; options in one tier share the rank. */
  ranking: number[][];
}

export const EMPTY: Draft = { blank: false, marks: [], scores: [], ranking: [] };

/** Returns the number of options marked, scored or ranked. */
export function numChosen(contest: Contest, draft: Draft): number {
  if (draft.blank) return 0;
  const form = formOf(contest.method);
  if (form === 'marks') return draft.marks.length;
  return form === 'scores' ? draft.scores.length : draft.ranking.flat().length;
}

/** Returns how many options a voter can choose, which withdrawals may lower. */
export const mostChosen = ({ max, options, withdrawn }: Contest): number => Math.min(max, options.length - withdrawn.length);

/** Returns the option indices in this voter's display order. */
export const placesOf = ({ options, shown }: Pick<Contest, 'options'> & { shown?: number[] | null }): number[] => shown ?? [...options.keys()];

export type Issue = 'choose' | 'tooFew' | 'tooMany';

/** Why the contest would not accept the draft; an empty one is blank where that is allowed, but nobody abstains by accident. */
export function issueOf(contest: Contest, draft: Draft): Issue | null {
  const count = numChosen(contest, draft);
  if (count === 0) return contest.allow_blank && (draft.blank || !contest.motion) ? null : 'choose';
  // Any list is a whole answer, and the inputs for cells keep to the maximum themselves.
  if (count < contest.min && rulesOf(contest).ballot !== 'strike-outs') return 'tooFew';
  return count > contest.max && !hasCells(contest) ? 'tooMany' : null;
}

/** What a voter has filled in for one question. */
export interface Answer {
  contest: Contest;
  draft: Draft;
  /** Names the ballot, if there are several. */
  whose?: string;
}

/** Whether a ballot gives yes, no or an abstention to each candidate. It begins with abstentions. */
export const hasYesAndNo = (contest: Contest): boolean => rulesOf(contest).ballot?.startsWith('yes-no') ?? false;

/** Whether a valid answer may have been left by mistake: it has points that could still be given, or abstains on everybody. */
export function mayBeUnfinished({ contest, draft }: Answer): boolean {
  if (draft.blank) return false;
  if (hasYesAndNo(contest)) return draft.marks.length === 0;
  const usable = Math.min(rulesOf(contest).total_points ?? 0, mostChosen(contest) * contest.max_score);
  return draft.scores.reduce((sum, [, points]) => sum + points, 0) < usable;
}

const ascending = (a: number, b: number): number => a - b;

/** Converts a draft to a canonical selection. */
export function selectionOf(contest: Contest, draft: Draft): Selection {
  if (numChosen(contest, draft) === 0) return 'blank';
  switch (formOf(contest.method)) {
    case 'marks':
      return { marks: [...draft.marks].sort(ascending) };
    case 'scores':
      return { scores: [...draft.scores].sort(([a], [b]) => a - b) };
    case 'ranking':
      return { ranking: draft.ranking.map((tier) => [...tier].sort(ascending)) };
  }
}

/** Returns what a ballot may no longer mark. With yes and no, that includes the no for a withdrawn option. */
export const withdrawnIn = (contest: Contest): number[] =>
  hasYesAndNo(contest) ? contest.withdrawn.flatMap((option) => [option, contest.options.length + option]) : contest.withdrawn;

/** Removes withdrawn options. Returns the same object if it has none. */
export function withoutWithdrawn(draft: Draft, withdrawn: readonly number[]): Draft {
  const stands = (option: number): boolean => !withdrawn.includes(option);
  if ([...draft.marks, ...draft.scores.map(([option]) => option), ...draft.ranking.flat()].every(stands)) return draft;
  const ranking = withdrawn.reduce(without, draft.ranking);
  return { ...draft, marks: draft.marks.filter(stands), scores: draft.scores.filter(([option]) => stands(option)), ranking };
}

/** Toggles a mark. In a single-mark contest it moves the mark; otherwise it ignores marks above the maximum. */
export function toggle(contest: Contest, draft: Draft, option: number): Draft {
  if (draft.marks.includes(option)) return { ...draft, blank: false, marks: draft.marks.filter((mark) => mark !== option) };
  if (contest.max === 1) return { ...EMPTY, marks: [option] };
  if (numChosen(contest, draft) >= contest.max) return draft;
  return { ...EMPTY, marks: [...draft.marks, option] };
}

/** Scores an option; null takes its score back. */
export function score(contest: Contest, draft: Draft, option: number, value: number | null): Draft {
  const others = draft.scores.filter(([scored]) => scored !== option);
  if (value === null) return { ...EMPTY, scores: others };
  const isNew = others.length === draft.scores.length;
  if (isNew && numChosen(contest, draft) >= contest.max) return draft;
  return { ...EMPTY, scores: [...others, [option, value]] };
}

const without = (ranking: number[][], option: number): number[][] =>
  ranking.map((tier) => tier.filter((other) => other !== option)).filter((tier) => tier.length > 0);

/** Ranks an option last. */
export function append(contest: Contest, draft: Draft, option: number): Draft {
  if (numChosen(contest, draft) >= contest.max) return draft;
  return { ...EMPTY, ranking: [...without(draft.ranking, option), [option]] };
}

export function unrank(draft: Draft, option: number): Draft {
  return { ...EMPTY, ranking: without(draft.ranking, option) };
}

/** Gives an option a rank of its own, from 1; those at it and behind it move down. */
export function place(draft: Draft, option: number, rank: number): Draft {
  const others = without(draft.ranking, option);
  return { ...EMPTY, ranking: [...others.slice(0, rank - 1), [option], ...others.slice(rank - 1)] };
}

/** Puts an option at the rank of another one. */
export function share(draft: Draft, option: number, other: number): Draft {
  const ranking = without(draft.ranking, option).map((tier) => (tier.includes(other) ? [...tier, option].sort(ascending) : tier));
  return { ...EMPTY, ranking };
}

export const rankOf = (draft: Draft, option: number): number => draft.ranking.findIndex((tier) => tier.includes(option)) + 1;

/** Moves an option one rank up or down; out of a shared rank it gets one of its own first. */
export function move(draft: Draft, option: number, by: -1 | 1): Draft {
  const rank = rankOf(draft, option);
  const shares = (draft.ranking[rank - 1]?.length ?? 0) > 1;
  const target = shares ? (by === -1 ? rank : rank + 1) : rank + by;
  return target < 1 ? draft : place(draft, option, target);
}
