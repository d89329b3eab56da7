/** The types of the API for meetings, and the requests that several of their pages share. */
import { queryOptions } from '@tanstack/react-query';
import type { Api } from 'voting-sdk/api/http';
import { isDraft, type Phase } from 'voting-sdk/api/phases';
import type { NewContest, NewElection, Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { publicApi, responseBody } from '../../api/http';

export interface Headcount {
  voters: number;
  weight: number;
}

export interface Fraction {
  numerator: number;
  denominator: number;
  comparison: Schemas['MajorityComparison'];
}

export interface QuorumRule {
  members?: number;
  of_members?: Fraction;
  of_weight?: Fraction;
  counts_proxies?: boolean;
}

export interface ProxyRules {
  most_held: number;
  most_percent?: number;
  either?: boolean;
}

export interface QuorumCount {
  counted: Headcount;
  needed: Headcount;
  met: boolean;
}

export interface NewMeeting {
  title: string;
  description?: string;
  starts_at?: string;
  quorum?: QuorumRule;
  proxies?: ProxyRules;
  trustees?: NewElection['sealing'];
}

export interface Meeting {
  id: string;
  title: string;
  description: string;
  starts_at?: string;
  opened_at?: string;
  closed_at?: string;
  phase: Phase;
  can_be_secret: boolean;
  proxies?: ProxyRules;
  quorum_rule: QuorumRule;
  roll: Headcount;
  present: Headcount;
  represented: Headcount;
  quorum: QuorumCount;
  /** The vote that was called last. */
  current?: string;
  votes: MeetingVote[];
  height: number;
}

export interface NewVote {
  title?: string;
  contests: NewContest[];
  secret?: boolean;
  paper?: NewElection['paper'];
  when?: 'now' | 'later' | 'ahead';
}

export interface MeetingVote {
  id: string;
  title: string;
  phase: Phase;
  secret: boolean;
  prepared: boolean;
  follows?: string;
  /** Open, but not called yet. */
  ahead: boolean;
  called_at?: string;
  closed_at?: string;
  present?: Headcount;
  represented?: Headcount;
  entitled?: Headcount;
  quorum?: QuorumCount;
  voted: number;
  waiting_for?: 'paper' | 'trustees' | 'ballots';
  cancel_reason?: string;
}

export type AttendanceChange = 'arrive' | 'leave' | 'grant' | 'revoke';

export interface MeetingMember {
  label: string;
  name: string;
  weight: number;
  status: 'present' | 'represented' | 'absent';
  holder?: { label: string; name: string };
  holds: number;
  steps: { change: AttendanceChange; at: string; signed: boolean }[];
}

export interface NamedVote {
  label: string;
  name: string;
  by_proxy: boolean;
  choices: string[];
}

export interface StandingBallot {
  for?: string;
  proxy: number;
  contests: boolean[];
  last_sequence: number;
  voted: boolean;
  in_person: boolean;
}

export interface Standing {
  name: string;
  pseudonym: string;
  key?: string;
  next_sequence: number;
  present: boolean;
  holder?: string;
  holds: { name: string; number: number }[];
  votes: { id: string; ballots: StandingBallot[] }[];
}

interface RequestOptions {
  params?: { query?: Record<string, unknown>; header?: Record<string, string> };
  body?: unknown;
  signal?: AbortSignal;
  parseAs?: 'blob';
}

type UntypedApi = Record<
  'GET' | 'POST',
  (path: string, options: RequestOptions) => Promise<{ data?: unknown; error?: unknown; response: Response }>
>;

/** Calls a route that the generated client does not have. */
export const call = <T>(method: 'GET' | 'POST', path: string, options: RequestOptions = {}, client: Api = api): Promise<T> =>
  responseBody((client as unknown as UntypedApi)[method](path, options)) as Promise<T>;

export const meetingQuery = (id: string) =>
  queryOptions({ queryKey: ['meeting', id], queryFn: () => call<Meeting>('GET', `/meetings/${id}`) });

/** Returns the meeting at once if `wait` is empty, or else when it has changed. Only a draft needs the session. */
export const pollMeeting = (
  { id, phase }: Meeting,
  wait: { after?: number; turnout?: boolean },
  signal: AbortSignal,
): Promise<Meeting> => call('GET', `/meetings/${id}`, { params: { query: wait }, signal }, isDraft(phase) ? api : publicApi);

/** Returns the vote that was called last. */
export const currentVote = ({ current, votes }: Meeting): MeetingVote | undefined => votes.find(({ id }) => id === current);
