/** API calls for pairings. */
import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../../api/client';
import { expectSuccess, responseBody } from '../../../api/http';
import { POLL_MS } from '../service';

export type Pairing = Schemas['Pairing'];
export type PairingList = Schemas['PairingList'];
export type PartnerInvitation = Schemas['PartnerInvitation'];

const path = (id: string) => ({ params: { path: { id } } });

/** Two administrators watch this while they are on the telephone. */
export const pairingsQuery = queryOptions({
  queryKey: ['pairings'],
  queryFn: () => responseBody(api.GET('/partners')),
  refetchInterval: POLL_MS,
});

/** Whether this server guards the other one's elections, and not the other way round. */
export const isGuarding = ({ role }: Pairing): boolean => role === 'home';

export const isComparing = ({ state }: Pairing): boolean => state === 'unconfirmed' || state === 'awaits-other';

export const invite = (): Promise<PartnerInvitation> => responseBody(api.POST('/partners/invitations'));
export const acceptLink = (link: string): Promise<Pairing> => responseBody(api.POST('/partners', { body: { link } }));
export const confirmPairing = (id: string): Promise<Pairing> => responseBody(api.POST('/partners/{id}/confirm', path(id)));
export const endPairing = (id: string): Promise<Pairing> => responseBody(api.POST('/partners/{id}/end', path(id)));
export const removePairing = (id: string): Promise<unknown> => expectSuccess(api.DELETE('/partners/{id}', path(id)));
export const changePairing = (id: string, body: Schemas['PairingChange']): Promise<Pairing> =>
  responseBody(api.PUT('/partners/{id}', { ...path(id), body }));
export const acceptAlarm = (id: string, alarm: string): Promise<Schemas['GuardStanding']> =>
  responseBody(api.POST('/guarded/{id}/alarms/{alarm}/accept', { params: { path: { id, alarm } } }));
