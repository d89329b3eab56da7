/** The types of the API for meetings, and the requests that several of their pages share. */
import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';

export type CalledVote = Schemas['CalledVote'];
export type Fraction = Schemas['Fraction'];
export type Headcount = Schemas['Headcount'];
export type Meeting = Schemas['Meeting'];
export type MeetingMember = Schemas['MeetingMember'];
export type MeetingVote = Schemas['MeetingVote'];
export type NewVote = Schemas['NewVote'];
export type ProxyRules = Schemas['ProxyRules'];
export type QuorumRule = Schemas['QuorumRule'];
export type QuorumStatus = Schemas['QuorumStatus'];
export type SecrecyWarning = Schemas['SecrecyWarning'];
export type Verdict = Schemas['AnnouncedVerdict'];

export const meetingQuery = (id: string) =>
  queryOptions({
    queryKey: ['meeting', id],
    queryFn: (): Promise<Meeting> => responseBody(api.GET('/meetings/{id}', { params: { path: { id } } })),
  });

/** Returns the meeting at once if `query` is empty, or else when it has changed. */
export const pollMeeting = (
  { id }: Meeting,
  query: { after?: number; turnout?: boolean; question?: boolean; proof?: boolean },
  signal: AbortSignal,
): Promise<Meeting> => responseBody(api.GET('/meetings/{id}', { params: { path: { id }, query }, signal }));

/** Returns the vote that was called last. */
export const currentVote = ({ current, votes }: Meeting): MeetingVote | undefined => votes.find(({ id }) => id === current);

/** Whether every vote has its place in the minutes. A meeting stays closed for as long as the figures of one are held back. */
export const hasMinutes = ({ phase, votes }: Meeting): boolean =>
  phase === 'published' || (phase === 'closed' && votes.every((vote) => vote.phase !== 'closed'));
