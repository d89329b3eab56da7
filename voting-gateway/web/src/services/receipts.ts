/** Stores the receipts of ballots cast in this browser. A receipt contains no selections, and its code can fetch it again. */
import type { Receipt } from 'voting-sdk/api/types';
import { browserStorage } from '../storage';

const PREFIX = 'voting.receipt.';
/** The most replaced receipts to keep per election. Each takes about a kilobyte of the browser's storage. */
const MAX_EARLIER = 20;

const keyOf = (accountId: string, electionId: string): string => `${PREFIX}${accountId}.${electionId}`;
const earlierKeyOf = (accountId: string, electionId: string): string => `voting.earlier-receipts.${accountId}.${electionId}`;

/** The key of the query that verifies a receipt. */
export const verifiedKey = (receipt: Receipt | undefined) => ['verified', receipt?.proof];

/** The proofs of the receipts that have arrived since the page was loaded. */
const fresh = new Set<string>();

export const isFresh = ({ proof }: Receipt): boolean => fresh.has(proof);

/** Stores a receipt, and keeps the one before it: if the server has lost that ballot, its receipt is the only evidence. */
export function storeReceipt(accountId: string, receipt: Receipt): void {
  const { election_id: id } = receipt;
  fresh.add(receipt.proof);
  const earlier = allReceipts(accountId, id).filter(({ proof }) => proof !== receipt.proof);
  if (earlier.length > 0) browserStorage.set(earlierKeyOf(accountId, id), JSON.stringify(earlier.slice(-MAX_EARLIER)));
  browserStorage.set(keyOf(accountId, id), JSON.stringify(receipt));
}

const foreignKeyOf = ({ ballot_hash: hash }: Receipt): string => `voting.foreign-receipt.${hash}`;

/** Stores the receipt of a ballot that was cast somewhere else, and remembers that it was. */
export function storeForeignReceipt(accountId: string, receipt: Receipt): void {
  browserStorage.set(foreignKeyOf(receipt), 'true');
  storeReceipt(accountId, receipt);
}

export const isForeign = (receipt: Receipt): boolean => browserStorage.getJson<boolean>(foreignKeyOf(receipt)) === true;

export function loadReceipt(accountId: string, electionId: string): Receipt | null {
  return browserStorage.getJson<Receipt>(keyOf(accountId, electionId));
}

/** Returns an account's receipts in one election, in the order in which they were stored. */
export function allReceipts(accountId: string, electionId: string): Receipt[] {
  const last = loadReceipt(accountId, electionId);
  return [...(browserStorage.getJson<Receipt[]>(earlierKeyOf(accountId, electionId)) ?? []), ...(last ? [last] : [])];
}

/** Returns the last receipts of an account, or of everybody who has used this browser, in the elections that match. */
export const lastReceipts = (accountId: string | null, matches: (electionId: string) => boolean): Receipt[] =>
  browserStorage
    .allKeys()
    .filter((key) => key.startsWith(accountId === null ? PREFIX : keyOf(accountId, '')) && matches(key.slice(key.lastIndexOf('.') + 1)))
    .flatMap((key) => browserStorage.getJson<Receipt>(key) ?? []);
