/** API calls for one's own account. */
import { queryOptions } from '@tanstack/react-query';
import { api, confirmation } from '../../api/client';
import { expectSuccess, publicApi, responseBody } from '../../api/http';
import { repeatable } from 'voting-sdk/api/repeatable';
import type { Schemas } from 'voting-sdk/api/types';
import { session } from '../../session';
import { createPasskey } from '../signIn/passkeys';

export type RecoveryCodes = Schemas['RecoveryCodes'];

const path = (id: string) => ({ params: { path: { id } } });

/** Replaces the session too. That holds the session's lock, so refreshing and confirming must happen outside. */
export const changePassword = (password: string) =>
  confirmation.around(async () => {
    const headers = { authorization: `Bearer ${await session.token()}` };
    return session.begin(() => responseBody(publicApi.POST('/account/password', { headers, body: { password } })));
  });

export async function addPasskey(name: string): Promise<RecoveryCodes> {
  const response = await createPasskey(await responseBody(api.POST('/account/passkey-options')));
  return responseBody(api.POST('/account/passkeys', { body: { name, response } }));
}
export const renamePasskey = (id: string, name: string) => expectSuccess(api.PUT('/account/passkeys/{id}', { ...path(id), body: { name } }));
export const removePasskey = (id: string) => expectSuccess(api.DELETE('/account/passkeys/{id}', path(id)));

export const beginAuthenticator = () => responseBody(api.POST('/account/authenticator-setup'));
export const setAuthenticator = (ticket: string, code: string) => responseBody(api.PUT('/account/authenticator', { body: { ticket, code } }));
export const removeAuthenticator = () => expectSuccess(api.DELETE('/account/authenticator'));
export const renewRecoveryCodes = () => responseBody(api.POST('/account/recovery-codes'));

export const sessionsQuery = queryOptions({ queryKey: ['account', 'sessions'], queryFn: () => responseBody(api.GET('/account/sessions')) });
export const endSession = (id: string) => expectSuccess(api.DELETE('/account/sessions/{id}', path(id)));

export const tokensQuery = queryOptions({ queryKey: ['account', 'tokens'], queryFn: () => responseBody(api.GET('/account/tokens')) });
export const createToken = repeatable((headers, body: Schemas['NewToken']) => responseBody(api.POST('/account/tokens', { headers, body })));
export const revokeToken = (id: string) => expectSuccess(api.DELETE('/account/tokens/{id}', path(id)));

export const getApproval = (code: string) => responseBody(api.GET('/account/approvals/{code}', { params: { path: { code } } }));
export const decideApproval = (code: string, approve: boolean) =>
  expectSuccess(api.POST('/account/approvals/{code}', { params: { path: { code } }, body: { approve } }));
