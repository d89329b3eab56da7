/** API calls for accounts, passwords and helpers. */
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../api/client';
import { responseBody, expectSuccess, publicApi } from '../../api/http';
import type { Role, Schemas } from 'voting-sdk/api/types';

export type Person = Schemas['Person'];
export type SetupLink = Schemas['SetupLink'];
export type Team = Schemas['Team'];

/** People shown at first, and with each press on “more”. */
export const PEOPLE_PAGE = 100;

export const peopleQuery = (search: string, limit: number) =>
  queryOptions({
    queryKey: ['people', search, limit],
    queryFn: () => responseBody(api.GET('/people', { params: { query: { search, limit } } })),
  });

const path = (id: string) => ({ params: { path: { id } } });

export const addPerson = (email: string, name: string, roles: Role[]): Promise<SetupLink> =>
  responseBody(api.POST('/people', { body: { email, roles, ...(name === '' ? {} : { name }) } }));
/** Sends only the changed fields, to preserve concurrent changes to the others. */
export const changePerson = (id: string, change: Schemas['PersonChange']): Promise<Person> =>
  responseBody(api.PUT('/people/{id}', { ...path(id), body: change }));
export const newLink = (id: string): Promise<SetupLink> => responseBody(api.POST('/people/{id}/link', path(id)));
export const resetFactors = (id: string): Promise<void> => expectSuccess(api.POST('/people/{id}/reset-factors', path(id)));
export const removePerson = (id: string): Promise<void> => expectSuccess(api.POST('/people/{id}/remove', path(id)));

export const askForLink = (email: string): Promise<void> => expectSuccess(publicApi.POST('/auth/forgotten', { body: { email } }));
export const setPassword = (token: string, password: string) => responseBody(publicApi.POST('/auth/password', { body: { token, password } }));

export const helpersQuery = (id: string) =>
  queryOptions({ queryKey: ['helpers', id], queryFn: () => responseBody(api.GET('/elections/{id}/helpers', path(id))) });

/** The lists of a team. Those in `helpers` have all rights, and the others one duty. */
export const HELPER_LISTS = ['helpers', 'door', 'tellers'] as const;
export type HelperList = (typeof HELPER_LISTS)[number];

/** Moves somebody into a list, or out of the team, unless its version has changed. */
export function placeHelper(id: string, team: Team, email: string, place: HelperList | null): Promise<Team> {
  const body: Schemas['Helpers'] = { helpers: [] };
  for (const list of HELPER_LISTS) {
    const before = (team[list] ?? []).map((helper) => helper.email);
    const after = before.filter((other) => other !== email.toLowerCase());
    if (list === place) after.push(email);
    // An older gateway refuses the lists of duties.
    if (before.length > 0 || after.length > 0) body[list] = after;
  }
  return responseBody(api.PUT('/elections/{id}/helpers', { params: { path: { id }, header: { 'If-Match': `"${team.version}"` } }, body }));
}
