import { IDBFactory } from 'fake-indexeddb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

import { hex, unhex } from './codec.js';
import { isKey } from './input.js';
import { parseLinkKey } from './linkKey.js';
import { digestParts } from './hash.js';
import { storeKey, voterKey } from './key.js';
import { publicKey, verify } from './strict.js';

const ELECTION = '03'.repeat(16);
/** The key of 32 bytes 7, as `voting-gateway/client/src/link.rs` writes it. */
const CODE = '0W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3KR3V8';
const KEY = publicKey(new Uint8Array(32).fill(7));

beforeEach(() => vi.stubGlobal('indexedDB', new IDBFactory()));
afterEach(() => vi.unstubAllGlobals());

describe('a key in a link', () => {
  it('shows whose it is, and signs the ballots of its voter', async () => {
    const given = await parseLinkKey(CODE.toLowerCase(), ELECTION);
    const [kind, election, key = '', signature = ''] = given.proof.split('.');
    expect([kind, election, key]).toEqual(['key', ELECTION, hex(KEY)]);
    expect(verify(KEY, unhex(await digestParts('voting/key-proof/v1', unhex(ELECTION), KEY)), unhex(signature))).toBe(true);

    await storeKey(['voter', ELECTION], given.seed, given.publicKey);
    await storeKey(['voter', ELECTION], given.seed, given.publicKey); // the link is opened again
    const kept = await voterKey('voter', ELECTION);
    expect([kept.publicKey, kept.storage]).toEqual([hex(KEY), 'webcrypto']);
    const message = new TextEncoder().encode('message');
    expect(verify(KEY, message, await kept.sign(message))).toBe(true);
  });

  it('is told from an access code, and refused with a mistake in it', async () => {
    expect([isKey(CODE), isKey('ABCDE-FGHJK-MNPQR-STVWX')]).toEqual([true, false]);
    const wrong = { code: 'invalid_voter_key' };
    for (const code of [CODE.slice(0, -1), CODE.replace('0W3', '0W4'), `${CODE}0`, CODE.replace('W', '!')]) {
      await expect(parseLinkKey(code, ELECTION)).rejects.toMatchObject(wrong);
    }
    await expect(parseLinkKey(CODE, undefined)).rejects.toMatchObject(wrong);
  });

  it('is kept by this program where the browser knows no such keys', async () => {
    const given = await parseLinkKey(CODE, ELECTION);
    vi.spyOn(crypto.subtle, 'importKey').mockRejectedValue(new DOMException('no', 'NotSupportedError'));
    await storeKey(['voter', ELECTION], given.seed, given.publicKey);
    expect(await voterKey('voter', ELECTION)).toMatchObject({ publicKey: hex(KEY), storage: 'software' });
    vi.restoreAllMocks();
  });
});
