/** Finds the user's receipt. One from this browser is never given up for a ballot that was cast somewhere else. */
import type { Receipt } from 'voting-sdk/api/types';
import { pending } from 'voting-sdk/ballot';
import { gateway } from './gateway';
import { isForeign, loadReceipt, storeForeignReceipt, storeReceipt } from './receipts';
import { verifyReceipt } from './verifyReceipt';

export interface OwnReceipt {
  receipt: Receipt;
  /** Whether this browser knows of the ballot only because the server names it as the user's. */
  isFromElsewhere: boolean;
}

/** `named` is the hash of the ballot that counts for the user, according to the server. Returns null if no ballot is known. */
export async function ownReceipt(accountId: string, electionId: string, named: string | undefined): Promise<OwnReceipt | null> {
  const stored = loadReceipt(accountId, electionId);
  const own = stored && { receipt: stored, isFromElsewhere: isForeign(stored) };
  if (stored && (named === undefined || stored.ballot_hash === named)) return own;

  // The user may have left the page before the response arrived.
  const sent = (await pending.load(accountId, electionId).catch(() => null))?.hash;
  if (sent !== undefined && (named === undefined || named === sent)) {
    const receipt = await gateway.receipt(sent);
    const { check } = await verifyReceipt(receipt);
    // Until it is proved, the ballot stays in doubt on every page.
    if (check.verdict === 'recorded' && check.ballotHash === sent) {
      storeReceipt(accountId, receipt);
      // Another tab may have stored a ballot of its own since.
      const kept = await pending.load(accountId, electionId).catch(() => null);
      if (kept?.hash === sent) void pending.clear(accountId, electionId).catch(() => undefined);
    }
    return { receipt, isFromElsewhere: false };
  }
  if (named === undefined) return null;
  if (stored && (await gateway.status(stored.ballot_hash)).status !== 'unknown') return own;

  const receipt = await gateway.receipt(named);
  if (stored) {
    if (Date.parse(receipt.recorded_at) <= Date.parse(stored.recorded_at)) return own;
    // The server has lost this browser's ballot. Its receipt is kept as evidence, and this one shows that the user has voted since.
    storeForeignReceipt(accountId, receipt);
  }
  return { receipt, isFromElsewhere: true };
}
