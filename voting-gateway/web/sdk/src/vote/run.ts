/** Drives the state machine of `cast.ts`: holds its state, and performs its effects. */
import { problemFrom } from '../api/problem.js';
import type { BallotStatus, Receipt } from '../api/types.js';
import type { ReceiptCheck, SignedBallot } from '../ballot/index.js';
import type { Cast } from './gateway.js';
import { isPaused, step, type CastEvent, type CastState, type Effect, type ChallengeOutcome } from './cast.js';

/** After this, the page reports a delay. */
const SLOW_MS = 4_000;
/** After this, the outcome counts as unknown. */
const LATE_MS = 15_000;
/** Status poll interval while the request is pending. */
const POLL_MS = 1_500;
/** Status poll interval while the outcome is unknown. */
const RECHECK_MS = 10_000;
/** Status poll interval while the gateway holds the ballot for longer. */
const PENDING_MS = 3_000;
/** How soon a ballot is prepared again. The jitter spreads a hall's phones over this time. */
const PREPARE_MS_MIN = 1_000;
const PREPARE_MS_MAX = 3_000;
/** The longest that an outcome waits for the wallet. */
const CLEAR_MS = 4_000;

export interface CastSeams {
  /** Builds and signs the ballot. In a sealed election it encrypts the selections first. */
  prepare(): Promise<SignedBallot>;
  /** Opens the ballot that was sealed last, on this device only. */
  open(): Promise<ChallengeOutcome>;
  /** Drops the choices, and the randomness of a sealed ballot. */
  forget(): void;
  save(ballot: SignedBallot): Promise<void>;
  clear(ballot: SignedBallot): Promise<void>;
  send(ballot: SignedBallot): Promise<Cast>;
  status(ballot: SignedBallot): Promise<BallotStatus>;
  receipt(ballot: SignedBallot): Promise<Receipt>;
  verify(receipt: Receipt, ballot: SignedBallot): Promise<ReceiptCheck>;
  storeReceipt(receipt: Receipt): void;
  /** Whether the device is known to have no network. */
  isOffline?(): boolean;
}

export class CastRun {
  private state: CastState = { at: 'idle' };
  /** The state that listeners know. It lags only while the wallet lets go of the ballot. */
  private shown = this.state;
  private readonly listeners = new Set<() => void>();
  private isAbandoned = false;
  private timers: ReturnType<typeof setTimeout>[] = [];

  constructor(private readonly seams: CastSeams) {}

  readonly current = (): CastState => this.shown;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  readonly dispatch = (event: CastEvent): void => {
    if (this.isAbandoned) return;
    const before = this.state;
    const [state, effects] = step(before, event);
    this.state = state;
    if (state !== before) {
      if (state.at !== before.at || isPaused(state) !== isPaused(before)) this.startTimers();
      if (!effects.some((effect) => effect.do === 'clear')) this.publish();
    }
    for (const effect of effects) this.perform(effect);
  };

  /** Stops for good, and ignores the answers that are still to come. A sent ballot stays stored, and resumes at the next visit. */
  abandon(): void {
    this.isAbandoned = true;
    this.stopTimers();
    this.seams.forget();
  }

  private stopTimers(): void {
    for (const timer of this.timers) clearTimeout(timer);
    this.timers = [];
  }

  private readonly publish = (): void => {
    if (this.isAbandoned || this.shown === this.state) return;
    this.shown = this.state;
    for (const listener of this.listeners) listener();
  };

  /** A voter may leave as soon as they see the outcome. A ballot that is still stored would then resume at their next visit. */
  private async clearAndPublish(ballot: SignedBallot): Promise<void> {
    const timer = setTimeout(this.publish, CLEAR_MS);
    await this.seams.clear(ballot).catch(() => undefined);
    clearTimeout(timer);
    this.publish();
  }

  /** Starts the timers of the current state. */
  private startTimers(): void {
    this.stopTimers();
    if (this.state.at === 'preparing' && this.state.paused) {
      const least = Math.max(PREPARE_MS_MIN, (this.state.problem?.retryAfter ?? 0) * 1_000);
      this.after(least + Math.random() * (PREPARE_MS_MAX - PREPARE_MS_MIN), () => this.dispatch({ type: 'checkAgain' }));
    }
    if (this.state.at === 'sending') {
      this.after(SLOW_MS, () => this.dispatch({ type: 'slow' }));
      this.after(LATE_MS, () => this.dispatch({ type: 'late' }));
      this.poll();
    }
    if (this.state.at === 'unknown' && !this.state.checking) {
      const wait = this.state.problem?.retryAfter;
      this.after(wait !== undefined ? wait * 1_000 : this.state.pending ? PENDING_MS : RECHECK_MS, () => this.dispatch({ type: 'checkAgain' }));
    }
  }

  private poll(): void {
    this.after(POLL_MS, () => {
      if (this.state.at !== 'sending') return;
      const { ballot } = this.state;
      // Ignore failed polls while the request is pending.
      void this.seams.status(ballot).then((status) => this.dispatch({ type: 'status', status }), () => undefined);
      this.poll();
    });
  }

  private after(ms: number, task: () => void): void {
    this.timers.push(setTimeout(task, ms));
  }

  private perform(effect: Effect): void {
    const { seams } = this;
    switch (effect.do) {
      case 'prepare':
        return this.dispatchResult(seams.prepare(), (ballot) => ({ type: 'prepared', ballot }), (problem) => ({ type: 'prepareFailed', problem }));
      case 'open':
        return this.dispatchResult(seams.open(), (tested) => ({ type: 'opened', tested }), (problem) => ({ type: 'openFailed', problem }));
      case 'forget':
        return seams.forget();
      case 'save':
        // Cast the ballot even if it cannot be stored.
        return void seams.save(effect.ballot).catch(() => undefined);
      case 'clear':
        return void this.clearAndPublish(effect.ballot);
      case 'send': {
        const offline = seams.isOffline?.();
        return this.dispatchResult(seams.send(effect.ballot), (cast) => ({ type: 'answered', cast }), (problem) => ({ type: 'sendFailed', problem, offline: offline && problem.isUnanswered }));
      }
      case 'askStatus':
        return this.dispatchResult(seams.status(effect.ballot), (status) => ({ type: 'status', status }), (problem) => ({ type: 'statusFailed', problem }));
      case 'fetchReceipt':
        return this.dispatchResult(seams.receipt(effect.ballot), (receipt) => ({ type: 'receiptFetched', receipt }), (problem) => ({ type: 'statusFailed', problem }));
      case 'verify':
        return this.dispatchResult(seams.verify(effect.receipt, effect.ballot), (check) => ({ type: 'verified', check }), (problem) => ({ type: 'statusFailed', problem }));
      case 'storeReceipt':
        return seams.storeReceipt(effect.receipt);
    }
  }

  private dispatchResult<T>(task: Promise<T>, ok: (value: T) => CastEvent, bad: (problem: ReturnType<typeof problemFrom>) => CastEvent): void {
    task.then(
      (value) => this.dispatch(ok(value)),
      (error: unknown) => this.dispatch(bad(problemFrom(error))),
    );
  }
}
