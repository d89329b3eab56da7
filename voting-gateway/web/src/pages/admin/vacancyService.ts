/** API calls for vacant seats. */
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';

export type Post = Schemas['PostHolders'];
export type Draft = Schemas['VacancyElection'];

export const getPosts = async (id: string): Promise<Post[]> =>
  (await responseBody(api.GET('/elections/{id}/vacancies', { params: { path: { id } } }))).posts;

/** The client follows a job to its end, so this never returns one. */
export const fillVacancy = (id: string, post: string, resigned: string[]): Promise<Draft> =>
  responseBody(api.POST('/elections/{id}/vacancies', { params: { path: { id } }, body: { post, resigned } })) as Promise<Draft>;
