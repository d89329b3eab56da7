/** API calls for nominations, which members, nominees and the office share. */
import { queryOptions, type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { createContext, useContext } from 'react';
import { createApi } from 'voting-sdk/api/http';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody, send } from '../../api/http';
import { HOME } from '../../basePath';

export type NominationList = Schemas['NominationList'];
export type Nomination = Schemas['Nomination'];
export type NominationPost = Schemas['NominationPost'];
export type NominationNeeds = Schemas['NominationNeeds'];
export type NominationCall = Schemas['NominationCall'];
export type NominationRules = Schemas['NominationRules'];
export type NewNomination = Schemas['NewNomination'];
export type FoundMember = Schemas['FoundMember'];

/** Whose nominations are meant, and how the caller reaches them. */
export interface Access {
  /** The id of the election or the meeting. */
  id: string;
  /** The token of a nominee who is no member. It takes the place of the session. */
  token?: string;
}

export const AccessContext = createContext<Access>({ id: '' });

export const useAccess = (): Access => useContext(AccessContext);

function clientOf({ token }: Access): typeof api {
  if (token === undefined) return api;
  return createApi(HOME, (request) => {
    request.headers.set('authorization', `Bearer ${token}`);
    return send(request);
  });
}

export const ofList = ({ id }: Access) => ({ params: { path: { id } } });

export const ofOne = ({ id }: Access, number: number) => ({ params: { path: { id, number } } });

function nullIfNone(error: unknown): null {
  if (problemFrom(error).status === 404) return null;
  throw error;
}

/** Null if no nominations were called. */
export const nominationsQuery = (access: Access) =>
  queryOptions({
    queryKey: ['nominations', access.id, access.token],
    queryFn: (): Promise<NominationList | null> =>
      responseBody(clientOf(access).GET('/elections/{id}/nominations', ofList(access))).catch(nullIfNone),
  });

export const foundMembersQuery = ({ id }: Access, search: string) =>
  queryOptions({
    queryKey: ['nominable', id, search],
    queryFn: () => responseBody(api.GET('/elections/{id}/nominations/members', { params: { path: { id }, query: { search } } })),
  });

export const photoQuery = (access: Access, { number, photo }: Nomination) =>
  queryOptions({
    queryKey: ['nominee-photo', access.id, number, photo],
    queryFn: (): Promise<Blob> =>
      responseBody(
        clientOf(access).GET('/elections/{id}/nominations/{number}/photo', {
          ...ofOne(access, number),
          parseAs: 'blob',
          cache: 'no-cache',
        }),
      ),
    staleTime: Number.POSITIVE_INFINITY,
  });

export const propose = (access: Access, body: NewNomination): Promise<Nomination> =>
  responseBody(api.POST('/elections/{id}/nominations', { ...ofList(access), body }));

export const reword = (access: Access, number: number, body: Schemas['NominationWords']): Promise<Nomination> =>
  responseBody(clientOf(access).PUT('/elections/{id}/nominations/{number}', { ...ofOne(access, number), body }));

export const consent = (access: Access, number: number, body: Schemas['NomineeConsent']): Promise<Nomination> =>
  responseBody(clientOf(access).PUT('/elections/{id}/nominations/{number}/consent', { ...ofOne(access, number), body }));

export const support = (access: Access, number: number, body: Schemas['NominationSupport']): Promise<Nomination> =>
  responseBody(api.PUT('/elections/{id}/nominations/{number}/support', { ...ofOne(access, number), body }));

export const withdraw = (access: Access, number: number): Promise<Nomination> =>
  responseBody(api.POST('/elections/{id}/nominations/{number}/withdraw', ofOne(access, number)));

export function putPhoto(access: Access, number: number, picture: Blob): Promise<Nomination> {
  const headers = { 'content-type': 'application/octet-stream' };
  // The generated type of a binary body is a string, so the serialiser supplies the file.
  const request = { ...ofOne(access, number), headers, body: '', bodySerializer: () => picture };
  return responseBody(clientOf(access).PUT('/elections/{id}/nominations/{number}/photo', request));
}

export const removePhoto = (access: Access, number: number): Promise<Nomination> =>
  responseBody(clientOf(access).DELETE('/elections/{id}/nominations/{number}/photo', ofOne(access, number)));

/** Returns a function that loads the nominations again. For the office, that includes the ballot or agenda which they fill. */
export function useRefresh(): () => Promise<unknown> {
  const { id } = useAccess();
  const queries = useQueryClient();
  return () => {
    for (const queryKey of [['election'], ['meeting', id]]) void queries.invalidateQueries({ queryKey });
    return queries.invalidateQueries({ queryKey: ['nominations', id] });
  };
}

/** Tries a change once, and loads the nominations again. A refusal does that too, because it often means that the page was out of date. */
export function useChange<Input = void, Output = unknown>(
  change: (access: Access, input: Input) => Promise<Output>,
): UseMutationResult<Output, Error, Input> {
  const access = useAccess();
  return useMutation({ mutationFn: (input: Input) => change(access, input), onSettled: useRefresh() });
}
