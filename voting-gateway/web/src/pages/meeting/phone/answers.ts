/** Turns what a member has ticked into one ballot for each mandate. */
import type { Contest } from 'voting-sdk/api/types';
import { absent } from 'voting-sdk/ballot/absent';
import type { FilledBallot } from 'voting-sdk/meeting/castings';
import type { Mandate } from 'voting-sdk/meeting/standing';
import {
  type Draft,
  EMPTY,
  type Issue,
  issueOf,
  numChosen,
  selectionOf,
  withdrawnIn,
  withoutWithdrawn,
} from '../../vote/selection';

/** One form on the page, and the ballots that it fills in. */
export interface Sheet {
  name: string;
  mandates: readonly Mandate[];
}

/** Drafts by the name of the sheet and the place of the contest. */
export type Answers = Readonly<Record<string, Draft>>;

export const sheetsOf = (mandates: readonly Mandate[], isSame: boolean): Sheet[] =>
  isSame ? [{ name: 'all', mandates }] : mandates.map((mandate) => ({ name: String(mandate.proxy), mandates: [mandate] }));

export const asks = ({ mandates }: Sheet, place: number): boolean => mandates.some(({ contests }) => contests[place]);

export const fieldOf = ({ name }: Sheet, place: number): string => `${name}.${place}`;

export const draftIn = (answers: Answers, sheet: Sheet, contest: Contest, place: number): Draft =>
  withoutWithdrawn(answers[fieldOf(sheet, place)] ?? EMPTY, withdrawnIn(contest));

/** No review follows, so a question is blank only if the member has said so. */
export const issueIn = (contest: Contest, draft: Draft): Issue | null =>
  numChosen(contest, draft) === 0 && !draft.blank ? 'choose' : issueOf(contest, draft);

/** Returns null unless every question on every sheet has a valid answer. */
export function ballotsOf(contests: readonly Contest[], sheets: readonly Sheet[], answers: Answers): FilledBallot[] | null {
  const isComplete = (sheet: Sheet): boolean =>
    contests.every((contest, place) => !asks(sheet, place) || issueIn(contest, draftIn(answers, sheet, contest, place)) === null);
  if (!sheets.every(isComplete)) return null;
  return sheets.flatMap((sheet) =>
    sheet.mandates.map((mandate) => ({
      mandate,
      selections: contests.map((contest, place) =>
        mandate.contests[place] ? selectionOf(contest, draftIn(answers, sheet, contest, place)) : absent(),
      ),
    })),
  );
}
