/** API calls for those who run a meeting. */
import { keepPreviousData, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import type { Schemas } from 'voting-sdk/api/types';
import { api, confirmation, confirmedAtFirst } from '../../../api/client';
import { responseBody } from '../../../api/http';
import { type Meeting, meetingQuery, type NewVote } from '../../meeting/api';
import { isRestricted } from '../audience';

export type NewMeeting = Schemas['NewMeeting'];
export type Group = Schemas['MeetingAudience'];
export type NewGroup = Schemas['DeclaredAudiences']['audiences'][number];

const path = (id: string) => ({ params: { path: { id } } });
const ofVote = (id: string, vote: string) => ({ params: { path: { id, vote } } });
/** `early` is the number of early ballots that the chair has been told of. If there were none, the gateway refuses to drop one. */
const settingAside = (id: string, vote: string, early: number) => ({
  params: { path: { id, vote }, query: early > 0 ? { set_aside_early_ballots: true } : {} },
});

export const meetingsQuery = queryOptions({
  queryKey: ['elections', 'meetings'],
  queryFn: async () => (await responseBody(api.GET('/meetings'))).meetings,
  staleTime: 0,
});

/** The same key and content return the same draft. */
export const createMeeting = (body: NewMeeting, key: string) =>
  responseBody(api.POST('/meetings', { params: { header: { 'Idempotency-Key': key } }, body }));
export const replaceMeeting = (id: string, body: NewMeeting) => responseBody(api.PUT('/meetings/{id}', { ...path(id), body }));
export const getMeeting = (id: string) => responseBody(api.GET('/meetings/{id}', path(id)));
export const announceMeeting = (id: string) => responseBody(api.POST('/meetings/{id}/announce', path(id)));
export const openMeeting = (id: string) => responseBody(api.POST('/meetings/{id}/open', path(id)));
export const closeMeeting = (id: string) => responseBody(api.POST('/meetings/{id}/close', path(id)));

/** The groups and their sizes change with the roll, the agenda and the phase, whoever changes those. */
export const groupsQuery = ({ id, phase, roll, votes }: Meeting) =>
  queryOptions({
    queryKey: ['election', id, 'groups', phase, roll, phase === 'draft' && votes],
    queryFn: async () => (await responseBody(api.GET('/meetings/{id}/audiences', path(id)))).audiences,
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
/** An erasure keeps only the name of a group that left people out. In a copy of the meeting, it has nobody until it is chosen again. */
export const isLost = (group: Group): boolean => !isRestricted(group);
export const declareGroups = (id: string, audiences: NewGroup[]) =>
  responseBody(api.PUT('/meetings/{id}/audiences', { ...path(id), body: { audiences } }));

/** The same key and content return the same vote. */
export const addVote = (id: string, body: NewVote, key: string) =>
  responseBody(api.POST('/meetings/{id}/votes', { params: { path: { id }, header: { 'Idempotency-Key': key } }, body }));
export const replaceVote = (id: string, vote: string, body: NewVote) =>
  responseBody(api.PUT('/meetings/{id}/votes/{vote}', { ...ofVote(id, vote), body }));
export const openVote = (id: string, vote: string, ahead: boolean) =>
  responseBody(api.POST('/meetings/{id}/votes/{vote}/open', { ...ofVote(id, vote), body: { ahead } }));
export const closeVote = (id: string, vote: string) =>
  responseBody(api.POST('/meetings/{id}/votes/{vote}/close', ofVote(id, vote)));
export const announceVerdict = (id: string, vote: string) =>
  responseBody(api.POST('/meetings/{id}/votes/{vote}/announce', ofVote(id, vote)));
export const publishVote = (id: string, vote: string) =>
  responseBody(api.POST('/meetings/{id}/votes/{vote}/publish', ofVote(id, vote)));
export const countByHead = (id: string, vote: string, early: number) =>
  responseBody(api.POST('/meetings/{id}/votes/{vote}/by-head', settingAside(id, vote, early)));
export const cancelVote = (id: string, vote: string, reason: string, early: number) =>
  responseBody(api.POST('/meetings/{id}/votes/{vote}/cancel', { ...settingAside(id, vote, early), body: { reason } }));
export const repeatVote = (
  id: string,
  vote: string,
  body: { keep: Schemas['NewRunOff']['keep']; contest?: number },
  early: number,
) => responseBody(api.POST('/meetings/{id}/votes/{vote}/repeat', { ...settingAside(id, vote, early), body }));

/** A step that calls a new vote in the place of another. */
export interface NextVote {
  step: Schemas['NextVote'];
  keep?: Schemas['NewRunOff']['keep'];
  contest?: number;
}

export async function getDifferences(id: string, vote: string, query: NextVote): Promise<Schemas['VoteDifference'][]> {
  const params = { path: { id, vote }, query };
  const { differences } = await responseBody(api.GET('/meetings/{id}/votes/{vote}/differences', { params }));
  return differences;
}

export const namesQuery = (id: string, vote: string) =>
  queryOptions({
    queryKey: ['names', vote],
    queryFn: confirmedAtFirst(
      async () => (await responseBody(api.GET('/meetings/{id}/votes/{vote}/names', ofVote(id, vote)))).members,
    ),
  });

/** It shares the roll's key prefix, so that every change to the roll asks again. */
export const membersQuery = (id: string, search: string) =>
  queryOptions({
    queryKey: ['voters', id, 'members', search],
    queryFn: async () => {
      const params = { path: { id }, query: { q: search || undefined } };
      const found = (await responseBody(api.GET('/meetings/{id}/members', { params }))) as Schemas['MeetingMembers'];
      return { members: found.members, representatives: found.representatives ?? [] };
    },
    placeholderData: keepPreviousData,
    staleTime: 0,
  });

/** The times would link names to pseudonyms even after an erasure, so they come only on request. */
export const getAttendanceSheet = (id: string, times = false): Promise<Blob> =>
  confirmation.around(() =>
    responseBody(api.GET('/meetings/{id}/members', { params: { path: { id }, query: { format: 'csv', times } }, parseAs: 'blob' })),
  );

export type Direction = 'check-in' | 'check-out';

export const passDoor = (id: string, direction: Direction, body: Schemas['DoorRequest']) =>
  responseBody(api.POST(`/meetings/{id}/${direction}`, { ...path(id), body }));

export const proxiesQuery = (id: string) =>
  queryOptions({
    queryKey: ['voters', id, 'proxies'],
    queryFn: confirmedAtFirst(() => responseBody(api.GET('/elections/{id}/proxies', path(id)))),
    staleTime: 0,
  });

/** Records a written proxy, or revokes the member's proxy if `holder` is null. */
export const setProxy = (id: string, member: string, holder: string | null) =>
  responseBody(api.POST('/elections/{id}/proxies', { ...path(id), body: { member, holder } }));

/** Returns a function that fetches a meeting again. */
export function useRefresh(id: string): () => Promise<void> {
  const queries = useQueryClient();
  return async () => {
    void queries.invalidateQueries({ queryKey: ['partner', id] });
    await Promise.all([meetingQuery(id).queryKey, ['election', id]].map((queryKey) => queries.invalidateQueries({ queryKey })));
  };
}

/** An action that stays busy until the page shows its outcome. A refusal refreshes too: another chair may have been faster. */
export function useAct<Input = void>(id: string, run: (input: Input) => Promise<unknown>) {
  return useMutation({ mutationFn: run, onSettled: useRefresh(id) });
}
