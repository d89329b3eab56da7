/**
 * A trustee's work after the close, which runs for as long as the page is open.
 *
 *     wait for the turn ─▶ verify ─▶ safeguards ─▶ mix or decrypt ─▶ send ─┐
 *             ▲────────────────────────────────────────────────────────────┘
 *
 * Every round starts from the ledger, so a reload or a lost connection costs at most that round. The gateway's word on whose turn it
 * is only saves downloads: what gets signed follows from the verified bundle alone.
 */
import { problemFrom } from 'voting-sdk/api/problem';
import type { Strike } from 'voting-sdk/audit/determinations';
import type { Decrypted, History } from './device';
import { type Delay, deliver, type Line, PAUSE_MS, pauseAfter, willPass } from './posting';

/** A round downloads and verifies everything, so the pause after one that achieves nothing doubles, up to this. */
const PAUSE_MS_MAX = 60_000;

export type Duty = 'mix' | 'decrypt';

/** What this device has verified about the ballots. */
export interface Review {
  ballots: number;
  /** Their total weight, if this device has added it up. */
  weight?: number;
  tests: number;
  /** Names the set of ballots. */
  ballotsHash: string;
  /** Whether the ledger was restored to a phase before the close. */
  isRestored: boolean;
  /** The strikes from the roll, in order. */
  strikes?: Strike[];
}

export interface Steps {
  /** Signed entries in base64, in the order in which they must be recorded. */
  entries: string[];
  /** Whether any of them helps to decrypt. */
  decrypts: boolean;
}

export type OnProgress = (progress: { done: number; of: number }) => void;

/** Does the cryptography of a round: the keeper for sums, and the mixer for rankings. */
export interface Engine {
  verify(onProgress: OnProgress): Promise<Review>;
  /** The trustee's steps for the ballots that were verified last. */
  steps(onProgress: OnProgress): Promise<Steps>;
  /** Frees the memory of a round, or interrupts it. */
  release(): void;
}

/** Why decrypting might reveal single ballots, as the difference between two results. */
export type Danger = { kind: 'restored' } | { kind: 'otherBallots'; before: Decrypted; ballots: number };

export type Stage = 'verify' | Duty | 'send';

export type Activity =
  | { at: 'waiting' }
  | { at: 'working'; stage: Stage; done: number; of: number }
  | { at: 'delayed'; delay: Delay }
  | { at: 'asking'; danger: Danger; accept: () => void }
  | { at: 'struck'; strikes: Strike[]; ballots: number; accept: () => void }
  | { at: 'withdrawal'; accept: () => void }
  | { at: 'tooFew'; ballots: number };

export interface Assignment {
  engine: Engine;
  line: Line;
  history: History;
  /** The fewest ballots that may be decrypted. */
  least: number;
  /** Asks the gateway what is due from this trustee. */
  turn(): Promise<Duty | null>;
  /** Asks the gateway whether a request to withdraw a candidate is unanswered. */
  isWithdrawalPending(): Promise<boolean>;
  onActivity(activity: Activity): void;
  onReview(review: Review): void;
  /** Called after a round has sent something. */
  onSent(): Promise<void>;
}

export class Shift {
  /** The sets of ballots whose strikes and dangers the trustee has accepted on this page. */
  private readonly accepted = new Set<string>();
  /** Whether the trustee has chosen not to wait for the answer to a withdrawal request. */
  private skipsWithdrawal = false;

  constructor(private readonly job: Assignment) {}

  /** Works until the line is stopped or a check fails, and then rejects. Returns only if there are too few ballots. */
  async run(): Promise<void> {
    const { job } = this;
    let pause = PAUSE_MS;
    for (;;) {
      try {
        const duty = await job.turn();
        const outcome = duty && (await this.round(duty).finally(() => job.engine.release()));
        if (outcome === 'tooFew') return;
        pause = outcome === 'nothing' ? Math.min(2 * pause, PAUSE_MS_MAX) : PAUSE_MS;
        if (outcome === 'sent') {
          await job.onSent();
          continue;
        }
        if (outcome !== 'held') job.onActivity({ at: 'waiting' });
      } catch (error) {
        if (!willPass(problemFrom(error))) throw error;
        job.onActivity({ at: 'delayed', delay: 'unreachable' });
      }
      await job.line.pause(pause);
    }
  }

  private async round(duty: Duty): Promise<'sent' | 'overtaken' | 'nothing' | 'tooFew' | 'held'> {
    const { engine, line, history, least, onActivity, onReview } = this.job;
    if (await this.holdForWithdrawal()) return 'held';
    const review = await engine.verify(this.begin('verify'));
    const { ballots, ballotsHash } = review;
    if (ballots < least) {
      onActivity({ at: 'tooFew', ballots });
      return 'tooFew';
    }
    onReview(review);
    const before = history.list();
    const isKnown = before.some((one) => one.ballotsHash === ballotsHash);
    if (!isKnown) await this.askAboutDangers(review, before);
    const { entries, decrypts } = await engine.steps(this.begin(duty));
    // Verifying and mixing can take minutes, so a request may have come meanwhile.
    if (decrypts && (await this.holdForWithdrawal())) return 'held';
    // Before anything leaves the device: a request that seems to fail may have arrived.
    if (decrypts && !isKnown) history.add({ ballotsHash, ballots, at: new Date().toISOString() });
    for (const [done, entry] of entries.entries()) {
      onActivity({ at: 'working', stage: 'send', done, of: entries.length });
      if (!(await deliver(line, entry, (delay) => onActivity({ at: 'delayed', delay })))) return 'overtaken';
    }
    return entries.length > 0 ? 'sent' : 'nothing';
  }

  /** Tells the trustee of a request that the count would make lapse, and returns whether to wait for its answer. */
  private async holdForWithdrawal(): Promise<boolean> {
    if (this.skipsWithdrawal) return false;
    const isPending = await this.isWithdrawalPending();
    // The trustee may have chosen not to wait while the question was on its way.
    if (!isPending || this.skipsWithdrawal) return false;
    const accept = (): void => {
      this.skipsWithdrawal = true;
      this.begin('verify');
    };
    this.job.onActivity({ at: 'withdrawal', accept });
    return true;
  }

  /** Asks until the gateway answers, because a failure would throw away a mix that has taken minutes. */
  private async isWithdrawalPending(): Promise<boolean> {
    for (;;) {
      try {
        return await this.job.isWithdrawalPending();
      } catch (error) {
        const problem = problemFrom(error);
        if (!willPass(problem)) throw error;
        this.job.onActivity({ at: 'delayed', delay: 'unreachable' });
        await this.job.line.pause(pauseAfter(problem));
      }
    }
  }

  private async askAboutDangers({ ballots, ballotsHash, isRestored, strikes = [] }: Review, [before]: Decrypted[]): Promise<void> {
    if (this.accepted.has(ballotsHash)) return;
    if (strikes.length > 0) await new Promise<void>((accept) => this.job.onActivity({ at: 'struck', strikes, ballots, accept }));
    // What this device knows for certain covers what a restore only makes possible.
    const danger: Danger | null = before ? { kind: 'otherBallots', before, ballots } : isRestored ? { kind: 'restored' } : null;
    if (danger) await new Promise<void>((accept) => this.job.onActivity({ at: 'asking', danger, accept }));
    this.accepted.add(ballotsHash);
  }

  private begin(stage: Stage): OnProgress {
    const report: OnProgress = ({ done, of }) => this.job.onActivity({ at: 'working', stage, done, of });
    report({ done: 0, of: 0 });
    return report;
  }
}
