/** Looks things up in a meeting's agenda: its items, their amendments, and what the chair has declared. */
import type { Meeting } from './api';

export type AgendaItem = NonNullable<Meeting['agenda']>[number];
export type Amendment = AgendaItem['amendments'][number];
export type Decision = AgendaItem['decisions'][number];
export type OpenTie = AgendaItem['ties'][number];
export type TextRun = Amendment['changes'][number];
export type Adjournment = NonNullable<Meeting['adjournments']>[number];

/** Returns the adjournment, if the meeting is between two sittings. */
export const adjournmentOf = ({ phase, adjournments = [] }: Pick<Meeting, 'phase' | 'adjournments'>): Adjournment | undefined =>
  phase === 'open' ? adjournments.find(({ resumed_at: resumed }) => resumed === undefined) : undefined;

/** Whether a decision has not been taken back. */
export const stands = (decision: Decision): boolean => decision.retracted_at === undefined;

/** Returns the decision that stands in place of a ballot on an item or an amendment. */
export const decisionOn = ({ decisions }: AgendaItem | Amendment): Decision | undefined =>
  decisions.find((decision) => stands(decision) && decision.contest === undefined);

/** Returns the decisions on an item and on its amendments, including those that were taken back. */
export const decisionsUnder = (item: AgendaItem): Decision[] => [...item.amendments, item].flatMap(({ decisions }) => decisions);

/** Returns the item that a vote belongs to. The vote may be on one of its amendments. */
export const itemOfVote = ({ agenda = [] }: Meeting, vote: string): AgendaItem | undefined =>
  agenda.find((item) => [item, ...item.amendments].some(({ votes }) => votes.includes(vote)));

/** Returns what stands on the item that a vote belongs to, and on its amendments. */
export function outcomesAround(meeting: Meeting | undefined, vote: string): AgendaItem['outcomes'] {
  const item = meeting && itemOfVote(meeting, vote);
  return item && [item, ...item.amendments].flatMap(({ outcomes = [] }) => outcomes);
}
