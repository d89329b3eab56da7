/**
 * Encrypts a ballot and proves it valid (docs/SPEC.md, 20.2, 21.4 and 30). The prover matches voting-core: with s = v + c·r, all
 * commitments are multiples of G and K, a = sG and b = sK + c(m − j)G.
 */
import { isAbsent } from '../ballot/absent.js';
import type { BallotContent, Selection } from '../ballot/ballot.js';
import { codeOfHash } from '../ballot/code.js';
import type { Branch, Ciphertext, SealedOption, SealedSelection } from '../ballot/sealed.js';
import { littleEndian, ORDER } from '../ballot/sealed.js';
import { ballotHash, type Opening } from './ballot.js';
import { limitOf, limitWeight, maxValue, type Range, type SealedContest, termsOf, valuesOf } from './contest.js';
import { keyOf, type Sealing } from './election.js';
import { type Element, encodePoint, IDENTITY, modulo, Point, times, toScalar } from './group.js';
import { ballotContext, proofHash } from './params.js';
import { browserRandom } from './random.js';
import { encodeRow } from './ranking.js';
import { boundStatement, limitStatement, optionStatement, rankingStatement, type Statement } from './statements.js';

/** Why nothing was sealed. */
export class SealError extends Error {
  override readonly name = 'SealError';

  constructor(
    readonly code: 'invalid_key' | 'invalid_selection',
    detail: string,
  ) {
    super(detail);
  }
}

/** A sealed ballot whose voter has not yet decided to cast or to challenge it. */
export class PreparedBallot {
  private opening: Opening | null;

  constructor(
    readonly ballot: BallotContent,
    opening: Opening,
  ) {
    this.opening = opening;
  }

  /** Identity of the ballot: it covers election, voter, sequence, ciphertexts and proofs. */
  get hash(): string {
    return ballotHash(this.ballot);
  }

  /** The code that the voter sees before deciding. */
  get code(): string {
    return codeOfHash(this.hash);
  }

  /** Discards the opening, and returns the ballot for `signBallot`. */
  cast(): BallotContent {
    this.opening = null;
    return this.ballot;
  }

  /** Returns the ballot and its opening, which voids it. Returns null after `cast`. */
  challenge(): { ballot: BallotContent; opening: Opening } | null {
    return this.opening && { ballot: this.ballot, opening: this.opening };
  }
}

/**
 * Seals a voter's selections. Throws a {@link SealError} if the key or a selection is invalid. `random` must be fresh and
 * secret: the same bytes give the same ballot.
 */
export function seal(
  election: Sealing,
  voter: string,
  sequence: number,
  selections: readonly Selection[],
  random = browserRandom,
): PreparedBallot {
  return new Sealer(election).seal(voter, sequence, selections, random);
}

/** A random scalar. */
type Draw = () => bigint;

interface Witness {
  value: number;
  randomness: bigint;
}

/** Returns the witness of a weighted sum of ciphertexts. */
function sumOf(witnesses: readonly Witness[], terms: readonly (readonly [place: number, weight: number])[]): Witness {
  const sum = { value: 0, randomness: 0n };
  for (const [place, weight] of terms) {
    const { value = 0, randomness = 0n } = witnesses[place] ?? {};
    sum.value += value * weight;
    sum.randomness = modulo(sum.randomness + randomness * BigInt(weight));
  }
  return sum;
}

/** Seals ballots of one election. Reuse it: precomputing its tables takes longer than sealing a ballot. */
export class Sealer {
  private readonly key: string;
  private readonly element: Element;

  constructor(private readonly election: Sealing) {
    const element = keyOf(election);
    if (!element) throw new SealError('invalid_key', "the election's key is none");
    this.key = election.key;
    this.element = element.precompute(8);
  }

