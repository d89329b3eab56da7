/** API calls for trustees and the key ceremony. */
import { api } from '../api/client';
import { responseBody, publicApi } from '../api/http';
import type { Schemas, TrusteeInvitation } from 'voting-sdk/api/types';
import { unhex } from 'voting-sdk/ballot/codec';
import { digestParts } from 'voting-sdk/ballot/hash';

/** Short form of a key, to compare. */
export async function fingerprintOf(key: string): Promise<string> {
  return (await digestParts('voting/fingerprint/v1', unhex(key))).slice(0, 16);
}

/** Fetches the ceremony's record. Replay it before trusting it. */
export const getCeremony = (id: string): Promise<Schemas['CeremonyModel']> =>
  responseBody(api.GET('/elections/{id}/ceremony', { params: { path: { id } } }));

/** Asks whether the trustees should delete their keys, and which ones other elections still need. */
export const getTrusteeKeyUse = (id: string): Promise<Schemas['TrusteeKeyUse']> =>
  responseBody(api.GET('/elections/{id}/trustees/key-use', { params: { path: { id } } }));

/** Fetches the invitation behind a trustee's link. */
export const getTrusteeInvitation = (id: string, code: string): Promise<TrusteeInvitation> =>
  responseBody(publicApi.POST('/elections/{id}/trustees/invitation', { params: { path: { id } }, body: { code } }));

/** Sends a trustee's public key, authorized by the code of their link. */
export const sendTrusteeKey = (id: string, code: string, key: string): Promise<TrusteeInvitation> =>
  responseBody(publicApi.PUT('/elections/{id}/trustees/key', { params: { path: { id } }, body: { code, key } }));

/** Sends a ceremony step or a partial decryption. Its signature authenticates it. */
export const postTrusteeStep = async (id: string, entry: string): Promise<void> => {
  await responseBody(api.POST('/elections/{id}/trustees', { params: { path: { id } }, body: { entry } }));
};
