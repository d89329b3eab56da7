/** Verifying the proofs of a sealed ballot, with the codes of docs/SPEC.md, 20.2, 21.4 and 30, in its order. */
import type { BallotContent } from '../ballot/ballot.js';
import { type Branch, type Ciphertext, littleEndian, type SealedSelection } from '../ballot/sealed.js';
import { sealedSelections } from './ballot.js';
import { numCiphertexts, limitOf, limitWeight, maxValue, type SealedContest, termsOf } from './contest.js';
import { keyOf, type Sealing } from './election.js';
import { decodePoint, type Element, isIdentity, modulo, Point, timesPublic, toBigInt } from './group.js';
import { sumOf, type Term } from './multiply.js';
import { ballotContext, proofHash } from './params.js';
import { browserRandom, type Random } from './random.js';
import { boundStatement, limitStatement, optionStatement, rankingStatement, type Statement } from './statements.js';
import type { Pairs } from './tally.js';

type BallotCode =
  | 'sealed_election'
  | 'sealed_contests'
  | 'sealed_open'
  | 'sealed_options'
  | 'sealed_form'
  | 'sealed_point'
  | 'sealed_identity'
  | 'sealed_range'
  | 'sealed_limit';

/** The first check that a ballot failed. */
export class BallotRefusal extends Error {
  override readonly name = 'BallotRefusal';

  constructor(
    readonly code: BallotCode,
    readonly contest?: number,
    /** Index of the option; undefined for the limit proof or the whole ballot. */
    readonly option?: number,
  ) {
    super(code);
  }
}

type Pair = [Element, Element];

interface DecodedProof {
  refusal: BallotRefusal;
  /** The weighted ciphertexts whose sum the proof covers. */
  about: readonly (readonly [Pair, bigint])[];
  low: number;
  /** A ranking's proofs have no b, and no second equation. */
  branches: { a: Element; b: Element | null; c: bigint; v: bigint }[];
}

interface DecodedContest {
  pairs: Pair[];
  proofs: DecodedProof[];
}

/** A ballot whose form, points and challenges are right. */
interface DecodedBallot {
  pairs: Pair[][];
  proofs: DecodedProof[];
}

/** Verifies all proofs of a ballot, and returns its ciphertexts as points. Throws a {@link BallotRefusal}. */
export function verify(election: Sealing, ballot: BallotContent): Pairs {
  const { pairs, proofs } = decodeBallot(election, ballot);
  checkEach(keyOf(election) ?? Point.ZERO, proofs);
  return pairs;
}

/** A failed batch of at most this size is verified ballot by ballot. */
const MIN_BATCH = 2;

/**
 * Verifies many ballots, with the same verdicts as {@link verify}. It multiplies each equation by 128 random bits and adds them
 * up. If the sum is not zero, it bisects the batch. The bits must be unpredictable, or invalid proofs could be made to cancel
 * out.
 */
export function verifyBatch(election: Sealing, ballots: readonly BallotContent[], random: Random = browserRandom): (Pairs | BallotRefusal)[] {
  const decoded = ballots.map((ballot) => verdictOf(() => decodeBallot(election, ballot)));
  const sound = decoded.flatMap((one) => (one instanceof BallotRefusal ? [] : [one]));
  const key = keyOf(election) ?? Point.ZERO;
  const refused = new Map<DecodedBallot, BallotRefusal>();
  search(key, sound.map((ballot) => ({ ballot, terms: weigh(key, ballot.proofs, random) })), refused);
  return decoded.map((one) => (one instanceof BallotRefusal ? one : (refused.get(one) ?? one.pairs)));
}

function verdictOf<T>(judge: () => T): T | BallotRefusal {
  try {
    return judge();
  } catch (error) {
    if (error instanceof BallotRefusal) return error;
    throw error;
  }
}

interface WeightedBallot {
  ballot: DecodedBallot;
  terms: Term[];
}

