/** Stores a member's receipts, with the names of those whom they voted for: a proxy may have ended when its receipt is wanted. */
import type { Receipt } from 'voting-sdk/api/types';
import { ownerOf } from 'voting-sdk/meeting/membership';
import { IN_PERSON } from 'voting-sdk/meeting/standing';
import type { Slot } from 'voting-sdk/vote/castings';
import { isForeign, loadReceipt, storeReceipt } from '../../../services/receipts';
import { browserStorage } from '../../../storage';

export interface KeptReceipt extends Slot {
  receipt: Receipt;
}

const keyOf = (accountId: string, vote: string): string => `voting.represented.${accountId}.${vote}`;
const represented = (accountId: string, vote: string): Slot[] => browserStorage.getJson<Slot[]>(keyOf(accountId, vote)) ?? [];

const votesKeyOf = (meeting: string): string => `voting.votes.${meeting}`;

/** Returns the votes of a meeting in which this browser has cast ballots. After a restore, the server may not know them all. */
export const keptVotes = (meeting: string): string[] => browserStorage.getJson<string[]>(votesKeyOf(meeting)) ?? [];

export function keepReceipt(accountId: string, meeting: string, slot: Slot, receipt: Receipt): void {
  browserStorage.set(votesKeyOf(meeting), JSON.stringify([...new Set([...keptVotes(meeting), slot.vote])]));
  storeReceipt(ownerOf(accountId, slot.proxy), receipt);
  if (slot.for === undefined) return;
  const others = represented(accountId, slot.vote).filter(({ proxy }) => proxy !== slot.proxy);
  browserStorage.set(keyOf(accountId, slot.vote), JSON.stringify([...others, slot]));
}

/** Returns the last receipt of each ballot that this browser cast in a vote, the member's own first. */
export const keptReceipts = (accountId: string, vote: string): KeptReceipt[] =>
  [{ vote, proxy: IN_PERSON }, ...represented(accountId, vote)].flatMap((slot) => {
    const receipt = loadReceipt(ownerOf(accountId, slot.proxy), vote);
    return receipt && !isForeign(receipt) ? { ...slot, receipt } : [];
  });
