/** API calls for mailings and the outbox. */
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../api/client';
import { answered } from '../../api/http';
import type { Schemas } from '../../api/types';

export type Mailings = Schemas['Mailings'];
export type Mailing = Schemas['MailingModel'];
export type NewMailing = Schemas['NewMailing'];
export type MailDraft = Schemas['MailDraft'];
export type MailedVoter = Schemas['MailedVoter'];
export type MailSettings = Schemas['MailSettingsModel'];
export type UsualWords = Schemas['UsualWords'];
/** The kinds of mail that the form offers. */
export type Kind = Exclude<Schemas['MailKind'], 'correction'>;

/** Poll interval while mail is being sent. */
const LOOK_MS = 2_000;

const at = (id: string) => ({ params: { path: { id } } });

export const mailingsQuery = (id: string) =>
  queryOptions({
    queryKey: ['mailings', id],
    queryFn: () => answered(api.GET('/elections/{id}/mailings', at(id))),
    refetchInterval: ({ state }) => (state.data?.mailings.some((mailing) => mailing.state === 'going') ? LOOK_MS : false),
  });

export const wordsQuery = queryOptions({ queryKey: ['mail-words'], queryFn: () => answered(api.GET('/mail-words')), staleTime: Infinity });

export const send = (id: string, body: NewMailing) => answered(api.POST('/elections/{id}/mailings', { ...at(id), body }));
export const preview = (id: string, body: MailDraft) => answered(api.POST('/elections/{id}/mailings/preview', { ...at(id), body }));
export const test = (id: string, body: MailDraft) => answered(api.POST('/elections/{id}/mailings/test', { ...at(id), body }));
export const setSettings = (id: string, body: MailSettings) => answered(api.PUT('/elections/{id}/mailings', { ...at(id), body }));

const one = (id: string, number: number) => ({ params: { path: { id, number } } });
export const stop = (id: string, number: number) => answered(api.POST('/elections/{id}/mailings/{number}/stop', one(id, number)));
export const again = (id: string, number: number) =>
  answered(api.POST('/elections/{id}/mailings/{number}/again', { ...one(id, number), body: { refused: true } }));

export const unsentQuery = (id: string, number: number, after?: string) =>
  queryOptions({
    queryKey: ['mailings', id, number, after],
    queryFn: () =>
      answered(
        api.GET('/elections/{id}/mailings/{number}', { params: { path: { id, number }, query: { after, limit: 100, unsent: true } } }),
      ),
  });

export const outboxQuery = queryOptions({
  queryKey: ['outbox'],
  queryFn: () => answered(api.GET('/outbox')),
  refetchInterval: LOOK_MS,
});

export const mailQuery = (mail: string) =>
  queryOptions({ queryKey: ['outbox', mail], queryFn: () => answered(api.GET('/outbox/{mail}', { params: { path: { mail } } })) });
