/** API calls for mailings and the outbox. */
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { repeatable } from 'voting-sdk/api/repeatable';
import type { Schemas } from 'voting-sdk/api/types';

export type Mailings = Schemas['Mailings'];
export type Mailing = Schemas['MailingModel'];
type NewMailing = Schemas['NewMailing'];
type MailDraft = Schemas['MailDraft'];
export type MailedVoter = Schemas['MailedVoter'];
export type MailSettings = Schemas['MailSettingsModel'];
export type MailPause = Schemas['MailPause'];
export type DefaultTexts = Schemas['UsualWords'];
/** The kinds of mail that the form offers. */
export type Kind = Exclude<Schemas['MailKind'], 'correction'>;

/** Poll interval while mail is being sent. */
const POLL_MS = 2_000;

const electionPath = (id: string) => ({ params: { path: { id } } });

export const mailingsQuery = (id: string) =>
  queryOptions({
    queryKey: ['mailings', id],
    queryFn: () => responseBody(api.GET('/elections/{id}/mailings', electionPath(id))),
    refetchInterval: ({ state }) => (state.data?.mailings.some((mailing) => mailing.state === 'going') ? POLL_MS : false),
  });

export const statusQuery = queryOptions({
  queryKey: ['mail-status'],
  queryFn: () => responseBody(api.GET('/mail/status')),
  refetchInterval: POLL_MS,
});
export const resume = () => responseBody(api.POST('/mail/resume'));

/** The default texts of an election. After a restore, its reminder has another text. */
export const defaultTextsQuery = (election: string) =>
  queryOptions({ queryKey: ['mail-words', election], queryFn: () => responseBody(api.GET('/mail-words', { params: { query: { election } } })) });

export const languageQuery = (id: string) =>
  queryOptions({ queryKey: ['mail-language', id], queryFn: () => responseBody(api.GET('/elections/{id}/mail-language', electionPath(id))) });
export const setLanguage = (id: string, language: string) =>
  responseBody(api.PUT('/elections/{id}/mail-language', { ...electionPath(id), body: { language } }));

export const send = repeatable((headers, id: string, body: NewMailing) =>
  responseBody(api.POST('/elections/{id}/mailings', { ...electionPath(id), headers, body })));
export const preview = (id: string, body: MailDraft) => responseBody(api.POST('/elections/{id}/mailings/preview', { ...electionPath(id), body }));
export const sendTest = (id: string, body: MailDraft) => responseBody(api.POST('/elections/{id}/mailings/test', { ...electionPath(id), body }));
export const setSettings = (id: string, body: MailSettings) => responseBody(api.PUT('/elections/{id}/mailings', { ...electionPath(id), body }));

const mailingPath = (id: string, number: number) => ({ params: { path: { id, number } } });
export const stop = (id: string, number: number) => responseBody(api.POST('/elections/{id}/mailings/{number}/stop', mailingPath(id, number)));
export const resend = (id: string, number: number) =>
  responseBody(api.POST('/elections/{id}/mailings/{number}/again', { ...mailingPath(id, number), body: { refused: true } }));

export const unsentQuery = (id: string, number: number, after?: string) =>
  queryOptions({
    queryKey: ['mailings', id, number, after],
    queryFn: () =>
      responseBody(
        api.GET('/elections/{id}/mailings/{number}', { params: { path: { id, number }, query: { after, limit: 100, unsent: true } } }),
      ),
  });

/** A call for nominations is not among the election's other mailings. `number` is unknown until it has been sent. */
export const callMailingQuery = (id: string, number: number | undefined) =>
  queryOptions({
    ...unsentQuery(id, number ?? 0),
    enabled: number !== undefined,
    refetchInterval: ({ state }) => state.data?.mailing.state === 'going' && POLL_MS,
  });

export const outboxQuery = queryOptions({
  queryKey: ['outbox'],
  queryFn: () => responseBody(api.GET('/outbox')),
  refetchInterval: POLL_MS,
});

export const mailQuery = (mail: string) =>
  queryOptions({ queryKey: ['outbox', mail], queryFn: () => responseBody(api.GET('/outbox/{mail}', { params: { path: { mail } } })) });
