/** Format version 2 as voting-core writes it: `mixed.json` byte for byte, and three whole elections. */
import { describe, expect, it } from 'vitest';

import { ballotContent, type Selection } from '../ballot/ballot.js';
import { decode, encode, hex, Malformed, unhex } from '../ballot/codec.js';
import type { Ciphertext } from '../ballot/sealed.js';
import { vectorBytes, vectors } from '../ballot/testing.js';
import { openingCodec } from '../sealing/ballot.js';
import { Ceremony, Dealer, decodeRecord, encodeRecord } from '../sealing/ceremony/index.js';
import type { CeremonyOutcome } from '../sealing/ceremony/state.js';
import { charterContext, charterDigest, decodeCharter, encodeCharter, formatOf } from '../sealing/charter.js';
import { contestOf, valuesOf } from '../sealing/contest.js';
import { encodePoint, toScalar } from '../sealing/group.js';
import { open, seal, verify } from '../sealing/index.js';
import { listHash, type MixSetting, type MixStep, mixStep, type Shares } from '../sealing/mix/messages.js';
import { pairOf, pointOf } from '../sealing/mix/refusal.js';
import { verifyShares } from '../sealing/mix/shares.js';
import { Generators, ShuffleCheck } from '../sealing/mix/shuffle.js';
import { type Attempt, ContestMix } from '../sealing/mix/state.js';
import { decodeRow, encodeRow } from '../sealing/ranking.js';
import { draws, rankedContest } from '../sealing/testing.js';
import { readBundle, writeBundle } from './bundle.js';
import { counted } from './everything.js';
import { compareReport } from './result.js';
import { quiet, replayed } from './testing.js';

const LIMIT = 65_535;
const all = vectors<{ kind: string }[]>('mixed.json');

function ofKind<T>(kind: string): T[] {
  const found = all.filter((vector) => vector.kind === kind);
  if (found.length === 0) throw new Error(`there is no vector of kind ${kind}`);
  return found as T[];
}

/** Decodes a `vec` of selections, which is the end of a ballot. */
const selectionsOf = (digits: string) => decode(ballotContent, unhex('00'.repeat(84) + digits), LIMIT).selections as Selection[];

