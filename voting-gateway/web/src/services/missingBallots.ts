/** Finds the receipts whose ballots the server no longer has, and the restore from a backup that explains each. */

import { problemFrom } from 'voting-sdk/api/problem';
import type { Receipt, Restore } from 'voting-sdk/api/types';
import { api } from '../api/client';
import { publicApi, responseBody } from '../api/http';
import { explainsLoss } from './explainsLoss';
import { gateway } from './gateway';
import { verifyReceipt } from './verifyReceipt';

/** How long a gateway gets to catch up with the one that gave the receipt, before a missing ballot is an alarm. */
const CATCH_UP_MS = 2_000;

export interface MissingBallot {
  receipt: Receipt;
  /** Without one, something is wrong. */
  restore: Restore | undefined;
  /** Whether its whole election is missing. */
  lacksElection: boolean;
}

const isKnown = async (hash: string): Promise<boolean> => !['unknown', 'refused'].includes((await gateway.status(hash)).status);

async function restoresOf(id: string): Promise<{ restores: Restore[]; lacksElection: boolean }> {
  try {
    const { restores = [] } = await responseBody(api.GET('/elections/{id}', { params: { path: { id } } }));
    return { restores, lacksElection: false };
  } catch (error) {
    if (problemFrom(error).code !== 'unknown_election') throw error;
    return { restores: (await responseBody(publicApi.GET('/network/restores'))).restores, lacksElection: true };
  }
}

/** Returns null if the ballot is there, or if the receipt proves nothing in this network. */
export async function findMissing(receipt: Receipt): Promise<MissingBallot | null> {
  if (await isKnown(receipt.ballot_hash)) return null;
  const { check, knownNetwork } = await verifyReceipt(receipt);
  if (check.verdict !== 'recorded' || !knownNetwork) return null;
  const { restores, lacksElection } = await restoresOf(check.electionId);
  const restore = restores.find((one) => explainsLoss(one, check.time));
  if (restore === undefined) await new Promise((resolve) => setTimeout(resolve, CATCH_UP_MS));
  // The proof names the ballot. The other fields of a saved file may say anything.
  return (await isKnown(check.ballotHash)) ? null : { receipt, restore, lacksElection };
}

export async function findAllMissing(receipts: Receipt[]): Promise<MissingBallot[]> {
  return (await Promise.all(receipts.map(findMissing))).flatMap((found) => found ?? []);
}
