/** Finds the user's own receipt: in local storage, or by the hash of their ballot. */
import { pending } from '../ballot';
import type { Receipt } from '../api/types';
import { keepReceipt, keptReceipt } from './receipts';
import { getReceipt } from './votes';

/** Returns null if this browser does not know the user's ballot. */
export async function ownReceipt(accountId: string, electionId: string, hash: string | undefined): Promise<Receipt | null> {
  const kept = keptReceipt(accountId, electionId);
  if (kept && (hash === undefined || kept.ballot_hash === hash)) return kept;
  // The user may have left the page before the response arrived.
  const sent = hash ?? (await pending.load(accountId, electionId).catch(() => null))?.hash;
  if (sent === undefined) return null;
  const receipt = await getReceipt(sent);
  keepReceipt(accountId, receipt);
  void pending.clear(accountId, electionId).catch(() => undefined);
  return receipt;
}
