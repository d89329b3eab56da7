/** Turns what a member has ticked into one ballot for each mandate. */
import type { Contest } from 'voting-sdk/api/types';
import { absent } from 'voting-sdk/ballot/absent';
import type { Selection } from 'voting-sdk/ballot/ballot';
import type { Mandate } from 'voting-sdk/meeting/standing';
import {
  type Draft,
  EMPTY,
  hasYesAndNo,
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

/** What a member has entered in one vote, and not cast. */
export interface FormDraft {
  answers: Answers;
  /** Whether to vote the same way for everyone. It is undefined until the member has said. */
  isSame?: boolean;
}

/** Keeps the drafts by vote. */
export interface Drafts {
  get(vote: string): FormDraft | undefined;
  set(vote: string, draft: FormDraft): void;
  delete(vote: string): void;
}

/** One mandate's ballot. */
export interface Marked {
  mandate: Mandate;
  selections: Selection[];
}

export const sheetsOf = (mandates: readonly Mandate[], isSame: boolean): Sheet[] =>
  isSame ? [{ name: 'all', mandates }] : mandates.map((mandate) => ({ name: String(mandate.proxy), mandates: [mandate] }));

export const asks = ({ mandates }: Sheet, place: number): boolean => mandates.some(({ contests }) => contests[place]);

export const fieldOf = ({ name }: Sheet, place: number): string => `${name}.${place}`;

export const draftIn = (answers: Answers, sheet: Sheet, contest: Contest, place: number): Draft =>
  withoutWithdrawn(answers[fieldOf(sheet, place)] ?? EMPTY, withdrawnIn(contest));

/** Returns the answers on these sheets that a withdrawal has changed since the member gave them, as they are now. */
export function changedAnswers(contests: readonly Contest[], sheets: readonly Sheet[], answers: Answers): Answers {
  const changed: Record<string, Draft> = {};
  for (const sheet of sheets) {
    for (const [place, contest] of contests.entries()) {
      const field = fieldOf(sheet, place);
      const draft = draftIn(answers, sheet, contest, place);
      if (answers[field] && draft !== answers[field]) changed[field] = draft;
    }
  }
  return changed;
}

const isAnswered = (contest: Contest, draft: Draft): boolean => draft.blank || numChosen(contest, draft) > 0;

/** No review follows, so a question is blank only if the member has said so, or if it shows an abstention for every name. */
export const issueIn = (contest: Contest, draft: Draft): Issue | null =>
  isAnswered(contest, draft) || hasYesAndNo(contest) ? issueOf(contest, draft) : 'choose';

/** Leaves out the ballots that were cast before and that the member has not filled in again, unless none would remain. */
export function sheetsToCast(
  contests: readonly Contest[],
  sheets: readonly Sheet[],
  answers: Answers,
  optional: readonly Mandate[],
): readonly Sheet[] {
  const wanted = sheets.filter(
    (sheet) =>
      sheet.mandates.some((mandate) => !optional.includes(mandate)) ||
      contests.some((contest, place) => isAnswered(contest, draftIn(answers, sheet, contest, place))),
  );
  return wanted.length > 0 ? wanted : sheets;
}

/** Returns null unless every question on every sheet has a valid answer. */
export function ballotsOf(contests: readonly Contest[], sheets: readonly Sheet[], answers: Answers): Marked[] | null {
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
