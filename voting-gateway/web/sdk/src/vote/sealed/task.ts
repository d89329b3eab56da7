/** The tasks of the sealing worker: seal a ballot, and open the last one. */
import type { BallotContent, Selection } from '../../ballot/ballot.js';
import { hex } from '../../ballot/codec.js';
import { open, OpeningError, seal, type Challenge, type PreparedBallot, type Sealing } from '../../sealing/index.js';
import { browserRandom, seededRandom } from '../../sealing/random.js';
import { SEED_BYTES, type SealTest } from './sealTest.js';

export interface SealTask {
  do: 'seal';
  election: Sealing;
  voter: string;
  sequence: number;
  selections: Selection[];
}

export type Task = SealTask | { do: 'open' };

/** What an opened ballot held, and its test for a second device. Both are null if the opening does not match. */
export interface OpenedBallot {
  held: Selection[] | null;
  test: SealTest | null;
}

export type Answer = { sealed: BallotContent } | { opened: OpenedBallot } | { failed: string };

/** Returns a task handler. It holds the last sealed ballot until that is opened. */
export function createTaskHandler(): (task: Task) => Answer {
  let last: { prepared: PreparedBallot; election: Sealing; seed: Uint8Array } | null = null;
  return (task) => {
    try {
      if (task.do === 'seal') {
        const { election, voter, sequence, selections } = task;
        const seed = browserRandom(SEED_BYTES);
        const prepared = seal(election, voter, sequence, selections, seededRandom(seed));
        last = { prepared, election, seed };
        return { sealed: prepared.ballot };
      }
      const challenge = last?.prepared.challenge();
      if (!last || !challenge) return { failed: 'there is no ballot to open' };
      const { prepared, election, seed } = last;
      last = null;
      const held = recomputeSelections(election, challenge);
      return { opened: { held, test: held && { hash: prepared.hash, seed: hex(seed), plain: { ...challenge.ballot, selections: held } } } };
    } catch (error) {
      return { failed: error instanceof Error ? error.message : String(error) };
    }
  };
}

/** Recomputes the selections from the opening, as any verifier would. */
function recomputeSelections(election: Sealing, { ballot, opening }: Challenge): Selection[] | null {
  try {
    return open(election, ballot, opening);
  } catch (error) {
    if (error instanceof OpeningError) return null;
    throw error;
  }
}
