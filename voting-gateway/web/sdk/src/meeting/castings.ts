/**
 * All the ballots that one member casts, in every vote and under every mandate. Each has its own state machine (`vote/cast.ts`),
 * which goes on after its vote has closed, until the outcome is known.
 */
import type { Election, Receipt } from '../api/types.js';
import type { Selection } from '../ballot/ballot.js';
import type { CastState } from '../vote/cast.js';
import { type Casting, createCasting, type Paper } from '../vote/casting.js';
import type { CastRun } from '../vote/run.js';
import { type Membership, ownerOf } from './membership.js';
import { type Mandate, underMandate } from './standing.js';

/** Whose ballot it is, and in which vote. */
export interface Slot extends Pick<Mandate, 'proxy' | 'for'> {
  vote: string;
}

export interface SlotState extends Slot {
  state: CastState;
}

export interface FilledBallot {
  mandate: Mandate;
  selections: Selection[];
}

interface Hooks extends Pick<Paper, 'sealedVoting'> {
  /** Reports every receipt, even an invalid one. */
  onReceipt(slot: Slot, receipt: Receipt): void;
}

const nameOf = ({ vote, proxy }: Slot): string => `${vote}/${proxy}`;

const slotOf = ({ id }: Election, { mandate }: FilledBallot): Slot => ({ vote: id, proxy: mandate.proxy, for: mandate.for });

/** Is equal for two ballots exactly if one can be sent in place of the other. */
export const contentOf = ({ id }: Election, { mandate, selections }: FilledBallot, certified: string | undefined): string =>
  JSON.stringify([id, mandate.proxy, mandate.last_sequence, selections, certified]);

/** Whether nothing is under way, so that another ballot may take the slot. */
export const isSettled = ({ at }: CastState): boolean => at === 'recorded' || at === 'refused' || at === 'unprepared';

export class Castings {
  private readonly slots = new Map<string, Casting & { slot: Slot }>();
  private readonly prepared = new Map<string, Casting>();
  private readonly listeners = new Set<() => void>();
  private states: readonly SlotState[] = [];
  /** Ballots are prepared in turn, because sealing each one takes a thread. */
  private queue: Promise<void> = Promise.resolve();

  constructor(
    private readonly member: Membership,
    private readonly hooks: Hooks,
  ) {}

  readonly current = (): readonly SlotState[] => this.states;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };

  /**
   * Seals a ballot before the member decides to cast it, so that they can note its code and challenge it instead. `cast` sends
   * this very ballot if the choices are the same. `discard` drops it, unless that has happened.
   */
  prepare(vote: Election, ballot: FilledBallot, certified: string | undefined): { run: CastRun; discard(): void } {
    const name = contentOf(vote, ballot, certified);
    const casting = this.create(slotOf(vote, ballot), underMandate(vote, ballot.mandate), ballot.selections, certified);
    this.prepared.set(name, casting);
    casting.run.dispatch({ type: 'review' });
    const discard = (): void => {
      if (this.prepared.get(name) !== casting) return;
      this.prepared.delete(name);
      drop(casting);
    };
    return { run: casting.run, discard };
  }

  /** Prepares and sends ballots, except where an earlier one is unsettled. `certified` is the key in the member's standing. */
  cast(vote: Election, ballots: readonly FilledBallot[], certified: string | undefined): void {
    for (const ballot of ballots) {
      const slot = slotOf(vote, ballot);
      const earlier = this.slots.get(nameOf(slot));
      if (earlier && !isSettled(earlier.run.current())) continue;
      const casting =
        this.takePrepared(contentOf(vote, ballot, certified)) ??
        this.create(slot, underMandate(vote, ballot.mandate), ballot.selections, certified);
      this.watch(slot, casting);
      this.queue = this.queue.then(() => sendWhenPrepared(casting.run));
    }
  }

  /** Goes on with a ballot that was sent on an earlier visit, if the wallet has one. */
  async resume(slot: Slot): Promise<void> {
    const { accountId, wallet } = this.member.booth;
    const ballot = await wallet.pending.load(ownerOf(accountId, slot.proxy), slot.vote);
    if (!ballot) return;
    const vote = await this.member.election(slot.vote);
    if (this.slots.has(nameOf(slot))) return;
    const casting = this.create(slot, vote, [], undefined);
    this.watch(slot, casting);
    casting.run.dispatch({ type: 'resume', ballot });
  }

  /** Asks at once about every ballot whose outcome is unknown. */
  readonly checkAgain = (): void => {
    for (const { run } of this.slots.values()) run.dispatch({ type: 'checkAgain' });
  };

  /** Stops everything. Ballots that were sent stay in the wallet. */
  abandon(): void {
    for (const casting of this.slots.values()) drop(casting);
    this.slots.clear();
    this.queue = Promise.resolve();
    this.publish();
  }

  /** A ballot that was challenged is void, and one that could not be prepared deserves another try. */
  private takePrepared(name: string): Casting | undefined {
    const casting = this.prepared.get(name);
    const at = casting?.run.current().at;
    if (at !== 'preparing' && at !== 'prepared') return undefined;
    this.prepared.delete(name);
    return casting;
  }

  private create(slot: Slot, vote: Election, selections: Selection[], certified: string | undefined): Casting {
    return createCasting(this.member.boothFor(slot.proxy, certified), {
      election: () => vote,
      selections: () => selections,
      sealedVoting: this.hooks.sealedVoting,
      onReceipt: (receipt) => this.hooks.onReceipt(slot, receipt),
    });
  }

  private watch(slot: Slot, casting: Casting): void {
    this.slots.set(nameOf(slot), { ...casting, slot });
    casting.run.subscribe(() => this.publish());
    this.publish();
  }

  private publish(): void {
    this.states = [...this.slots.values()].map(({ slot, run }) => ({ ...slot, state: run.current() }));
    for (const listener of this.listeners) listener();
  }
}

function drop({ run, forget }: Casting): void {
  run.abandon();
  forget();
}

/** Resolves when the ballot is on its way, or could not be prepared. */
function sendWhenPrepared(run: CastRun): Promise<void> {
  return new Promise((resolve) => {
    const proceed = (): void => {
      if (run.current().at === 'preparing') return;
      unsubscribe();
      run.dispatch({ type: 'confirm' });
      resolve();
    };
    run.dispatch({ type: 'review' });
    const unsubscribe = run.subscribe(proceed);
    proceed();
  });
}
