import { IDBFactory } from 'fake-indexeddb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Problem } from '../api/problem.js';
import type { Booth } from './booth.js';
import { certifiedKey } from './ownKey.js';
import { textWallet } from './textWallet.js';
import { browserWallet, type Wallet } from './wallet.js';

const ELECTION = { id: '7a'.repeat(16) };
const certified = vi.fn<(election: string, key: string) => Promise<void>>();

beforeEach(() => vi.stubGlobal('indexedDB', new IDBFactory()));
afterEach(() => {
  vi.unstubAllGlobals();
  certified.mockReset();
});

describe.each<[string, Wallet]>([['IndexedDB', browserWallet], ['memory', textWallet()]])('the key in %s', (_name, wallet) => {
  const booth = (accountId: string) => ({ accountId, wallet, gateway: { certifyKey: certified } }) as unknown as Booth;

  it('is the same one as long as nobody went on elsewhere', async () => {
    const first = await certifiedKey(booth('alice'), ELECTION);
    expect((await certifiedKey(booth('alice'), ELECTION)).publicKey).toBe(first.publicKey);
    expect(certified).toHaveBeenCalledTimes(2);
  });

  it('is another one after the voter went on on another device, and stays that', async () => {
    const first = await certifiedKey(booth('alice'), ELECTION);
    certified.mockImplementation((_, key) =>
      key === first.publicKey ? Promise.reject(new Problem({ code: 'key_replaced', status: 409 })) : Promise.resolve(),
    );
    const [next, beside] = await Promise.all([certifiedKey(booth('alice'), ELECTION), certifiedKey(booth('alice'), ELECTION)]);
    expect(next.publicKey).not.toBe(first.publicKey);
    expect(beside.publicKey).toBe(next.publicKey);
    expect((await certifiedKey(booth('alice'), ELECTION)).publicKey).toBe(next.publicKey);
  });

  it('is none where the voter may not vote', async () => {
    certified.mockRejectedValue(new Problem({ code: 'already_voted', status: 409 }));
    await expect(certifiedKey(booth('alice'), ELECTION)).rejects.toMatchObject({ code: 'already_voted' });
  });

  it('is the one that came with a link, which is on the roll instead of its owner', async () => {
    const given = await certifiedKey(booth('link'), ELECTION);
    certified.mockRejectedValue(new Problem({ code: 'not_on_roll', status: 403 }));
    expect((await certifiedKey(booth('link'), { ...ELECTION, my_key: given.publicKey })).publicKey).toBe(given.publicKey);
    await expect(certifiedKey(booth('link'), ELECTION)).rejects.toMatchObject({ code: 'not_on_roll' });
  });
});
