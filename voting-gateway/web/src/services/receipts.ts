/** Stores the receipts of ballots cast in this browser. A receipt contains no selections, and its code can fetch it again. */
import type { Receipt } from '../api/types';
import { browserStorage } from '../storage';

const keyOf = (accountId: string, electionId: string): string => `voting.receipt.${accountId}.${electionId}`;

export function storeReceipt(accountId: string, receipt: Receipt): void {
  browserStorage.set(keyOf(accountId, receipt.election_id), JSON.stringify(receipt));
}

export function loadReceipt(accountId: string, electionId: string): Receipt | null {
  return browserStorage.getJson<Receipt>(keyOf(accountId, electionId));
}
