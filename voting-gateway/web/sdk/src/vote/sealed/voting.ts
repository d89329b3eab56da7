/** Voting in a sealed election: verifies the key, then seals and signs a ballot, or challenges it. */
import { Problem, problemFrom } from '../../api/problem.js';
import type { Election } from '../../api/types.js';
import { BallotError, signBallot, type SignedBallot, type Selection } from '../../ballot/ballot.js';
import { toBase64 } from '../../ballot/base64.js';
import { concat, encode } from '../../ballot/codec.js';
import { challengeBytes, challengeCodec, type Challenge } from '../../sealing/index.js';
import { nextSequence } from '../../api/elections.js';
import type { Booth } from '../booth.js';
import { certifiedKey } from '../ownKey.js';
import type { ChallengeOutcome } from '../cast.js';
import { verifySealing, type CertifiedSealing } from './certified.js';
import { Sealer, type SealingThread } from './sealer.js';

/** The variant number of a challenge entry. */
const CHALLENGE = 7;
/** Codes for a challenge that is already recorded. */
const ALREADY_RECORDED = new Set(['duplicate_ballot', 'ballot_voided', 'ciphertext_seen']);

interface PreparedVote {
  ballot: SignedBallot;
  certified: CertifiedSealing;
}

export class SealedVoting {
  /** The pending challenge, stored for retries. */
  private opened: { hash: string; entry: string; held: Selection[] | null } | null = null;
  private tries = 0;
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
    const verified = await verifySealing(election, await gateway.electionProof(election.id), trusted, isKnownNetwork, () => gateway.charter(election.id));
    const key = await certifiedKey(this.booth, election);
    const sealed = await this.sealer.seal({ election: verified.sealing, voter: key.publicKey, sequence: nextSequence(election), selections });
    if (sealed.context !== verified.context || sealed.election !== election.id) throw new Problem({ code: 'seal_differs', status: 422 });
    const ballot = await signBallot(sealed, key).catch((error: unknown) => {
      throw error instanceof BallotError ? new Problem({ code: 'seal_failed', status: 422, detail: error.message }) : error;
    });
    return { ballot, certified: verified };
  }

  /** Publishes the opening of the last ballot, and compares its selections with `chosen`. */
  async open(ballot: SignedBallot, chosen: Selection[]): Promise<ChallengeOutcome> {
    if (this.opened?.hash !== ballot.hash) {
      const { challenge, held } = await this.sealer.open();
      this.opened = { hash: ballot.hash, entry: await this.entryOf(challenge), held };
      this.tries = 0;
    }
    const { entry, held } = this.opened;
    const isRepeated = this.tries > 0;
    this.tries += 1;
    await this.booth.gateway.challenge(ballot.electionId, entry).catch((error: unknown) => {
      const problem = problemFrom(error);
      if (!(isRepeated && ALREADY_RECORDED.has(problem.code))) throw problem;
    });
    return { held, holds: held !== null && JSON.stringify(held.map(normalized)) === JSON.stringify(chosen.map(normalized)) };
  }

  /** Drops the choices and the randomness. */
  forget(): void {
    this.sealer.forget();
    this.opened = null;
  }

  private async entryOf(challenge: Challenge): Promise<string> {
    const key = await (this.booth.ownKey?.() ?? this.booth.wallet.voterKey(this.booth.accountId, challenge.ballot.election));
    const signature = await key.sign(challengeBytes(challenge));
    return toBase64(concat(Uint8Array.of(CHALLENGE), encode(challengeCodec, challenge), signature));
  }
}

/** Scores of 0 and options without a score are the same, and options that share a rank have no order. */
function normalized(selection: Selection): Selection {
  if (selection === 'blank' || 'marks' in selection) return selection;
  if ('scores' in selection) return { scores: selection.scores.filter(([, points]) => points > 0) };
  return { ranking: selection.ranking.map((rank) => [...rank].sort((one, other) => one - other)) };
}
