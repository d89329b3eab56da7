/** Who may answer which question, and how many they are (docs/SPEC.md, 22.2). */
import { PLAIN_QUESTION, type Question } from '../ballot/statutes.js';
import { type Check, require } from './fault.js';

export const MAX_WEIGHT = 1_000_000_000n;

export interface Headcount {
  voters: bigint;
  weight: bigint;
}

/** A voter's weight, plus 2³² times the bit mask of their audiences. */
export type Entitlement = bigint;

export const weightOf = (entitlement: Entitlement): bigint => entitlement & 0xffff_ffffn;

export const isIn = (entitlement: Entitlement, audience: number): boolean => (entitlement >> BigInt(32 + audience)) % 2n === 1n;

/** Whose ballots a contest or a further sum has, and in which unit. */
export type Weighing = Pick<Question, 'audience' | 'by_head'>;

/** Returns what some voters weigh in a sum, given their number and their weight on the roll. */
export const weigh = <Weight>(sum: Weighing, voters: bigint, weight: Weight): bigint | Weight => (sum.by_head ? voters : weight);

/** Returns a voter's weight in a contest, which is 0 if they may not answer it. */
export function weightIn(sum: Weighing, entitlement: Entitlement): bigint {
  if (sum.audience !== null && !isIn(entitlement, sum.audience)) return 0n;
  return weigh(sum, 1n, weightOf(entitlement));
}

/** Returns the headcount of those voters who may answer a question. */
export function headcountIn(question: Weighing, entitlements: readonly Entitlement[]): Headcount {
  const weights = entitlements.map((entitlement) => weightIn(question, entitlement)).filter((weight) => weight > 0n);
  return { voters: BigInt(weights.length), weight: weights.reduce((sum, weight) => sum + weight, 0n) };
}

export const headcountOf = (entitlements: readonly Entitlement[]): Headcount => headcountIn(PLAIN_QUESTION, entitlements);

const nobody = (): Headcount => ({ voters: 0n, weight: 0n });

/** Every voter who is still missing weighs at least 1. */
const isWithin = (some: Headcount, all: Headcount): boolean =>
  some.voters <= all.voters && some.weight + all.voters - some.voters <= all.weight;

/** The roll's size, and its weight if the ledger states it. */
export interface Roll {
  voters: bigint;
  weight: bigint | null;
}

/** The declared sizes of the audiences, and the voters who are known because they are certified, marked or struck. */
export class Audiences {
  sizes: Headcount[];
  private readonly known: Headcount[];
  private readonly allKnown = nobody();
  /** The roll's size when the sizes were last declared. */
  private rollThen = 0n;

  constructor(readonly names: readonly string[]) {
    this.sizes = names.map(nobody);
    this.known = names.map(nobody);
  }

  isValid(entitlement: Entitlement): boolean {
    const weight = weightOf(entitlement);
    return weight >= 1n && weight <= MAX_WEIGHT && entitlement >> BigInt(32 + this.names.length) === 0n;
  }

  /** Adds a known voter, or with `sign` −1 takes one away. */
  tally(entitlement: Entitlement, sign: 1n | -1n): void {
    for (const count of [this.allKnown, ...this.known.filter((_, audience) => isIn(entitlement, audience))]) {
      count.voters += sign;
      count.weight += sign * weightOf(entitlement);
    }
  }

  /** Checks that the known voters fit the roll and their audiences. */
  requireRoom({ voters, weight }: Roll, check: Check): void {
    require(weight === null ? this.allKnown.voters <= voters : isWithin(this.allKnown, { voters, weight }), check, 'roll_full');
    require(this.holdsKnown(this.sizes), check, 'audience_full');
  }

  /** Applies the act that counts the audiences. */
  declare(sizes: Headcount[], rollSize: bigint, isOpen: boolean): void {
    const isPossible = ({ voters, weight }: Headcount): boolean => voters <= rollSize && weight <= voters * MAX_WEIGHT;
    const fits = sizes.length > 0 && sizes.length === this.names.length && sizes.every(isPossible) && this.holdsKnown(sizes);
    require(fits, 'life', 'audience_sizes');
    const gained = rollSize > this.rollThen ? rollSize - this.rollThen : 0n;
    const growsWithRoll = ({ voters, weight }: Headcount, audience: number): boolean => {
      const before = this.sizes[audience] ?? nobody();
      return voters >= before.voters && weight >= before.weight && voters - before.voters <= gained;
    };
    require(!isOpen || sizes.every(growsWithRoll), 'life', 'audience_sizes');
    [this.sizes, this.rollThen] = [sizes, rollSize];
  }

  freeze(): void {
    this.sizes = this.known.map((count) => ({ ...count }));
  }

  requireAtLeast(least: number): void {
    const areLargeEnough = this.sizes.every(({ voters }) => voters >= least);
    require(areLargeEnough, 'life', 'audience_too_small');
  }

  private holdsKnown(sizes: readonly Headcount[]): boolean {
    return this.known.every((count, audience) => isWithin(count, sizes[audience] ?? nobody()));
  }
}
