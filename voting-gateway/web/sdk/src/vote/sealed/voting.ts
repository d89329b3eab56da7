/** Voting in a sealed election: verifies the key, then seals and signs a ballot, or opens it as a test. */
import { Problem } from '../../api/problem.js';
import type { Election } from '../../api/types.js';
import { BallotError, signBallot, type SignedBallot, type Selection } from '../../ballot/ballot.js';
import { nextSequence } from '../../api/elections.js';
import type { Booth } from '../booth.js';
import { certifiedKey } from '../ownKey.js';
import type { ChallengeOutcome } from '../cast.js';
import { verifySealing, type CertifiedSealing } from './certified.js';
import { Sealer, type SealingThread } from './sealer.js';

interface PreparedVote {
  ballot: SignedBallot;
  certified: CertifiedSealing;
}

export class SealedVoting {
  private readonly sealer: Sealer;

  constructor(
    private readonly booth: Booth,
    startThread: () => SealingThread,
  ) {
    this.sealer = new Sealer(startThread);
  }

  async seal(election: Election, selections: Selection[]): Promise<PreparedVote> {
    this.forget();
    const { gateway, trusted, isKnownNetwork } = this.booth;
    const proof = await (this.booth.electionProof?.() ?? gateway.electionProof(election.id));
    const verified = await verifySealing(election, proof, trusted, isKnownNetwork, () => gateway.charter(election.id));
    const key = await certifiedKey(this.booth, election);
    const sealed = await this.sealer.seal({ election: verified.sealing, voter: key.publicKey, sequence: nextSequence(election), selections });
    if (sealed.context !== verified.context || sealed.election !== election.id) throw new Problem({ code: 'seal_differs', status: 422 });
    const ballot = await signBallot(sealed, key).catch((error: unknown) => {
      throw error instanceof BallotError ? new Problem({ code: 'seal_failed', status: 422, detail: error.message }) : error;
    });
    return { ballot, certified: verified };
  }

  /** Opens the last ballot on this device, and compares its selections with `chosen`. Nothing is sent. */
  async open(chosen: Selection[]): Promise<ChallengeOutcome> {
    const { held, test } = await this.sealer.open();
    return { held, test, holds: held !== null && JSON.stringify(held.map(normalized)) === JSON.stringify(chosen.map(normalized)) };
  }

  /** Drops the choices and the randomness. */
  forget(): void {
    this.sealer.forget();
  }
}

/** Scores of 0 and options without a score are the same, and options that share a rank have no order. */
function normalized(selection: Selection): Selection {
  if (selection === 'blank' || 'marks' in selection) return selection;
  if ('scores' in selection) return { scores: selection.scores.filter(([, points]) => points > 0) };
  return { ranking: selection.ranking.map((rank) => [...rank].sort((one, other) => one - other)) };
}