  seal(voter: string, sequence: number, selections: readonly Selection[], random = browserRandom): PreparedBallot {
    const draw = (): bigint => littleEndian(random(64)) % ORDER;
    const { id, electionHash, contests } = this.election;
    if (selections.length !== contests.length)
      throw new SealError('invalid_selection', `${selections.length} selections for ${contests.length} questions`);
    const hash = proofHash(electionHash, voter, sequence);
    const opening: Opening = [];
    const sealed = contests.map((rules, at) => {
      const selection = selections[at];
      if (selection && rules.has_audience && isAbsent(selection)) {
        opening.push([]);
        return selection;
      }
      const values = selection === undefined ? null : valuesOf(rules, selection);
      if (!values) throw new SealError('invalid_selection', `contest ${at} does not accept the selection`);
      const made = rules.form === 'ranking' ? this.sealRow(hash, at, encodeRow(rules, values), draw) : this.sealContest(hash, at, rules, values, draw);
      opening.push(made.opening);
      return { sealed: made.selection };
    });
    const ballot = { election: id, context: ballotContext(electionHash), voter, sequence, selections: sealed };
    return new PreparedBallot(ballot, opening);
  }

  private encrypt(message: Element, randomness: bigint): Ciphertext {
    return { alpha: encodePoint(times(Point.BASE, randomness)), beta: encodePoint(message.add(times(this.element, randomness))) };
  }

  private sealRow(hash: string, contest: number, row: readonly Element[], draw: Draw) {
    const made = row.map((message) => {
      const [r, s] = [draw(), draw()];
      return { r, s, ciphertext: this.encrypt(message, r), a: encodePoint(times(Point.BASE, s)) };
    });
    const c = rankingStatement(hash, contest, this.key, made.map(({ ciphertext }) => ciphertext))(made.map(({ a }) => a));
    const options = made.map(({ r, s, ciphertext, a }) => ({ ciphertext, range: [{ a, b: IDENTITY, challenge: toScalar(c), response: toScalar(s - c * r) }] }));
    const selection: SealedSelection = { options, limit: null };
    return { selection, opening: made.map(({ r }) => ({ value: 0, randomness: toScalar(r) })) };
  }

  private sealContest(hash: string, contest: number, rules: SealedContest, values: readonly number[], draw: Draw) {
    const options: SealedOption[] = [];
    const opening: Opening[0] = [];
    const witnesses: Witness[] = [];
    for (const [place, value] of values.entries()) {
      const randomness = draw();
      const ciphertext = this.encrypt(times(Point.BASE, BigInt(value)), randomness);
      const high = maxValue(rules, place);
      const statement = optionStatement(hash, contest, place, high, this.key, ciphertext);
      options.push({ ciphertext, range: this.prove({ value, randomness }, { low: 0, high }, statement, draw) });
      opening.push({ value, randomness: toScalar(randomness) });
      witnesses.push({ value, randomness });
    }
    const range = limitOf(rules);
    const all = options.map(({ ciphertext }) => ciphertext);
    const weights = values.map((_, place) => [place, limitWeight(rules, place)] as const);
    const limit = range ? this.prove(sumOf(witnesses, weights), range, limitStatement(hash, contest, range, this.key, all), draw) : [];
    for (const [index, bound] of (rules.bounds ?? []).entries()) {
      const statement = boundStatement(hash, contest, index, bound, this.key, all);
      limit.push(...this.prove(sumOf(witnesses, termsOf(bound)), { low: 0, high: bound.most }, statement, draw));
    }
    const selection: SealedSelection = { options, limit: limit.length > 0 ? limit : null };
    return { selection, opening };
  }

  private prove({ value, randomness }: Witness, { low, high }: Range, statement: Statement, draw: Draw): Branch[] {
    const values = Array.from({ length: high - low + 1 }, (_, at) => low + at);
    const s = values.map(draw);
    const others = values.slice(1).map(draw);
    // The challenge of the true value is decided last.
    const challenges = values.map((j, at) => (j === value ? 0n : (others[j < value ? at : at - 1] ?? 0n)));
    const commitments = values.flatMap((j, at) => {
      const scalar = s[at] ?? 0n;
      const shift = times(Point.BASE, modulo((challenges[at] ?? 0n) * BigInt(value - j)));
      return [encodePoint(times(Point.BASE, scalar)), encodePoint(times(this.element, scalar).add(shift))];
    });
    const own = statement(commitments) - others.reduce((sum, other) => sum + other, 0n);
    return values.map((j, at) => {
      const c = modulo(j === value ? own : (challenges[at] ?? 0n));
      const [a, b] = [commitments[2 * at] ?? '', commitments[2 * at + 1] ?? ''];
      return { a, b, challenge: toScalar(c), response: toScalar((s[at] ?? 0n) - c * randomness) };
    });
  }
}
