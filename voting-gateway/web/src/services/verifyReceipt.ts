/** Verifies a receipt, and compares its genesis with the pinned one. */
import { queryOptions, skipToken } from '@tanstack/react-query';
import type { Receipt } from 'voting-sdk/api/types';
import type { ReceiptCheck } from 'voting-sdk/ballot';
import { checkSavedReceipt } from 'voting-sdk/vote/receipts';
import { gateway } from './gateway';
import { isKnownNetwork } from './network';
import { verifiedKey } from './receipts';

export interface CheckedReceipt {
  receipt: Receipt;
  check: ReceiptCheck;
  /** False if this browser has pinned another network. */
  knownNetwork: boolean;
}

export async function verifyReceipt(receipt: Receipt): Promise<CheckedReceipt> {
  const check = await checkSavedReceipt(gateway, receipt);
  return { receipt, check, knownNetwork: isKnownNetwork(check.genesis) };
}

/** It waits while there is no receipt. */
export const verifiedQuery = (receipt: Receipt | undefined) =>
  queryOptions({ queryKey: verifiedKey(receipt), queryFn: receipt ? () => verifyReceipt(receipt) : skipToken, staleTime: Infinity });
