/** API calls for rules: reading them back, and the organisation's saved ones. */
import { queryOptions } from '@tanstack/react-query';
import type { NewContest, Schemas } from 'voting-sdk/api/types';
import { api } from '../../../api/client';
import { expectSuccess, responseBody } from '../../../api/http';
import type { Decided, RulesFile } from './file';

export interface ReadingRequest {
  text?: string;
  document?: RulesFile;
  /** A table of candidates and their labels, in base64. */
  labels?: string;
  contest?: NewContest;
  language: string;
}

export interface Reading extends Omit<Schemas['RulesReading'], 'document' | 'contest' | 'cautions'> {
  document: RulesFile;
  contest: Decided;
  cautions?: string[];
}

export interface SavedRules {
  name: string;
  document: RulesFile;
}

export const readRules = (body: ReadingRequest, signal?: AbortSignal): Promise<Reading> =>
  responseBody(
    api.POST('/rules/reading', { body: { ...body, document: body.document && { ...body.document } }, signal }),
  ) as Promise<Reading>;

export const savedRulesQuery = queryOptions({
  queryKey: ['rules', 'saved'],
  queryFn: async () => (await responseBody(api.GET('/rules'))).rules as SavedRules[],
});

const named = (name: string) => ({ params: { path: { name } } });

export const saveRules = (name: string, document: RulesFile): Promise<void> =>
  expectSuccess(api.PUT('/rules/{name}', { ...named(name), body: { document: { ...document } } }));

export const deleteRules = (name: string): Promise<void> => expectSuccess(api.DELETE('/rules/{name}', named(name)));
