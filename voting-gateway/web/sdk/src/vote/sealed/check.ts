/** The second device's part in a test of the seal. The gateway is asked only for the election, and learns nothing of the test. */
import { Problem } from '../../api/problem.js';
import type { Election } from '../../api/types.js';
import type { Selection } from '../../ballot/ballot.js';
import { unhex } from '../../ballot/codec.js';
import { open, type Sealing, seal } from '../../sealing/index.js';
import { seededRandom } from '../../sealing/random.js';
import { SealError } from '../../sealing/seal.js';
import type { Booth } from '../booth.js';
import { sealingOf, verifySealing } from './certified.js';
import { codeOfTest, type SealTest } from './sealTest.js';

/** What a tested ballot is proved to hold. */
export interface CheckedSeal {
  election: Election;
  /** The ballot's code. The check means something only if the voter saw this code before deciding to test. */
  code: string;
  /** One selection for each contest. It is absent where the voter may not answer. */
  held: Selection[];
}

/** Seals a tested ballot again, to the key that the authorities have certified. Throws `other_seal` unless that gives its code. */
export async function checkSeal(
  test: SealTest,
  election: Election,
  { gateway, trusted, isKnownNetwork }: Pick<Booth, 'gateway' | 'trusted' | 'isKnownNetwork'>,
): Promise<CheckedSeal> {
  const proof = await gateway.electionProof(election.id);
  const { sealing } = await verifySealing(election, proof, trusted, isKnownNetwork, () => gateway.charter(election.id));
  return checked(test, election, sealing);
}

/** Does the same for an election from a source that the caller trusts, such as a partner that has verified its whole history. */
export const checkSealAgainst = (test: SealTest, election: Election): CheckedSeal =>
  checked(test, election, sealingOf(election, election.context));

function checked(test: SealTest, election: Election, sealing: Sealing): CheckedSeal {
  const [code, held] = [codeOfTest(test), sealAgain(sealing, test)];
  if (held) return { election, code, held };
  throw new Problem({ code: 'other_seal', status: 422, detail: `the ballot ${code} did not contain what this test says` });
}

function sealAgain(sealing: Sealing, test: SealTest): Selection[] | null {
  const { election, context, voter, sequence, selections } = test.plain;
  try {
    // Sealing refuses a selection that is sealed already.
    const prepared = seal(sealing, voter, sequence, selections as Selection[], seededRandom(unhex(test.seed)));
    const opened = prepared.challenge();
    const isSame =
      prepared.code === codeOfTest(test) && prepared.ballot.election === election && prepared.ballot.context === context;
    return opened && isSame ? open(sealing, opened.ballot, opened.opening) : null;
  } catch (error) {
    if (error instanceof SealError) return null;
    throw error;
  }
}
