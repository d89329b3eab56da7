/** Elections in format version 2, and each way in which authorities that accept anything could forge one. */
import { describe, expect, it } from 'vitest';

import type { BallotContent, Selection } from '../ballot/ballot.js';
import { Malformed } from '../ballot/codec.js';
import type { DefinedContest, Definition } from '../ballot/definition.js';
import type { Ciphertext } from '../ballot/sealed.js';
import type { CeremonyRecord } from '../sealing/ceremony/messages.js';
import { NO_TERMS, SHORT_CEREMONY, type Terms } from '../sealing/charter.js';
import { encodePoint, Point, toScalar } from '../sealing/group.js';
import { NO_LINKS, type Part } from '../sealing/mix/messages.js';
import { Sealer } from '../sealing/seal.js';
import { readBundle, writeBundle } from './bundle.js';
import type { ElectionKeys } from './election.js';
import { type Progress, verifyEverything } from './everything.js';
import { countedWorld, definitionOf, PLAIN, World } from './testing.js';

const CHAIR: DefinedContest = {
  ...PLAIN,
  title: 'Chair',
  method: 'instant-runoff',
  max: 3,
  options: [{ name: 'A' }, { name: 'B' }, { name: 'C' }],
};
const G = encodePoint(Point.BASE);

const choice = (mark: number, ...ranks: number[]): Selection[] => [
  { marks: [mark] },
  ranks.length === 0 ? 'blank' : { ranking: ranks.map((option) => [option]) },
];
const worldOf = (terms: Terms, change: Partial<Definition> = {}): World =>
  Object.assign(new World(definitionOf({ contests: [PLAIN, CHAIR], ...change })), { terms });

let key: Promise<CeremonyRecord> | undefined;

/** One ceremony serves most of these elections, which also makes them quick. */
async function sharedKey(): Promise<Terms & { sharedKey: CeremonyRecord }> {
  key ??= worldOf(SHORT_CEREMONY, { id: '7b'.repeat(16) })
    .open()
    .then(({ replay }) => replay.ceremony?.record as CeremonyRecord);
  return { ...NO_TERMS, sharedKey: await key };
}

const opened = async (): Promise<World> => worldOf(await sharedKey()).open();

async function closed(ballots = 3): Promise<World> {
  const world = await opened();
  await world.append(
    ...[choice(0, 2, 0), choice(1, 2), choice(0)].slice(0, ballots).map((one, at) => world.castEntry(at + 1, one)),
  );
  await world.close();
  return world;
}

async function mixed(world: World): Promise<World> {
  for (const trustee of [3, 1]) await world.send(trustee, world.shuffleBy(trustee));
  return world;
}

async function decrypted(world: World): Promise<World> {
  for (const trustee of [1, 3]) await world.send(trustee, world.sharesBy(trustee));
  await world.decryptBy(1, 3);
  return world;
}

describe('a ballot with a summed and a mixed question', () => {
  it('is verified from the ceremony to the result, with a replaced ballot, a test and an invalid ranking', async () => {
    const world = await worldOf(SHORT_CEREMONY).open();
    const { sealing } = world.replay.seal as ElectionKeys;
    // This voter's device takes the question to allow a shared rank.
    const lax = new Sealer({ ...sealing, contests: sealing.contests.map((contest) => ({ ...contest, equal_ranks: true })) });
    const invalid = lax.seal(world.prepared(3, choice(0)).ballot.voter, 1, [{ marks: [1] }, { ranking: [[0, 1]] }]);
    await world.append(
      world.castEntry(2, choice(1, 0)),
      world.challengeEntry(1, choice(0, 1, 2)),
      world.ballotEntry(3, invalid.cast()),
    );
    await world.append(world.castEntry(1, choice(0)), world.castEntry(2, choice(0, 2, 1)));
    await world.close();
    expect(await world.ledgerSummary()).toMatchObject({ mixes: [{ contest: 1, rows: 3, mixers: [] }], totals: null });
    await (await decrypted(await mixed(world))).tally();

    const steps: Progress[] = [];
    const { ledger } = (await verifyEverything(world.request(), world.gateway(), async (step) => void steps.push(step))).verified;
    expect(ledger).toMatchObject({
      secrecy: 'guarded',
      sharedKey: false,
      tests: 1,
      mixes: [{ contest: 1, rows: 3, mixers: [3, 1] }],
    });
    expect(ledger?.totals).toEqual([
      { options: [2, 1], blank: 0 },
      { options: [0, 0, 1], blank: 1, invalid: 1 },
    ]);
    expect([...world.replay.challenged.values()]).toEqual([choice(0, 1, 2)]);
    expect(steps.filter(({ check }) => check === 'mixes').map(({ done, of }) => `${done}/${of}`)).toEqual(['3/6', '6/6']);
  });

  it('is not reported with an invalid ranking that it does not have', async () => {
    const world = await decrypted(await mixed(await closed()));
    await world.tally(({ contests }) => Object.assign(contests[1]?.counts ?? expect.unreachable(), { overvotes: 1n }));
    await expect(world.ledgerSummary()).rejects.toThrow('result: other_counts');
  });

  it('cannot be copied, from this election or from another with the same key', async () => {
    const [world, other] = [await opened(), await worldOf(await sharedKey(), { title: 'Barn' }).open()];
    const ballot = world.prepared(1, choice(0, 1)).cast();
    const withRankingOf = (victim: BallotContent, voter: number) => {
      const own = world.prepared(voter, choice(0)).cast();
      return world.ballotEntry(voter, { ...own, selections: [...own.selections.slice(0, 1), ...victim.selections.slice(1)] });
    };
    await world.append(world.ballotEntry(1, ballot));
    const elsewhere = new Sealer((other.replay.seal as ElectionKeys).sealing).seal(
      world.prepared(2, choice(0)).ballot.voter,
      2,
      choice(0, 1),
    );
    await world.append(withRankingOf(elsewhere.cast(), 2));
    await expect(world.ledgerSummary()).rejects.toThrow('seals: sealed_range');
    await expect(world.append(withRankingOf(ballot, 3))).rejects.toThrow('ballots: ciphertext_seen');
  });
});

