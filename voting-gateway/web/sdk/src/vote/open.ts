/** Voting in an open election. */
import { nextSequence } from '../api/elections.js';
import { Problem } from '../api/problem.js';
import type { Election } from '../api/types.js';
import { BallotError, makeBallot, type Selection, type SignedBallot } from '../ballot/ballot.js';
import type { Booth } from './booth.js';
import { certifiedKey } from './ownKey.js';
import { requireCertified } from './requireCertified.js';

/** Verifies the election with its proof, gets the key certified, and signs. */
export async function signOpen(booth: Booth, election: Election, proof: string, selections: Selection[]): Promise<SignedBallot> {
  const { id: electionId, context, chain } = election;
  try {
    await requireCertified(election, proof, booth.trusted, booth.isKnownNetwork);
    const key = await certifiedKey(booth, election);
    // Pass the shown definition, so that the gateway cannot substitute another one.
    return await makeBallot(
      { electionId, context, chain, sequence: nextSequence(election), definition: election },
      key,
      selections,
    );
  } catch (error) {
    throw error instanceof BallotError ? new Problem({ code: error.code, status: 422, detail: error.message }) : error;
  }
}
