/** The requests of practices. Only the first goes to the real gateway. */
import { queryOptions } from '@tanstack/react-query';
import type { Account, Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { expectSuccess, publicApi, responseBody } from '../../api/http';
import { session } from '../../session';

export type Practice = Schemas['PracticeModel'];

export const startPractice = (id: string, language: string): Promise<Practice> =>
  responseBody(api.POST('/elections/{id}/practice', { params: { path: { id } }, body: { language } }));

export const enterPractice = (key: string, second: boolean): Promise<Account> =>
  session.begin(() => responseBody(publicApi.POST('/practice/sign-in', { body: { key, second } })));

export const practiceQuery = queryOptions({ queryKey: ['practice'], queryFn: () => responseBody(api.GET('/practice')) });

export const simulateVoters = (): Promise<Practice> => responseBody(api.POST('/practice/simulation'));

export const leavePractice = (): Promise<void> => expectSuccess(api.DELETE('/practice'));
