/** API calls that correct an election, replace it, and tell its voters. */
import { repeatable } from 'voting-sdk/api/repeatable';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { api } from '../../../api/client';
import { responseBody } from '../../../api/http';

export type NewCorrection = Schemas['NewCorrection'];
export type News = Schemas['ElectionNews'];

const of = (id: string) => ({ params: { path: { id } } });

export const correct = (id: string, body: NewCorrection): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/corrections', { ...of(id), body }));

/** Returns the draft. The client follows a job to its end, so this never returns one. */
export const replace = (id: string, body: Schemas['NewReplacement']): Promise<Election> =>
  responseBody(api.POST('/elections/{id}/replacement', { ...of(id), body })) as Promise<Election>;

export const tellVoters = repeatable((headers, id: string, tells: News) =>
  responseBody(api.POST('/elections/{id}/mailings/news', { ...of(id), headers, body: { tells } })),
);
