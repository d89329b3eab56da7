/** Fetches the sentences that read an election's own rules back, and explain its result. */
import { queryOptions } from '@tanstack/react-query';
import { api } from '../api/client';
import { responseBody } from '../api/http';

/** Explanations exist only once the result is final, so an answer from before that is kept apart. */
export const sentencesQuery = (id: string, language: string, isFinal = false) =>
  queryOptions({
    queryKey: ['sentences', id, language, isFinal],
    queryFn: () => responseBody(api.GET('/elections/{id}/rules', { params: { path: { id }, query: { language } } })),
  });