describe('mixed.json', () => {
  it.each(ofKind<{ name: string; options: number; points: string[]; selection: string | null }>('row'))(
    'has the row of $name',
    ({ options, points, selection }) => {
      const contest = rankedContest(options);
      const [expected = null] = selection === null ? [] : selectionsOf(`01000000${selection}`);
      expect(
        decodeRow(
          contest,
          points.map((point) => pointOf(0, point)),
        ),
      ).toEqual(expected);
      if (expected) expect(encodeRow(contest, valuesOf(contest, expected) ?? []).map(encodePoint)).toEqual(points);
    },
  );

  it.each(ofKind<{ index: number; point: string }>('generator'))('has generator $index', ({ index, point }) => {
    const generators = new Generators();
    expect(encodePoint(index === 2 ** 32 - 1 ? generators.h : generators.at(index))).toBe(point);
  });

  it.each(ofKind<Record<'name' | 'bytes' | 'chain' | 'context' | 'digest', string> & { format: number }>('charter'))(
    'has the charter of $name',
    (vector) => {
      const charter = decodeCharter(unhex(vector.bytes));
      expect(hex(encodeCharter(charter))).toBe(vector.bytes);
      expect({ digest: charterDigest(charter), context: charterContext(charter, vector.chain), format: formatOf(charter) }).toEqual(
        { digest: vector.digest, context: vector.context, format: vector.format },
      );
    },
  );

  it.each([
    ['an empty list of terms', '00000000'],
    ['an unknown term', '0100000004'],
    ['a term twice', '020000000000'],
  ])('has no charter with %s', (_, terms) => {
    const [plain] = ofKind<{ bytes: string }>('charter');
    expect(() => decodeCharter(unhex(`${plain?.bytes}${terms}`))).toThrow(Malformed);
  });

  it.each(
    ofKind<Record<'record' | 'hash' | 'dealings', string> & { outcome: CeremonyOutcome; secret_keys: string[]; shares: string[] }>(
      'ceremony',
    ),
  )('has the short ceremony that the same keys hold here', (vector) => {
    const { setup, events } = decodeRecord(unhex(vector.record));
    const dealers = vector.secret_keys.map((key) => Dealer.ofKey(setup, unhex(key)));
    const ceremony = new Ceremony(setup);
    for (const event of events) {
      const message = event === 'close' ? null : dealers[event.message.trustee - 1]?.nextStep(ceremony);
      if (message) ceremony.apply(message);
    }
    expect(hex(encodeRecord(ceremony.record))).toBe(vector.record);
    expect([ceremony.hash, ceremony.dealings(), ceremony.outcome()]).toEqual([vector.hash, vector.dealings, vector.outcome]);
    expect(
      dealers.map((dealer) => `${ceremony.transcript()}0${dealer.index}00${toScalar(dealer.finish(ceremony).secret)}`),
    ).toEqual(vector.shares);
  });

  it.each(
    ofKind<
      Record<'ballot' | 'charter' | 'election_hash' | 'key' | 'opening' | 'seed' | 'selections' | 'voter', string> & {
        sequence: number;
      }
    >('ballot'),
  )('has the ballot that the same random bytes give here', (vector) => {
    const { id, contests } = decodeCharter(unhex(vector.charter)).definition;
    const election = {
      id,
      electionHash: vector.election_hash,
      key: vector.key,
      contests: contests.flatMap((contest) => contestOf(contest) ?? []),
    };
    const selections = selectionsOf(vector.selections);
    const prepared = seal(election, vector.voter, vector.sequence, selections, draws(vector.seed));
    const opening = prepared.challenge()?.opening ?? [];
    expect([hex(encode(ballotContent, prepared.ballot)), hex(encode(openingCodec, opening))]).toEqual([
      vector.ballot,
      vector.opening,
    ]);
    expect(verify(election, prepared.ballot)).toHaveLength(contests.length);
    expect(open(election, prepared.ballot, opening)).toEqual(selections);
  });

  interface ListVector extends Record<'election_hash' | 'key' | 'list_hash' | 'trustee_key', string> {
    contest: number;
    trustee: number;
    width: number;
    list: Ciphertext[];
    steps: string[];
  }
  const settingOf = ({ election_hash: electionHash, key, contest, list, width }: ListVector): MixSetting => ({
    electionHash,
    key,
    contest,
    rows: list.length / width,
    width,
  });
  /** The mix steps among a trustee's steps. */
  const stepsOf = ({ steps }: ListVector): MixStep[] =>
    steps.filter((step) => step.startsWith('02')).map((step) => decode(mixStep, unhex(step.slice(2)), LIMIT));

  it.each(ofKind<ListVector & Record<'seed' | 'challenge' | 'attempt', string>>('mix'))(
    'has a valid mix by trustee $trustee',
    (vector) => {
      const mix = new ContestMix(settingOf(vector), 2, vector.list);
      for (const step of stepsOf(vector)) mix.apply(vector.trustee, step, 0n);
      const [attempt] = mix.attempts as [Attempt];
      expect([listHash(vector.list), attempt.seed, toScalar(attempt.challenge), attempt.hash]).toEqual([
        vector.list_hash,
        vector.seed,
        vector.challenge,
        vector.attempt,
      ]);
      const check = new ShuffleCheck(mix.setting, new Generators(), attempt);
      const inputs = vector.list.map((one) => pairOf(0, one));
      for (const part of attempt.parts) check.add(part, inputs.splice(0, part.outputs.length));
      expect(() => check.finish()).not.toThrow();
    },
  );

  it.each(ofKind<ListVector>('shares'))('has valid shares by trustee $trustee', (vector) => {
    const [step] = stepsOf(vector) as [Shares];
    const batch = vector.list.map((one) => pairOf(0, one));
    expect(verifyShares(settingOf(vector), { index: vector.trustee, public: vector.trustee_key }, batch, step)).toHaveLength(
      batch.length,
    );
  });
});

describe('the bundles', () => {
  it.each(['mixed', 'short-ceremony', 'shared-key'])('%s gives its certified report', async (name) => {
    const bytes = vectorBytes(`bundles/${name}.bundle`);
    const bundle = readBundle(bytes);
    expect(hex(writeBundle(bundle))).toBe(hex(bytes));
    const replay = await replayed(bundle);
    const { definition, rules } = replay;
    const { report } = bundle.closing;
    if (!definition || !rules || !report) throw new Error('the election is not counted');
    const { tally, mixed } = await counted(replay, definition, quiet);
    expect(() => compareReport(report, replay, rules, tally ?? [])).not.toThrow();
    if (name === 'mixed') expect(mixed).toMatchObject([{ contest: 1, rows: 5, mixers: [3, 1] }]);
  });
});
