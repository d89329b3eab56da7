import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../../api/client';
import { responseBody } from '../../../api/http';

export type TodayItem = Schemas['TodayItem'];

/** Colleagues, trustees and mail servers add items without telling this page. */
const POLL_MS = 30_000;

/** Every visit asks again, because the organiser usually comes back from dealing with an item. */
export const todayQuery = queryOptions({
  queryKey: ['today'],
  queryFn: () => responseBody(api.GET('/today')),
  staleTime: 0,
  refetchInterval: POLL_MS,
});
