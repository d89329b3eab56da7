/**
 * All the ballots that one person casts on a page: in an election, in a meeting's votes, and under proxies. Each runs through the
 * state machine of `cast.ts`, and goes on after its vote has closed, until the outcome is known.
 *
 * No confirmed ballot ends without a word. Until it is recorded, the journal holds what the next visit must say if the page ends
 * now. A failure stays there until the voter dismisses it, or casts another ballot in its place.
 */
import { nextSequence } from '../api/elections.js';
import { Problem } from '../api/problem.js';
import type { SignedBallot } from '../ballot/ballot.js';
import { type CastState, type Failure, isFailure } from './cast.js';
import type { Paper } from './casting.js';
import { CastRun, type CastSeams } from './run.js';

/** Whose ballot it is, and in which vote. */
export interface Slot {
  vote: string;
  /** 0 for the voter's own ballot. */
  proxy: number;
  /** The name of the member who is represented. */
  for?: string;
}

export interface FilledBallot extends Paper {
  slot: Slot;
  /** In a meeting: the key in the member's standing. */
  certified?: string;
}

/** A confirmed ballot. Two tabs can each have one in the same slot. */
export interface Casting {
  id: string;
  slot: Slot;
  state: CastState;
}

/** An entry of the journal. It holds no choices. */
export interface Note extends Pick<Casting, 'id' | 'slot'>, Pick<Failure, 'at'> {
  problem: ConstructorParameters<typeof Problem>[0];
}

/** One person's means of voting on this device. */
export interface Station {
  /** A ballot that is resumed is not filled in again. */
  seams(slot: Slot, filled?: FilledBallot): CastSeams;
  /** Returns the signed ballot that an earlier visit has left in the wallet. */
  stored(slot: Slot): Promise<SignedBallot | null>;
  readJournal(): Note[];
  writeJournal(notes: Note[]): void;
}

export const isSameSlot = (one: Slot, other: Slot): boolean => one.vote === other.vote && one.proxy === other.proxy;

/** Is equal for two ballots exactly if one can be sent in place of the other. */
export const contentOf = ({ slot, election, selections, certified }: FilledBallot): string =>
  JSON.stringify([slot.vote, slot.proxy, nextSequence(election), selections, certified]);

/** Whether another ballot may take this one's slot. */
export const isSettled = ({ state }: Casting): boolean => state.at === 'recorded' || isFailure(state);

export class Castings {
  private all: readonly Casting[] = [];
  private readonly runs = new Map<string, CastRun>();
  private readonly prepared = new Map<string, CastRun>();
  private readonly listeners = new Set<() => void>();
  /** Ballots are prepared in turn, because sealing each one takes a thread. */
  private turn: Promise<unknown> = Promise.resolve();
  /** Counts the calls of `abandon`, so that a `resume` from before one does nothing. */
  private visit = 0;

  constructor(private readonly station: Station) {}

