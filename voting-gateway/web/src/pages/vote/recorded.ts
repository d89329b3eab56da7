/** Tells the receipt's page what casting has just found out, so that it need not ask the gateway again. */
import type { QueryClient } from '@tanstack/react-query';
import type { Election } from 'voting-sdk/api/types';
import type { CastState } from 'voting-sdk/vote/cast';
import { isKnownNetwork } from '../../services/network';
import { verifiedKey } from '../../services/receipts';
import type { CheckedReceipt } from '../../services/verifyReceipt';
import { missingKey } from '../elections/Restores';

export function noteRecorded(
  queries: QueryClient,
  election: Election,
  { receipt, check }: Extract<CastState, { at: 'recorded' }>,
): void {
  void queries.invalidateQueries();
  queries.setQueryData<CheckedReceipt>(verifiedKey(receipt), { receipt, check, knownNetwork: isKnownNetwork(check.genesis) });
  // This holds only for now, and only if the browser has no earlier receipt. Every other case has its own key, or goes stale.
  queries.setQueryData(missingKey([receipt], election), []);
}
