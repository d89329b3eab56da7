import type { Account } from '../api/types.js';
import { isKey } from '../ballot/input.js';
import type { Wallet } from './wallet.js';

/**
 * Signs in with the secret of a voting link. An access code goes to `signIn` as it is. A key goes into the wallet, and `signIn`
 * gets only a proof of it.
 */
export async function enterWith(
  wallet: Wallet,
  electionId: string | undefined,
  secret: string,
  signIn: (code: string) => Promise<Account>,
): Promise<Account> {
  // Most links hold an access code, and do without this code.
  const key = isKey(secret) ? await (await import('../ballot/linkKey.js')).parseLinkKey(secret, electionId) : null;
  const account = await signIn(key?.proof ?? secret);
  if (key && electionId) await wallet.storeKey([account.id, electionId], key.seed, key.publicKey);
  return account;
}
