/** API calls for webhooks. */
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query';
import { repeatable } from 'voting-sdk/api/repeatable';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { expectSuccess, responseBody } from '../../api/http';

export type Webhook = Schemas['Webhook'];
export type AddedWebhook = Schemas['AddedWebhook'];
export type Attempt = Schemas['WebhookAttempt'];
export type Delivery = Schemas['WebhookDelivery'];

/** Deliveries go on in the background. */
const POLL_MS = 5_000;
const PAGE_LENGTH = 10;

const path = (id: string) => ({ params: { path: { id } } });

export const webhooksQuery = queryOptions({
  queryKey: ['webhooks'],
  queryFn: () => responseBody(api.GET('/webhooks')),
  refetchInterval: POLL_MS,
});

export const deliveriesQuery = (id: string) =>
  infiniteQueryOptions({
    queryKey: ['webhooks', id],
    queryFn: ({ pageParam: after }) =>
      responseBody(api.GET('/webhooks/{id}/deliveries', { params: { path: { id }, query: { after, limit: PAGE_LENGTH } } })),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.next,
    refetchInterval: POLL_MS,
  });

export const addWebhook = repeatable((headers, body: Schemas['NewWebhook']) =>
  responseBody(api.POST('/webhooks', { headers, body })),
);
export const replaceSecret = (id: string): Promise<AddedWebhook> => responseBody(api.POST('/webhooks/{id}/secret', path(id)));
export const removeWebhook = (id: string): Promise<unknown> => expectSuccess(api.DELETE('/webhooks/{id}', path(id)));
export const sendTest = (id: string): Promise<Delivery> => responseBody(api.POST('/webhooks/{id}/test', path(id)));
export const sendAgain = (id: string, number: number): Promise<Delivery> =>
  responseBody(api.POST('/webhooks/{id}/deliveries/{number}/retry', { params: { path: { id, number } } }));
