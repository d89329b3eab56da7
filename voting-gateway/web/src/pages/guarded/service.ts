/** Requests for what this server has as a partner. */
import { queryOptions } from '@tanstack/react-query';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { publicApi, responseBody } from '../../api/http';

export type GuardedElection = Schemas['GuardedElection'];
export type GuardedCount = Schemas['GuardedCount'];
export type GuardedItem = Schemas['GuardedItem'];
export type MemberNotice = Schemas['MemberNotice'];
export type ScrutinyList = Schemas['ScrutinyList'];
export type ScrutinyMember = Schemas['ScrutinyMember'];

/** What can be recorded in a member's name. */
export const DEEDS = ['ballots', 'proxy_ballots', 'paper_marks', 'proxies', 'key_changes'] as const;

/** How often an open page asks for news. It stops at the end, because the server replays a finished election to answer. */
const POLL_MS = 15_000;

const at = (id: string) => ({ params: { path: { id } } });

export const guardedQuery = (id: string) =>
  queryOptions({
    queryKey: ['guarded', id],
    queryFn: (): Promise<GuardedElection> => responseBody(api.GET('/guarded/{id}', at(id))),
    refetchInterval: ({ state }) => (state.data && !['published', 'cancelled'].includes(state.data.phase) ? POLL_MS : false),
  });

/** Fetches the election, the meeting or one of its votes. `pass` is for a link whose pass the browser does not keep. */
export const getRules = (id: string, election: string, pass?: string): Promise<Election> =>
  responseBody(
    api.GET('/guarded/{id}/elections/{election}', { params: { path: { id, election } }, headers: { 'x-election-pass': pass } }),
  );

export const getBallot = (id: string, ballot: string): Promise<Schemas['GuardedBallot']> =>
  responseBody(api.GET('/guarded/{id}/ballots/{ballot}', { params: { path: { id, ballot } } }));

export const getBundle = (id: string): Promise<Blob> =>
  responseBody(api.GET('/guarded/{id}/bundle', { ...at(id), parseAs: 'blob' })) as Promise<Blob>;

export const getNotice = (id: string, code: string): Promise<MemberNotice> =>
  responseBody(publicApi.POST('/guarded/{id}/notice', { ...at(id), body: { code } }));

export const setObjection = (id: string, code: string, objects: boolean): Promise<MemberNotice> =>
  responseBody(publicApi.PUT('/guarded/{id}/objection', { ...at(id), body: { code, objects } }));

export const getList = (id: string, code: string): Promise<ScrutinyList> =>
  responseBody(publicApi.POST('/guarded/{id}/list', { ...at(id), body: { code } }));

export const approveList = (id: string, code: string, version: string): Promise<ScrutinyList> =>
  responseBody(publicApi.POST('/guarded/{id}/list/approval', { ...at(id), body: { code, version } }));

/** Whether home no longer knows the election. An accepted alarm stays if a backup brings it back, but its history then grows again. */
export const isLost = ({ standing, followed_until: until }: GuardedElection): boolean =>
  standing.alarms.some(
    ({ kind, accepted_at: acceptedAt }) => kind === 'vanished' && (!acceptedAt || Date.parse(until) <= Date.parse(acceptedAt)),
  );
