/** Stores signed ballots until their outcome is known. The bytes are enough, and resending them is always safe. */
import { Malformed } from './codec.js';
import { parseSignedBallot, type SignedBallot } from './format.js';
import { read, remove, write } from './store.js';

interface StoredBallot {
  bytes: Uint8Array;
  madeAt: string;
}

export const pending = {
  save(accountId: string, { electionId, bytes, madeAt }: SignedBallot): Promise<void> {
    const stored: StoredBallot = { bytes, madeAt };
    return write('pending', [accountId, electionId], stored);
  },

  /** Returns null unless a well-formed ballot of this election is stored. */
  async load(accountId: string, electionId: string): Promise<SignedBallot | null> {
    const stored = (await read('pending', [accountId, electionId])) as StoredBallot | undefined;
    if (!stored) return null;
    try {
      const ballot = await parseSignedBallot(stored.bytes, stored.madeAt);
      return ballot.electionId === electionId ? ballot : null;
    } catch (error) {
      if (error instanceof Malformed) return null;
      throw error;
    }
  },

  clear(accountId: string, electionId: string): Promise<void> {
    return remove('pending', [accountId, electionId]);
  },
};
