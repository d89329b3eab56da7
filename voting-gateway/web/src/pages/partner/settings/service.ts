/** API calls for pairings. */
import { queryOptions } from '@tanstack/react-query';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../../api/client';
import { expectSuccess, responseBody } from '../../../api/http';
import { POLL_MS } from '../service';

export type Pairing = Schemas['Pairing'];
export type PairingList = Schemas['PairingList'];
export type PartnerInvitation = Schemas['PartnerInvitation'];

const path = (id: string) => ({ params: { path: { id } } });

/** Only the server knows what is wrong with a link or an address, and it says so in a clause. This makes a sentence of it. */
function reword(error: unknown): never {
  const problem = problemFrom(error);
  const detail = problem.detail.replace(/^./, (first) => first.toUpperCase()).replace(/[^.?!]$/, '$&.');
  throw Object.assign(problem, { detail });
}

/** Two administrators watch this while they are on the telephone. */
export const pairingsQuery = queryOptions({
  queryKey: ['pairings'],
  queryFn: () => responseBody(api.GET('/partners')),
  refetchInterval: POLL_MS,
});

/** Whether this server guards the other one's elections, and not the other way round. */
export const isGuarding = ({ role }: Pairing): boolean => role === 'home';

export const isComparing = ({ state }: Pairing): boolean => state === 'unconfirmed' || state === 'awaits-other';

export const invite = (): Promise<PartnerInvitation> => responseBody(api.POST('/partners/invitations')).catch(reword);
export const acceptLink = (link: string): Promise<Pairing> => responseBody(api.POST('/partners', { body: { link } })).catch(reword);
export const confirmPairing = (id: string): Promise<Pairing> =>
  responseBody(api.POST('/partners/{id}/confirm', path(id))).catch(reword);
export const endPairing = (id: string): Promise<Pairing> => responseBody(api.POST('/partners/{id}/end', path(id))).catch(reword);
export const removePairing = (id: string): Promise<unknown> => expectSuccess(api.DELETE('/partners/{id}', path(id))).catch(reword);
export const changePairing = (id: string, body: Schemas['PairingChange']): Promise<Pairing> =>
  responseBody(api.PUT('/partners/{id}', { ...path(id), body })).catch(reword);
export const acceptAlarm = (id: string, alarm: string): Promise<Schemas['GuardStanding']> =>
  responseBody(api.POST('/guarded/{id}/alarms/{alarm}/accept', { params: { path: { id, alarm } } })).catch(reword);