/** Finds the invalid ballots of a batch by bisection. */
function search(key: Element, batch: readonly WeightedBallot[], refused: Map<DecodedBallot, BallotRefusal>): void {
  if (batch.length === 0 || sumOf(batch.flatMap(({ terms }) => terms)).is0()) return;
  if (batch.length <= MIN_BATCH) {
    for (const { ballot } of batch) {
      const verdict = verdictOf(() => checkEach(key, ballot.proofs));
      if (verdict instanceof BallotRefusal) refused.set(ballot, verdict);
    }
    return;
  }
  const middle = batch.length >> 1;
  search(key, batch.slice(0, middle), refused);
  search(key, batch.slice(middle), refused);
}

/** Returns the randomly weighted terms of a ballot's equations. They sum to zero if all equations hold. */
function weigh(key: Element, proofs: readonly DecodedProof[], random: Random): Term[] {
  const terms: Term[] = [];
  const onPoints = new Map<Element, bigint>();
  const plus = (point: Element, scalar: bigint): void => void onPoints.set(point, (onPoints.get(point) ?? 0n) + scalar);
  for (const { about, low, branches } of proofs) {
    let [onAlpha, onBeta] = [0n, 0n];
    for (const [at, { a, b, c, v }] of branches.entries()) {
      const [first, second] = [littleEndian(random(16)), b ? littleEndian(random(16)) : 0n];
      // Negate the other terms, not the commitments: their scalars stay at 128 bits, which halves the work.
      terms.push([a, first]);
      if (b) terms.push([b, second]);
      onAlpha -= first * c;
      onBeta -= second * c;
      plus(Point.BASE, second * c * BigInt(low + at) - first * v);
      plus(key, -second * v);
    }
    for (const [[alpha, beta], weight] of about) {
      plus(alpha, onAlpha * weight);
      plus(beta, onBeta * weight);
    }
  }
  return [...terms, ...[...onPoints].map(([point, scalar]): Term => [point, modulo(scalar)])];
}

/** Checks everything except the equations: form, points and challenges. */
function decodeBallot(election: Sealing, ballot: BallotContent): DecodedBallot {
  const { key, contests } = election;
  if (ballot.context !== ballotContext(election.electionHash) || !keyOf(election)) throw new BallotRefusal('sealed_election');
  if (ballot.selections.length !== contests.length) throw new BallotRefusal('sealed_contests');
  const selections = sealedSelections(ballot, contests);
  if (!Array.isArray(selections)) throw new BallotRefusal('sealed_open', selections.open);
  const answers = contests.map((rules, at) => [rules, selections[at]] as const);
  for (const [at, [rules, selection]] of answers.entries()) if (selection) checkForm(at, rules, selection);
  const hash = proofHash(election.electionHash, ballot.voter, ballot.sequence);
  const decoded = answers.map(([rules, selection], at): DecodedContest => {
    if (!selection) return { pairs: [], proofs: [] };
    return rules.form === 'ranking' ? decodeRanking(hash, key, at, selection) : decodeContest(hash, key, at, rules, selection);
  });
  return { pairs: decoded.map(({ pairs }) => pairs), proofs: decoded.flatMap(({ proofs }) => proofs) };
}

function checkForm(contest: number, rules: SealedContest, { options, limit }: SealedSelection): void {
  if (options.length !== numCiphertexts(rules)) throw new BallotRefusal('sealed_options', contest);
  for (const [place, { range }] of options.entries())
    if (range.length !== (rules.form === 'ranking' ? 1 : maxValue(rules, place) + 1)) throw new BallotRefusal('sealed_form', contest, place);
  const range = limitOf(rules);
  const branches = (rules.bounds ?? []).reduce((sum, { most }) => sum + most + 1, range ? range.high - range.low + 1 : 0);
  if (limit?.length !== (branches || undefined)) throw new BallotRefusal('sealed_form', contest);
}

