/** API calls that erase personal data, put it on hold, and export that of one member. */
import { queryOptions, useQuery } from '@tanstack/react-query';
import { isOver } from 'voting-sdk/api/phases';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';

export type ErasureStatus = Schemas['ErasureStatus'];
export type Remainder = Schemas['Remainder'];
export type MemberErased = Schemas['MemberErased'];

/** An erasure may be finished by the server after its request has ended. */
const POLL_MS = 3_000;

const of = (id: string) => ({ params: { path: { id } } });

export const erasureQuery = (id: string) =>
  queryOptions({ queryKey: ['erasure', id], queryFn: () => responseBody(api.GET('/elections/{id}/erasure', of(id))) });

/** Like `erasureQuery`, but follows an erasure that is under way. Only organisers get its report. */
export const organisersErasureQuery = (id: string) =>
  queryOptions({
    ...erasureQuery(id),
    refetchInterval: ({ state: { data } }) =>
      data?.erased_at !== undefined && (data.report === undefined || data.awaited_partner) ? POLL_MS : false,
  });

/** Returns when an election's personal data was erased, if it was. */
export const useErasedAt = ({ id, phase }: Pick<Election, 'id' | 'phase'>): string | undefined =>
  useQuery({ ...erasureQuery(id), enabled: isOver(phase) }).data?.erased_at;

export const eraseElection = (id: string): Promise<ErasureStatus> => responseBody(api.POST('/elections/{id}/erasure', of(id)));

export const placeHold = (id: string, reason: string): Promise<ErasureStatus> =>
  responseBody(api.PUT('/elections/{id}/erasure/hold', { ...of(id), body: { reason } }));

export const liftHold = (id: string): Promise<ErasureStatus> => responseBody(api.DELETE('/elections/{id}/erasure/hold', of(id)));

export const retentionQuery = queryOptions({ queryKey: ['retention'], queryFn: () => responseBody(api.GET('/retention')) });

export const setRetention = (days: number | undefined): Promise<Schemas['Retention']> =>
  responseBody(api.PUT('/retention', { body: { days } }));

export const exportMember = (member: string): Promise<Schemas['MemberExport']> =>
  responseBody(api.POST('/members/export', { body: { member } }));

export const eraseMember = (member: string): Promise<MemberErased> =>
  responseBody(api.POST('/members/erase', { body: { member } }));