describe('a forged mix', () => {
  it.each<[string, (outputs: Ciphertext[]) => unknown]>([
    ['drops a row for one of its own', (outputs) => outputs.fill({ alpha: G, beta: G }, 2)],
    ['doubles a row', (outputs) => outputs.copyWithin(0, 1, 2)],
    ['changes a row', (outputs) => Object.assign(outputs[1] ?? {}, { beta: G })],
  ])('that %s is caught', async (_, outputs) => {
    const world = await closed();
    await world.send(1, world.shuffleBy(1));
    await world.send(2, world.shuffleBy(2, { outputs }));
    await expect(world.ledgerSummary()).rejects.toMatchObject({ check: 'mixes', code: 'mix_proof', details: { trustee: 2 } });
  });

  it('with an invalid point is caught, even if it was abandoned', async () => {
    const world = await closed();
    await world.send(1, [{ ...world.shuffleBy(1)[0], t2: 'ff'.repeat(32) }]);
    await expect(world.ledgerSummary()).rejects.toThrow('mixes: mix_point');
  });

  it('with a wrong share is caught', async () => {
    const world = await mixed(await closed());
    await world.send(
      2,
      world.sharesBy(2, (shares) => shares.fill(G, 1, 2)),
    );
    await expect(world.ledgerSummary()).rejects.toMatchObject({
      check: 'decryption',
      code: 'mix_share_proof',
      details: { trustee: 2 },
    });
  });
});

describe('the steps of a mix', () => {
  it('belong to one attempt on the current list', async () => {
    const world = await closed();
    const [begin, part] = world.shuffleBy(1) as [ReturnType<World['shuffleBy']>[0], Part];
    await expect(world.send(1, [part])).rejects.toThrow('mix_stale');
    await expect(world.send(1, [{ ...begin, contest: 0 }])).rejects.toThrow('mix_contest');
    await expect(world.send(1, [{ ...begin, list: NO_LINKS.shuffled }])).rejects.toThrow('mix_stale');
    await expect(world.send(1, [{ ...begin, s4: [] }])).rejects.toThrow('mix_form');
    await world.send(1, [begin]);
    await expect(world.send(1, [begin])).rejects.toThrow('duplicate_ballot');
    await expect(world.send(2, [part])).rejects.toThrow('mix_stale');
    await expect(world.send(1, [{ ...part, number: 1 }])).rejects.toThrow('mix_order');
    await expect(world.send(1, [{ ...part, outputs: part.outputs.slice(1) }])).rejects.toThrow('mix_form');
    await expect(world.send(1, [{ ...part, chain: part.chain.slice(1) }])).rejects.toThrow('mix_form');
    for (const change of [{ commitments: [G, G, G] }, { chain: [G, G, G] }, { responses: part.responses.map(() => toScalar(1n)) }])
      await expect(world.send(1, [{ ...part, ...change }])).rejects.toThrow('mix_link');
    await world.send(1, [part]);
    await expect(world.send(2, [begin])).rejects.toThrow('mix_stale');
    await expect(world.send(1, world.shuffleBy(1))).rejects.toThrow('mix_twice');
    await world.send(2, world.shuffleBy(2));
    await expect(world.send(3, world.shuffleBy(3))).rejects.toThrow('mix_complete');
    expect((await world.ledgerSummary())?.mixes).toEqual([{ contest: 1, rows: 3, mixers: [1, 2] }]);
  });

  it('go on without a trustee who stalls', async () => {
    const world = await closed();
    const [begin] = world.shuffleBy(1);
    await world.send(
      1,
      [1n, 2n, 3n].map((s1) => ({ ...begin, s1: toScalar(s1) })),
    );
    await expect(world.send(1, [begin])).rejects.toThrow('mix_attempts');
    const steps = world.shuffleBy(2);
    world.clock += 5_498n;
    await expect(world.send(2, steps)).rejects.toThrow('mix_busy');
    world.clock += 1n;
    await world.send(2, steps);
    await world.send(1, world.shuffleBy(1));
    expect((await world.ledgerSummary())?.mixes[0]?.mixers).toEqual([2, 1]);
  });

  it('are at most four in a block', async () => {
    const world = await closed();
    const [begin, ...parts] = world.shuffleBy(1);
    const steps = [{ ...begin, s1: toScalar(1n) }, { ...begin, s1: toScalar(2n) }, begin, ...parts, { ...begin, s1: toScalar(3n) }];
    await expect(world.append(...steps.map((mix) => world.trusteeEntry(1, { mix })))).rejects.toThrow('mix_block_full');
  });

  it('need enough ballots, and a trustee who took part in the ceremony', async () => {
    const few = await closed(2);
    await expect(few.send(1, few.shuffleBy(1))).rejects.toThrow('too_few_ballots');
    const world = await worldOf(SHORT_CEREMONY).open([2]);
    await world.append(...[1, 2, 3].map((voter) => world.castEntry(voter, choice(0))));
    await world.close();
    await expect(world.send(2, world.shuffleBy(2))).rejects.toThrow('sealed_decryption_trustee');
  });

  it('decrypt only the last list, and before the sums', async () => {
    const world = await closed();
    const early = world.sharesBy(1);
    await expect(world.send(1, early)).rejects.toThrow('mix_unfinished');
    await mixed(world);
    await expect(world.send(1, early)).rejects.toThrow('mix_stale');
    await expect(world.decryptBy(1)).rejects.toThrow('mix_unfinished');
    const steps = world.sharesBy(2);
    await expect(
      world.send(
        2,
        steps.map((step) => ({ ...step, batch: 1 })),
      ),
    ).rejects.toThrow('mix_order');
    await expect(
      world.send(
        2,
        steps.map((step) => ({ ...step, shares: step.shares.slice(1) })),
      ),
    ).rejects.toThrow('mix_form');
    await decrypted(world);
    await expect(world.send(2, steps)).rejects.toThrow('already_decrypted');
    expect(await world.ledgerSummary()).toMatchObject({ sharedKey: true, parts: 2 });
  });
});