function decodeContest(
  hash: string,
  key: string,
  contest: number,
  rules: SealedContest,
  { options, limit }: SealedSelection,
): DecodedContest {
  const pairs: Pair[] = [];
  const proofs = options.map(({ ciphertext, range }, place): DecodedProof => {
    const pair = decodePair(ciphertext, contest, place);
    pairs.push(pair);
    const statement = optionStatement(hash, contest, place, maxValue(rules, place), key, ciphertext);
    const refusal = new BallotRefusal('sealed_range', contest, place);
    return { refusal, about: [[pair, 1n]], low: 0, branches: decodeProof(range, statement, refusal) };
  });
  if (!limit) return { pairs, proofs };
  const all = options.map(({ ciphertext }) => ciphertext);
  const refusal = new BallotRefusal('sealed_limit', contest);
  // `checkForm` has made sure that there are as many branches as these proofs take.
  const [range, left] = [limitOf(rules), [...limit]];
  if (range) {
    const branches = decodeProof(left.splice(0, range.high - range.low + 1), limitStatement(hash, contest, range, key, all), refusal);
    proofs.push({ refusal, about: pairs.map((pair, place) => [pair, BigInt(limitWeight(rules, place))]), low: range.low, branches });
  }
  for (const [index, bound] of (rules.bounds ?? []).entries()) {
    const branches = decodeProof(left.splice(0, bound.most + 1), boundStatement(hash, contest, index, bound, key, all), refusal);
    proofs.push({ refusal, about: termsOf(bound).map(([cell, sign]) => [pairs[cell] as Pair, BigInt(sign)]), low: 0, branches });
  }
  return { pairs, proofs };
}

function decodeRanking(hash: string, key: string, contest: number, { options }: SealedSelection): DecodedContest {
  const row = options.map(({ ciphertext, range }, place) => {
    const branch = range[0] as Branch;
    return { ciphertext, branch, pair: decodePair(ciphertext, contest, place), a: decoded(branch.a, contest, place) };
  });
  const c = rankingStatement(hash, contest, key, row.map(({ ciphertext }) => ciphertext))(row.map(({ branch }) => branch.a));
  const proofs = row.map(({ branch, pair, a }, place): DecodedProof => {
    const refusal = new BallotRefusal('sealed_range', contest, place);
    if (!isIdentity(branch.b) || toBigInt(branch.challenge) !== c) throw refusal;
    return { refusal, about: [[pair, 1n]], low: 0, branches: [{ a, b: null, c, v: toBigInt(branch.response) }] };
  });
  return { pairs: row.map(({ pair }) => pair), proofs };
}

function decodePair({ alpha, beta }: Ciphertext, contest: number, place: number): Pair {
  return [alpha, beta].map((point) => {
    const element = decoded(point, contest, place);
    if (isIdentity(point)) throw new BallotRefusal('sealed_identity', contest, place);
    return element;
  }) as Pair;
}

function decoded(point: string, contest?: number, option?: number): Element {
  const element = decodePoint(point);
  if (!element) throw new BallotRefusal('sealed_point', contest, option);
  return element;
}

/** Rule 1: the challenges add up to the hash of statement and commitments. */
function decodeProof(proof: readonly Branch[], statement: Statement, refusal: BallotRefusal): DecodedProof['branches'] {
  const branches = proof.map(({ a, b, challenge, response }) => ({
    a: decoded(a, refusal.contest, refusal.option),
    b: decoded(b, refusal.contest, refusal.option),
    c: toBigInt(challenge),
    v: toBigInt(response),
  }));
  const sum = branches.reduce((sum, { c }) => sum + c, 0n);
  if (modulo(sum) !== statement(proof.flatMap(({ a, b }) => [a, b]))) throw refusal;
  return branches;
}

function checkEach(key: Element, proofs: readonly DecodedProof[]): void {
  for (const proof of proofs) checkEquations(key, proof);
}

/** Rule 2: a = vG + cα and b = vK + c(β − jG) for every value j. */
function checkEquations(key: Element, { refusal, about, low, branches }: DecodedProof): void {
  const [alpha, beta] = ([0, 1] as const).map((part) =>
    about.reduce((sum, [pair, weight]) => sum.add(weight === 1n ? pair[part] : timesPublic(pair[part], modulo(weight))), Point.ZERO),
  ) as Pair;
  for (const [at, { a, b, c, v }] of branches.entries()) {
    const shifted = beta.subtract(timesPublic(Point.BASE, BigInt(low + at)));
    if (!timesPublic(Point.BASE, v).add(timesPublic(alpha, c)).equals(a)) throw refusal;
    if (b && !timesPublic(key, v).add(timesPublic(shifted, c)).equals(b)) throw refusal;
  }
}
