/** Sealed rankings: their encoding as points, the proof that comes with them, and their openings. */
import { describe, expect, it } from 'vitest';

import type { BallotContent, Selection } from '../ballot/ballot.js';
import { hex, unhex } from '../ballot/codec.js';
import type { Branch, SealedOption } from '../ballot/sealed.js';
import { numbers } from '../ballot/testing.js';
import { numCiphertexts, type SealedContest, valuesOf } from './contest.js';
import { decodePoint, type Element, encodePoint, Point, toScalar } from './group.js';
import { open, type Sealing, verify, verifyBatch } from './index.js';
import { decodeRow, encodeRow } from './ranking.js';
import { Sealer } from './seal.js';
import { draws, rankedContest } from './testing.js';

function randomRanking(options: number, random: () => number): Selection {
  const left = Array.from({ length: options }, (_, option) => option);
  const ranking: number[][] = [];
  for (let count = Math.floor(random() * (options + 1)); count > 0; count -= 1) {
    const option = left.splice(Math.floor(random() * left.length), 1);
    if (ranking.length > 0 && random() < 0.2) ranking.at(-1)?.push(...option);
    else ranking.push(option);
  }
  return ranking.length === 0 ? 'blank' : { ranking: ranking.map((rank) => rank.sort((one, other) => one - other)) };
}

describe('a row', () => {
  it('gives back any ranking, at every width', () => {
    const random = numbers(1);
    for (let options = 1; options <= 100; options += 1) {
      const [contest, selection] = [rankedContest(options), randomRanking(options, random)];
      const row = encodeRow(contest, valuesOf(contest, selection) ?? []);
      expect(row).toHaveLength(Math.ceil(options / 30));
      expect(decodeRow(contest, row)).toEqual(selection);
    }
  });

  it('of any bytes is invalid, or else the only row of its ranking', () => {
    const random = numbers(2);
    const contest = rankedContest(4);
    const verdicts = Array.from({ length: 300 }, () => {
      const ranks = Array.from({ length: 4 }, () => Math.floor(random() * 4));
      const selection = decodeRow(contest, encodeRow(contest, ranks));
      if (selection) expect(valuesOf(contest, selection)).toEqual(ranks);
      return selection !== null;
    });
    expect(new Set(verdicts).size).toBe(2);
    for (let x = 1n; x <= 20n; x += 1n) expect(decodeRow(contest, [Point.BASE.multiply(x)])).toBeNull();
  });

  it.each<[string, number[], Partial<SealedContest>]>([
    ['padding', [1, 2, 3, 1], {}],
    ['a skipped rank', [1, 3, 0], {}],
    ['the highest byte', [255, 0, 0], {}],
    ['a shared rank', [1, 1, 0], { equal_ranks: false }],
    ['a withdrawn option', [1, 2, 0], { withdrawn: [1] }],
    ['too many options', [1, 2, 3], { max: 2 }],
    ['too few options', [1, 0, 0], { min: 2 }],
    ['no option where blank is not allowed', [0, 0, 0], { allow_blank: false }],
  ])('with %s is invalid', (_, bytes, rules) => {
    const contest = rankedContest(3, rules);
    expect(decodeRow(contest, encodeRow(contest, bytes))).toBeNull();
  });

  it('with a later point for the same bytes is invalid', () => {
    const contest = rankedContest(3);
    const bytes = unhex(encodePoint(encodeRow(contest, [1, 2, 0])[0] as Element));
    let later: Element | null = null;
    for (let first = (bytes[0] ?? 0) + 2; !later; first += 2) later = decodePoint(hex(Uint8Array.of(first, ...bytes.subarray(1))));
    expect(decodeRow(contest, [later])).toBeNull();
  });
});

describe('a sealed ranking', () => {
  const contest = rankedContest(31);
  const election: Sealing = {
    id: '7a'.repeat(16),
    electionHash: 'e1'.repeat(64),
    key: encodePoint(Point.BASE.multiply(7n)),
    contests: [contest],
  };
  const CHOICE: Selection[] = [{ ranking: [[30], [0, 4]] }];
  const sealer = new Sealer(election);
  const prepared = sealer.seal('77'.repeat(32), 1, CHOICE, draws('ranking'));
  const { ballot, opening = [] } = { ballot: prepared.ballot, ...prepared.challenge() };

  function changed(change: (options: SealedOption[]) => unknown): BallotContent {
    const copy = structuredClone(ballot);
    change((copy.selections[0] as { sealed: { options: SealedOption[] } }).sealed.options);
    return copy;
  }
  const withBranch = (change: Partial<Branch>) => changed((options) => Object.assign(options[1]?.range[0] ?? {}, change));
  const withCiphertext = (change: object) => changed((options) => Object.assign(options[1]?.ciphertext ?? {}, change));
  const G = encodePoint(Point.BASE);

  it('is verified and opened', () => {
    expect(verify(election, ballot)[0]).toHaveLength(numCiphertexts(contest));
    expect(open(election, ballot, opening)).toEqual(CHOICE);
  });

  it('is not made for a choice that the question refuses', () => {
    const choices: Selection[] = [
      { ranking: [[0], [0]] },
      { ranking: [[31]] },
      { ranking: [[], [1]] },
      { ranking: [] },
      { marks: [0] },
    ];
    for (const choice of choices) expect(() => sealer.seal(ballot.voter, 1, [choice])).toThrow('does not accept');
  });

  it.each<[string, () => BallotContent, string]>([
    ['another voter has copied it', () => ({ ...ballot, voter: '78'.repeat(32) }), 'sealed_range'],
    ['its sequence is changed', () => ({ ...ballot, sequence: 2 }), 'sealed_range'],
    ['its ciphertexts are swapped', () => changed((options) => options.reverse()), 'sealed_range'],
    ['a ciphertext is missing', () => changed((options) => options.pop()), 'sealed_options'],
    ['a proof is missing', () => changed((options) => options[0]?.range.pop()), 'sealed_form'],
    ['β is changed', () => withCiphertext({ beta: G }), 'sealed_range'],
    ['α is neutral', () => withCiphertext({ alpha: '00'.repeat(32) }), 'sealed_identity'],
    ['a is no point', () => withBranch({ a: 'ff'.repeat(32) }), 'sealed_point'],
    ['b is not neutral', () => withBranch({ b: G }), 'sealed_range'],
    ['a challenge is changed', () => withBranch({ challenge: toScalar(1n) }), 'sealed_range'],
    ['a response is changed', () => withBranch({ response: toScalar(1n) }), 'sealed_range'],
  ])('is refused if %s', (_, forged, code) => {
    expect(() => verify(election, forged())).toThrow(code);
    const pair = [{}, {}];
    const accepted = [[pair, pair]];
    expect(verifyBatch(election, [ballot, forged(), ballot])).toMatchObject([accepted, { code }, accepted]);
  });

  it('is not opened by other randomness, with a value, or to an invalid row', () => {
    const openedBy = (change: object) => () => open(election, ballot, [opening.flat().map((one) => ({ ...one, ...change }))]);
    expect(openedBy({ randomness: toScalar(1n) })).toThrow('sealed_opening');
    expect(openedBy({ value: 1 })).toThrow('sealed_opening');
    expect(() => open(election, withCiphertext({ beta: G }), opening)).toThrow('sealed_selection');
  });
});