describe('a charter', () => {
  it('is defined by the act of its version', async () => {
    const world = worldOf(NO_TERMS);
    await expect(world.act({ do: 'define', definition: world.definition })).rejects.toThrow('invalid_definition');
    await expect(world.act({ do: 'define with terms', charter: { definition: definitionOf(), terms: NO_TERMS } })).rejects.toThrow(
      'invalid_definition',
    );
  });

  it('has only terms that fit it', async () => {
    const terms = await sharedKey();
    const { setup, events } = terms.sharedKey;
    const sealing = definitionOf().sealing as NonNullable<Definition['sealing']>;
    const wrong = [
      worldOf({ ...terms, shortCeremony: true }),
      worldOf(SHORT_CEREMONY, { secrecy: 'open', sealing: undefined }),
      worldOf(terms, { sealing: { ...sealing, threshold: 1 } }),
      worldOf(terms, { sealing: { ...sealing, trustees: [...sealing.trustees].reverse() } }),
      worldOf({ ...terms, sharedKey: { setup, events: events.slice(0, -1) } }),
      worldOf({ ...terms, sharedKey: { setup, events: [...events].reverse() } }),
    ];
    for (const world of wrong) await expect(world.define()).rejects.toThrow('invalid_definition');
  });

  it('gives its version to the bundle', async () => {
    const worlds = [await countedWorld(), await opened()];
    for (const [at, world] of worlds.entries()) {
      const bytes = writeBundle(world.bundle());
      expect(new TextDecoder().decode(bytes.subarray(0, 16))).toBe(`voting/bundle/v${at + 1}`);
      bytes.set(new TextEncoder().encode(String(2 - at)), 15);
      expect(() => readBundle(bytes)).toThrow(Malformed);
    }
  });

  it('with a mixed question takes no weights, and at most 100,000 voters', async () => {
    const world = worldOf(await sharedKey());
    await world.define();
    await world.act({ do: 'roll', size: 100_001n });
    await expect(world.act({ do: 'advance', to: 'ready' })).rejects.toThrow('mix_roll');
    await world.act({ do: 'weigh roll', roll: { size: 4n, weight: 5n } });
    await expect(world.act({ do: 'advance', to: 'ready' })).rejects.toThrow('mix_weight');
    await expect(world.append(world.certification([1], 2n))).rejects.toThrow('mix_weight');
    const extended = async (voters: bigint, weight: bigint) =>
      (await opened()).act({ do: 'extend roll', by: { voters, weight, reason: 'New members' } });
    await extended(99_996n, 99_996n);
    await expect(extended(99_997n, 99_997n)).rejects.toThrow('mix_roll');
    await expect(extended(1n, 2n)).rejects.toThrow('mix_weight');
  });
});
