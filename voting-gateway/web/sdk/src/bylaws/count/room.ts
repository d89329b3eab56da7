/** The room that the limits leave, as seats are given out. */
import { labelOf } from '../cells.js';
import type { Bylaws, Findings, Labelled, Limit, Reason } from '../types.js';
import { balance, connect, type FlowNode, newNode } from './flow.js';

/** One limit for one value of its label, with the seats that it still needs and may still get. */
interface Share {
  limit: number;
  label: string;
  value: string;
  least: number;
  most: number;
}

/** Returns what is left of a limit's number beside the seats that sitting members hold. */
export function besideHeld({ held = {} }: Limit, value: string, seats = 0): number {
  const taken = held[value];
  return Math.max(seats - (typeof taken === 'number' ? taken : 0), 0);
}

export class Room {
  private shares: Share[] = [];

  constructor(
    /** The seats that are left. */
    public seats: number,
    private readonly labels: readonly (Labelled | undefined)[],
  ) {}

  /** Sets the limits, and lowers each minimum in turn until `pool` can meet it together with those before it. */
  limit({ limits = [], candidates = [] }: Bylaws, pool: readonly number[]): Findings['shortfalls'] {
    const all = limits.flatMap((rule, limit) => {
      const { label } = rule;
      const values = rule.value === undefined ? new Set(candidates.flatMap((one) => labelOf(one, label) ?? [])) : [rule.value];
      return [...values].map((value) => ({
        rule,
        share: { limit, label, value, least: 0, most: besideHeld(rule, value, rule.at_most ?? Infinity) },
      }));
    });
    this.shares = all.map(({ share }) => share);
    return all.flatMap(({ rule, share }) => {
      const [wanted, seats] = [besideHeld(rule, share.value, rule.at_least), this.seats];
      if (wanted === 0) return [];
      const isMetWith = (least: number): boolean => {
        [share.least, this.seats] = [least, rule.if_too_few === 'vacant' ? Math.max(seats - (wanted - least), 0) : seats];
        return this.canBeMet(pool);
      };
      let least = Math.min(wanted, pool.filter((option) => this.has(option, share)).length);
      while (least >= 0 && !isMetWith(least)) least -= 1;
      if (least < 0) this.seats = seats;
      const missing = wanted - share.least;
      return missing > 0 ? { limit: share.limit, value: share.value, missing, leaves_vacant: this.seats < seats } : [];
    });
  }

  /** Gives an option a seat. */
  seat(option: number): void {
    const less = (number: number): number => Math.max(number - 1, 0);
    this.seats = less(this.seats);
    this.shares = this.shares.map((share) =>
      this.has(option, share) ? { ...share, least: less(share.least), most: less(share.most) } : share,
    );
  }

  /** Returns why these options cannot all have a seat, if the others in `pool` are all that is left for the minimums. */
  obstacle(options: readonly number[], pool: readonly number[]): Reason | null {
    const after = new Room(this.seats, this.labels);
    after.shares = this.shares;
    for (const option of options) {
      const full = after.shares.find((share) => share.most === 0 && this.has(option, share));
      if (full) return { kind: 'maximum', limit: full.limit, value: full.value };
      after.seat(option);
    }
    if (after.canBeMet(pool.filter((other) => !options.includes(other)))) return null;
    const unmet = after.shares.filter(({ least }) => least > 0);
    const lacking = unmet.find((share) => !options.some((option) => this.has(option, share))) ?? unmet[0];
    return lacking ? { kind: 'minimum', limit: lacking.limit, value: lacking.value } : null;
  }

  private has(option: number, { label, value }: Share): boolean {
    return labelOf(this.labels[option], label) === value;
  }

  /**
   * Whether some of `pool` can meet all minimums within the maximums and the seats. The limits use at most two labels, so each
   * candidate is an edge from a value of the first to a value of the second.
   */
  private canBeMet(pool: readonly number[]): boolean {
    const first = this.shares.find(({ least }) => least > 0)?.label;
    if (first === undefined) return true;
    const second = this.shares.find(({ label }) => label !== first)?.label ?? '';
    const keyOf = (label: string, value: string | undefined): string => JSON.stringify([label, value]);
    const values = new Map<string, Share & { node: FlowNode }>();
    for (const share of this.shares) {
      const known = values.get(keyOf(share.label, share.value)) ?? { ...share, node: newNode() };
      values.set(keyOf(share.label, share.value), {
        ...known,
        least: Math.max(known.least, share.least),
        most: Math.min(known.most, share.most),
      });
    }
    const [source, sink] = [newNode(), newNode()];
    connect(sink, source, 0, this.seats);
    for (const { label, least, most, node } of values.values()) {
      if (least > most) return false;
      if (label === first) connect(source, node, least, most);
      else connect(node, sink, least, most);
    }
    for (const option of pool) {
      const nodeOf = (label: string) => values.get(keyOf(label, labelOf(this.labels[option], label)))?.node;
      connect(nodeOf(first) ?? source, nodeOf(second) ?? sink, 0, 1);
    }
    return balance([source, sink, ...[...values.values()].map(({ node }) => node)]);
  }
}
