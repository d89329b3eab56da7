/**
 * All the ballots that one member casts, in every vote and under every mandate. Each has its own state machine (`vote/cast.ts`),
 * which goes on after its vote has closed, until the outcome is known.
 */
import type { Election, Receipt } from '../api/types.js';
import type { Selection } from '../ballot/ballot.js';
import type { CastState } from '../vote/cast.js';
import { type Casting, createCasting, type Paper } from '../vote/casting.js';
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

/** Whether nothing is under way, so that another ballot may take the slot. */
export const isSettled = ({ at }: CastState): boolean => at === 'recorded' || at === 'refused' || at === 'unprepared';

export class Castings {
  private readonly slots = new Map<string, Casting & { slot: Slot }>();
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

  /** Prepares and sends ballots, except where an earlier one is unsettled. `certified` is the key in the member's standing. */
  cast(vote: Election, ballots: readonly FilledBallot[], certified: string | undefined): void {
    for (const { mandate, selections } of ballots) {
      const slot = { vote: vote.id, proxy: mandate.proxy, for: mandate.for };
      const earlier = this.slots.get(nameOf(slot));
      if (earlier && !isSettled(earlier.run.current())) continue;
      const { run } = this.start(slot, underMandate(vote, mandate), selections, certified);
      const prepare = (done: () => void): void => {
        run.subscribe(() => {
          if (run.current().at === 'preparing') return;
          done();
          run.dispatch({ type: 'confirm' });
        });
        run.dispatch({ type: 'review' });
      };
      this.queue = this.queue.then(() => new Promise(prepare));
    }
  }

  /** Goes on with a ballot that was sent on an earlier visit, if the wallet has one. */
  async resume(slot: Slot): Promise<void> {
    const { accountId, wallet } = this.member.booth;
    const ballot = await wallet.pending.load(ownerOf(accountId, slot.proxy), slot.vote);
    if (!ballot) return;
    const vote = await this.member.election(slot.vote);
    if (!this.slots.has(nameOf(slot))) this.start(slot, vote, [], undefined).run.dispatch({ type: 'resume', ballot });
  }

  /** Asks at once about every ballot whose outcome is unknown. */
  readonly checkAgain = (): void => {
    for (const { run } of this.slots.values()) run.dispatch({ type: 'checkAgain' });
  };

  /** Stops everything. Ballots that were sent stay in the wallet. */
  abandon(): void {
    for (const { run, forget } of this.slots.values()) {
      run.abandon();
      forget();
    }
    this.slots.clear();
    this.queue = Promise.resolve();
    this.publish();
  }

  private start(slot: Slot, vote: Election, selections: Selection[], certified: string | undefined): Casting {
    const casting = createCasting(this.member.boothFor(slot.proxy, certified), {
      election: () => vote,
      selections: () => selections,
      sealedVoting: this.hooks.sealedVoting,
      onReceipt: (receipt) => this.hooks.onReceipt(slot, receipt),
    });
    this.slots.set(nameOf(slot), { ...casting, slot });
    casting.run.subscribe(() => this.publish());
    this.publish();
    return casting;
  }

  private publish(): void {
    this.states = [...this.slots.values()].map(({ slot, run }) => ({ ...slot, state: run.current() }));
    for (const listener of this.listeners) listener();
  }
}
