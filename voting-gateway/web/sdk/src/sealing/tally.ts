/** Adding up under encryption: A = Σ wα and B = Σ wβ over the ballots that count, with their voters' weights w (docs/SPEC.md, 20.4). */
import { encode, u64 } from '../ballot/codec.js';
import type { Ciphertext } from '../ballot/sealed.js';
import { numSums, type SealedContest } from './contest.js';
import { type Element, encodePoint, Point, timesPublic } from './group.js';
import { hash } from './transcript.js';

/** The points of a verified ballot's ciphertexts, by contest and option. */
export type Pairs = readonly (readonly (readonly [Element, Element])[])[];

/** The encrypted sums of an election. */
export class Aggregate {
  ballots = 0n;
  weight = 0n;
  /** A and B by contest and option. The further sums (section 30) follow the last contest. */
  sums: [Element, Element][][];
  /** The contest whose ciphertexts go into each of them. */
  private readonly sources: number[];

  constructor(
    /** H_E. */
    readonly electionHash: string,
    contests: readonly SealedContest[],
    /** The contests and further sums that too few have answered, which stay empty (22.2). */
    skipped: ReadonlySet<number> = new Set(),
  ) {
    const own = contests.map((rules, contest) => ({ contest, length: numSums(rules) }));
    const further = contests.flatMap((rules, contest) => (rules.further ?? []).map((hasVotes) => ({ contest, length: hasVotes ? numSums(rules) : 0 })));
    const all = [...own, ...further];
    this.sources = all.map(({ contest }) => contest);
    this.sums = all.map(({ length }, at) => Array.from({ length: skipped.has(at) ? 0 : length }, () => [Point.ZERO, Point.ZERO]));
  }

  /**
   * Adds a verified ballot. The caller ensures that it is the voter's ballot that counts. `weightIn` gives the voter's weight in a
   * contest or a further sum, and 0 for one in which they have no part.
   */
  add(pairs: Pairs, weight: bigint, weightIn = (_contest: number): bigint => weight): void {
    this.sums = this.sums.map((sums, contest) => {
      const factor = weightIn(contest);
      if (factor === 0n) return sums;
      const weigh = (point: Element): Element => (factor === 1n ? point : timesPublic(point, factor));
      return sums.map(([a, b], option) => {
        const pair = pairs[this.sources[contest] ?? contest]?.[option];
        if (!pair) throw new RangeError('a ballot of another form');
        return [a.add(weigh(pair[0])), b.add(weigh(pair[1]))];
      });
    });
    this.ballots += 1n;
    this.weight += weight;
  }

  /** The sums as they are published. */
  ciphertexts(): Ciphertext[][] {
    return this.sums.map((sums) => sums.map(([a, b]) => ({ alpha: encodePoint(a), beta: encodePoint(b) })));
  }

  /** Returns the hash by which a partial decryption names these sums. */
  hash(): string {
    const joined = this.ciphertexts().map((contest) => contest.map(({ alpha, beta }) => alpha + beta).join(''));
    return hash('voting/sealed-aggregate/v1', this.electionHash, encode(u64, this.ballots), encode(u64, this.weight), ...joined);
  }
}
