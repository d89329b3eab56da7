import type { CurrentContest } from './api/elections.js';
import { Problem } from './api/problem.js';
import type { Election, Receipt } from './api/types.js';
import type { Selection } from './ballot/ballot.js';
import { type Choice, questionsOf, selectionsOf } from './choice.js';
import type { Booth } from './vote/booth.js';
import type { CastEvent, CastState } from './vote/cast.js';
import { castSeams } from './vote/casting.js';
import { entitlementOf } from './vote/entitlement.js';
import { CastRun } from './vote/run.js';
import { inlineThread } from './vote/sealed/inline.js';
import { SealedVoting } from './vote/sealed/voting.js';

/** Long enough for the authorities to replace a leader several times. */
const PATIENCE_MS = 120_000;

export interface CastOptions {
  /** Ends the wait for the outcome. By default that happens after two minutes. */
  signal?: AbortSignal;
}

/** Someone who is signed in to one election. `Client.withLink` returns one. */
export class Voter {
  private isBusy = false;

  constructor(
    private readonly booth: Booth,
    /** Fetches the election as the gateway shows it. `cast` verifies it before it signs anything. */
    readonly election: () => Promise<Election>,
    /** Finds out which of its contests this voter may answer. */
    private readonly mayAnswer = async (shown: Election): Promise<boolean[]> =>
      (await entitlementOf(booth.gateway, shown)).contests,
  ) {}

  /** Fetches the questions that this voter may answer, in the order of the ballot. */
  async questions(): Promise<CurrentContest[]> {
    const election = await this.election();
    return questionsOf(election, await this.mayAnswer(election));
  }

  /**
   * Casts a ballot with one choice for each of the voter's `questions`, sealed if the election is, and returns its verified
   * receipt. If a request fails, it resends the same bytes, which count once.
   *
   * Throws `Problem`. After `outcome_unknown` or `receipt_invalid` the ballot may be recorded. It stays in the wallet, and `cast`
   * throws `ballot_pending` until `resume` has settled it.
   */
  cast(choices: readonly Choice[], { signal = AbortSignal.timeout(PATIENCE_MS) }: CastOptions = {}): Promise<Receipt> {
    return this.alone(async () => {
      const election = await this.election();
      const pending = await this.booth.wallet.pending.load(this.booth.accountId, election.id);
      if (pending) throw ballotPending(pending.hash);
      const contests = await this.mayAnswer(election);
      return this.settle(election, selectionsOf(election, choices, contests), { type: 'confirm' }, signal);
    });
  }

  /** Finishes casting the ballot in the wallet, as `cast` would. Returns null if there is none. */
  resume({ signal = AbortSignal.timeout(PATIENCE_MS) }: CastOptions = {}): Promise<Receipt | null> {
    return this.alone(async () => {
      const election = await this.election();
      const ballot = await this.booth.wallet.pending.load(this.booth.accountId, election.id);
      return ballot && this.settle(election, [], { type: 'resume', ballot }, signal);
    });
  }

  /** Two ballots at once would get the same sequence number, and the wallet holds only one. */
  private async alone<T>(task: () => Promise<T>): Promise<T> {
    if (this.isBusy) throw ballotPending();
    this.isBusy = true;
    try {
      return await task();
    } finally {
      this.isBusy = false;
    }
  }

  /** Runs the state machine from its `first` event to an outcome. */
  private async settle(election: Election, selections: Selection[], first: CastEvent, signal: AbortSignal): Promise<Receipt> {
    const booth = { ...this.booth, hasNoKey: () => !election.my_key };
    const sealedVoting = async (of: Booth) => new SealedVoting(of, inlineThread);
    const run = new CastRun(castSeams(booth, { election, selections }, { sealedVoting }));
    let wake = (): void => undefined;
    const onChange = (): void => wake();
    run.subscribe(onChange);
    signal.addEventListener('abort', onChange);
    try {
      for (run.dispatch(first); ;) {
        const state = run.current();
        const receipt = outcomeOf(state);
        if (receipt) return receipt;
        if (signal.aborted) throw interrupted(state);
        await new Promise<void>((resolve) => (wake = resolve));
      }
    } finally {
      signal.removeEventListener('abort', onChange);
      run.abandon();
    }
  }
}

/** Returns the receipt, or null if the ballot is still under way. Throws if casting has failed. */
function outcomeOf(state: CastState): Receipt | null {
  switch (state.at) {
    case 'recorded': {
      // Only the proof was verified, so the other fields come from it and not from the gateway.
      const { ballotHash, code, electionId, height, index, time } = state.check;
      return {
        ballot_hash: ballotHash,
        code,
        election_id: electionId,
        height,
        index,
        recorded_at: time,
        proof: state.receipt.proof,
      };
    }
    case 'preparing':
      // Nothing was sent, so the caller decides whether to try again.
      if (state.problem) throw state.problem;
      return null;
    case 'unsent':
    case 'refused':
      throw state.problem;
    case 'unproven':
      throw new Problem({
        code: 'receipt_invalid',
        status: 422,
        detail: `the receipt is invalid: ${state.reason}`,
        ballotHash: state.ballot.hash,
      });
    default:
      return null;
  }
}

function interrupted(state: CastState): Problem {
  if (!('ballot' in state)) return new Problem({ code: 'timed_out', status: 0, detail: 'no ballot was sent' });
  return new Problem({
    code: 'outcome_unknown',
    status: 0,
    detail: 'the ballot was sent, but no receipt has arrived',
    ballotHash: state.ballot.hash,
  });
}

const ballotPending = (ballotHash?: string): Problem =>
  new Problem({ code: 'ballot_pending', status: 409, detail: 'the outcome of an earlier ballot is still unknown', ballotHash });
