import { QueryClient } from '@tanstack/react-query';
import { beforeEach, expect, it, vi } from 'vitest';
import { session } from '../session';
import { api, confirmation, confirmedAtFirst } from './client';
import { publicApi, responseBody } from './http';

const REFUSAL = { code: 'confirmation_required' };
const gateway = vi.fn(async (_: Request) => Response.json(REFUSAL, { status: 403 }));
vi.stubGlobal('fetch', gateway);
vi.stubGlobal('navigator', {});

const signIn = (id: string) => session.begin(async () => ({ access_token: id, expires_at: '2999-01-01T00:00:00Z', user: { id, email: '', name: '', roles: [] } }));

beforeEach(async () => {
  await signIn('alice');
  gateway.mockClear();
});

it('a query asks for a confirmation when it is opened, but not when it is refetched', async () => {
  const queries = new QueryClient();
  const query = { queryKey: ['links'], queryFn: confirmedAtFirst(() => responseBody(api.GET('/elections'))) };
  const first = queries.fetchQuery(query);
  await vi.waitUntil(confirmation.isAsking);
  confirmation.answer(false);
  await expect(first).rejects.toMatchObject(REFUSAL);
  await expect(queries.fetchQuery(query)).rejects.toMatchObject(REFUSAL);
  queries.clear();
  queries.setQueryData(query.queryKey, []);
  await expect(queries.fetchQuery(query)).rejects.toMatchObject(REFUSAL);
});

it('a change that waits is dropped when somebody else signs in', async () => {
  const outcome = responseBody(api.POST('/account/recovery-codes')).catch((error: unknown) => error);
  await vi.waitUntil(confirmation.isAsking);
  await signIn('bob');
  expect(await outcome).toMatchObject(REFUSAL);
  expect(gateway).toHaveBeenCalledOnce();
});

it('accounts name their device, and voting links do not', async () => {
  await publicApi.POST('/auth/sign-in', { body: { email: '', password: '' } });
  await api.GET('/account');
  await publicApi.POST('/auth/link', { body: { code: '' } });
  await api.GET('/elections');
  const [secret, ...others] = gateway.mock.calls.map(([request]) => request.headers.get('x-device'));
  expect(secret).toHaveLength(32);
  expect(others).toEqual([secret, null, null]);
});