  readonly current = (): readonly Casting[] => this.all;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };

  /**
   * Signs a ballot before the voter decides to cast it, so that they can note its code and challenge it instead. `cast` sends this
   * very ballot if the choices are the same. `discard` drops it, unless that has happened.
   */
  prepare(ballot: FilledBallot): { run: CastRun; discard(): void } {
    const content = contentOf(ballot);
    const run = new CastRun(this.station.seams(ballot.slot, ballot));
    this.prepared.set(content, run);
    run.dispatch({ type: 'review' });
    const discard = (): void => {
      if (this.prepared.get(content) !== run) return;
      this.prepared.delete(content);
      run.abandon();
    };
    return { run, discard };
  }

  /** Confirms a ballot, unless an earlier one in its slot is unsettled. */
  cast(ballot: FilledBallot): void {
    const earlier = this.all.filter(({ slot }) => isSameSlot(slot, ballot.slot));
    if (!earlier.every(isSettled)) return;
    for (const { id, state } of earlier) if (isFailure(state)) this.dismiss(id);
    const run = this.takePrepared(contentOf(ballot)) ?? this.runInTurn(ballot);
    this.watch(newId(), ballot.slot, run);
    run.dispatch({ type: 'confirm' });
  }

  /** Takes up what earlier visits have left: the journal, and any ballot that the wallet holds for these slots without a note. */
  async resume(slots: readonly Slot[]): Promise<void> {
    const { station, visit } = this;
    const notes = station.readJournal();
    const wanted = [...notes.map(({ slot }) => slot), ...slots];
    const found = await Promise.all(wanted.map((slot) => station.stored(slot).catch(() => null)));
    if (visit !== this.visit) return;
    const taken = new Set(this.all.map(({ state }) => ('ballot' in state ? state.ballot.hash : '')));
    for (const [at, slot] of wanted.entries()) {
      const ballot = found[at];
      const note = notes[at];
      if (note && this.runs.has(note.id)) continue;
      if (note && (note.at !== 'untraced' || note.problem.ballotHash !== ballot?.hash)) {
        this.put({ id: note.id, slot, state: { at: note.at, problem: new Problem(note.problem) } });
      } else if (ballot && !taken.has(ballot.hash)) {
        taken.add(ballot.hash);
        const run = new CastRun(station.seams(slot));
        this.watch(note?.id ?? newId(), slot, run);
        run.dispatch({ type: 'resume', ballot });
      }
    }
  }

  /** Takes a failure off the page, for good. */
  readonly dismiss = (id: string): void => {
    this.record(id);
    this.publish(this.all.filter((one) => one.id !== id));
  };

  /** Tries every paused ballot at once, and drops the failures that another tab has dealt with. */
  readonly checkAgain = (): void => {
    for (const run of [...this.runs.values(), ...this.prepared.values()]) run.dispatch({ type: 'checkAgain' });
    const notes = this.station.readJournal();
    const kept = this.all.filter((one) => this.runs.has(one.id) || notes.some(({ id }) => id === one.id));
    if (kept.length < this.all.length) this.publish(kept);
  };

  /** Stops everything. The journal and the wallet stay as they are. */
  abandon(): void {
    this.visit += 1;
    for (const run of this.runs.values()) run.abandon();
    this.runs.clear();
    this.turn = Promise.resolve();
    this.publish([]);
  }

  /** A ballot that was challenged is void, and one that could not be prepared deserves another try. */
  private takePrepared(content: string): CastRun | undefined {
    const run = this.prepared.get(content);
    const at = run?.current().at;
    if (at !== 'preparing' && at !== 'prepared') return undefined;
    this.prepared.delete(content);
    return run;
  }

  private runInTurn(ballot: FilledBallot): CastRun {
    const seams = this.station.seams(ballot.slot, ballot);
    const prepare = (): Promise<SignedBallot> => {
      const signed = this.turn.then(seams.prepare);
      this.turn = signed.catch(() => undefined);
      return signed;
    };
    return new CastRun({ ...seams, prepare });
  }

  private watch(id: string, slot: Slot, run: CastRun): void {
    this.runs.set(id, run);
    run.subscribe(() => {
      const casting = { id, slot, state: run.current() };
      this.record(id, noteOf(casting));
      this.put(casting);
    });
  }

  /** Replaces or removes a note. Other tabs write to the journal too, so it is read each time. */
  private record(id: string, note?: Note): void {
    const notes = this.station.readJournal();
    const at = notes.findIndex((one) => one.id === id);
    // Asking again does not make an invalid receipt any better. Only an outcome replaces that warning.
    if (note?.problem.code === 'interrupted' && notes[at]?.problem.code === 'receipt_invalid') return;
    notes.splice(at < 0 ? notes.length : at, 1, ...(note ? [note] : []));
    this.station.writeJournal(notes);
  }

  private put(casting: Casting): void {
    const isKnown = this.all.some(({ id }) => id === casting.id);
    this.publish(isKnown ? this.all.map((one) => (one.id === casting.id ? casting : one)) : [...this.all, casting]);
  }

  private publish(all: readonly Casting[]): void {
    this.all = all;
    for (const listener of this.listeners) listener();
  }
}

const newId = (): string => Math.random().toString(36).slice(2);

/** Returns what the next visit must say of a ballot, if anything. */
function noteOf({ id, slot, state }: Casting): Note | undefined {
  if (state.at === 'recorded') return undefined;
  if (isFailure(state)) return { id, slot, at: state.at, problem: { ...state.problem } };
  const ballotHash = 'ballot' in state ? state.ballot.hash : undefined;
  const code = state.at === 'unproven' ? 'receipt_invalid' : 'interrupted';
  return { id, slot, at: ballotHash ? 'untraced' : 'unsent', problem: { code, status: 0, ballotHash } };
}
