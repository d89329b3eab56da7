// @vitest-environment happy-dom
/** Voting in a sealed election, run without a worker. */
import 'fake-indexeddb/auto';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Problem } from '../../api/problem.js';
import type { Election } from '../../api/types.js';
import { definitionOf, PLAIN } from '../../audit/testing.js';
import { absent } from '../../ballot/absent.js';
import { makeBallot, parseSignedBallot, type Selection } from '../../ballot/ballot.js';
import { fromBase64, toBase64 } from '../../ballot/base64.js';
import { encode, hex } from '../../ballot/codec.js';
import { contextOf } from '../../ballot/definition.js';
import { electionProof, stateRoot, type Summary } from '../../ballot/election.js';
import { chainId, genesisDigest } from '../../ballot/genesis.js';
import { pending } from '../../ballot/pending.js';
import { encodedGenesis, network, receiptOf } from '../../ballot/testing.js';
import { type ShownQuestion, statutesOf } from '../../ballot/statutes.js';
import { publicKey } from '../../ballot/strict.js';
import { charterContext, encodeCharter, NO_TERMS, SHORT_CEREMONY, type Terms } from '../../sealing/charter.js';
import { ballotContext, electionHash, verify as verifyBallot } from '../../sealing/index.js';
import type { BallotError } from '../../ballot/ballot.js';
import type { Booth } from '../booth.js';
import { browserWallet } from '../wallet.js';
import { signOpen } from '../open.js';
import { requireCertified } from '../requireCertified.js';
import { verifySealing } from './certified.js';
import { checkSeal } from './check.js';
import { inlineThread } from './inline.js';
import type { SealingThread } from './sealer.js';
import { parseSealTest, pathOfTest, type SealTest } from './sealTest.js';
import { createTaskHandler } from './task.js';
import { SealedVoting } from './voting.js';

const gateway = {
  proof: '',
  keys: [] as string[],
  charters: [] as string[],
  electionProof: async () => gateway.proof,
  charter: async () => gateway.charters.pop() ?? Promise.reject(new Problem({ code: 'not_found', status: 404 })),
  certifyKey: async (_: string, key: string) => void gateway.keys.push(key),
};

/** Replaces the selections before they are sealed. */
function cheatingThread(): SealingThread {
  const { ask, end } = inlineThread();
  return { ask: (task) => ask(task.do === 'seal' ? { ...task, selections: [{ marks: [0] }] } : task), end };
}

const four = network(4, 3);
const relied = encodedGenesis(four);
const trusted = async () => relied;
const booth = { accountId: 'account', gateway, wallet: browserWallet, trusted, isKnownNetwork: () => true } as unknown as Booth;
/** Any point of the group will do as the key: nobody decrypts here. */
const KEY = 'e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76';
const CHOICE: Selection[] = [{ marks: [1] }];
let election: Election;

const onSecondDevice = (test: SealTest | null, shown = election) => checkSeal(parseSealTest(pathOfTest(test!)), shown, booth);

async function proofOf(context: string, id = election.id): Promise<string> {
  const summary: Summary = { id, context, phase: 'open', acts: 4, rollSize: 3n, certified: 0n, ballots: 0n, voted: 0n, log: '0f'.repeat(32) };
  const root = await stateRoot(summary, []);
  const { headers, certificate } = await receiptOf(four, [0, 1, 2], { change: (header) => ({ ...header, stateRoot: root }) });
  return toBase64(encode(electionProof, { summary, path: [], headers, certificate }));
}

beforeAll(async () => {
  const trustee = (number: number) => ({ number, name: `Trustee ${number}`, key: hex(publicKey(new Uint8Array(32).fill(number))), fingerprint: '', active: true, decrypted: false });
  const defined = {
    ...definitionOf({ revote: 'first-counts' }),
    contests: [{ ...PLAIN, options: [{ name: 'Yes' }, { name: 'No' }, { name: 'Later' }] }],
    chain: await chainId(await genesisDigest(four), 0),
    sealing: {
      threshold: 2,
      min_ballots: 3,
      trustees: [1, 2, 3].map(trustee),
      ceremony: 'done',
      waits_for: [],
      key: KEY,
      ceremony_hash: 'ce'.repeat(64),
      roll_root: '44'.repeat(32),
      authorities: '55'.repeat(32),
      challenged: 0,
      decrypted: false,
    },
  };
  election = defined as unknown as Election;
  const context = (await contextOf(election, election.chain)) ?? '';
  const { ceremony_hash: ceremony, roll_root, authorities } = defined.sealing;
  const hash = electionHash({ parameters: { trustees: 3, threshold: 2 }, context, key: KEY, ceremony, roll_root, authorities });
  election = { ...election, context, ballot_context: ballotContext(hash) };
});
beforeEach(async () => {
  Object.assign(gateway, { proof: await proofOf(election.ballot_context), keys: [], charters: [] });
});

describe('what ballots are sealed to', () => {
  const judged = async (shown: Election, proof = gateway.proof) => verifySealing(shown, proof, trusted, () => true);
  const refused = (shown: Election, proof?: string) => judged(shown, proof).then(() => 'believed', (error: Problem) => error.code);
  const sealing = () => election.sealing!;

  it('is computed from what is shown, and certified', async () => {
    expect(await judged(election)).toMatchObject({ context: election.ballot_context, signers: 3, all: 4, sealing: { key: KEY, id: election.id } });
  });

  it.each<[string, () => Election]>([
    ['another key', () => ({ ...election, sealing: { ...sealing(), key: '6a493210f7499cd17fecb510ae0cea23a110e8d5b901f8acadd3095c73a3b919' } })],
    ['another name', () => ({ ...election, sealing: { ...sealing(), trustees: sealing().trustees.map((one) => ({ ...one, name: `${one.name}!` })) } })],
    ['the key of another trustee', () => ({ ...election, sealing: { ...sealing(), trustees: sealing().trustees.map((one) => ({ ...one, key: '66'.repeat(32) })) } })],
    ['trustees in another order', () => ({ ...election, sealing: { ...sealing(), trustees: [...sealing().trustees].reverse() } })],
    ['one trustee less', () => ({ ...election, sealing: { ...sealing(), trustees: sealing().trustees.slice(1) } })],
    ['another threshold', () => ({ ...election, sealing: { ...sealing(), threshold: 1 } })],
    ['another minimum', () => ({ ...election, sealing: { ...sealing(), min_ballots: 1 } })],
    ['another ceremony', () => ({ ...election, sealing: { ...sealing(), ceremony_hash: '00'.repeat(64) } })],
    ['another roll', () => ({ ...election, sealing: { ...sealing(), roll_root: '00'.repeat(32) } })],
    ['other authorities', () => ({ ...election, sealing: { ...sealing(), authorities: '00'.repeat(32) } })],
    ['another option', () => ({ ...election, contests: election.contests.map((one) => ({ ...one, options: [...one.options].reverse() })) })],
    ['no sealing', () => ({ ...election, sealing: undefined })],
    ['openness', () => ({ ...election, secrecy: 'open' })],
    ['no digits', () => ({ ...election, sealing: { ...sealing(), ceremony_hash: 'zz' } })],
  ])('is not believed with %s', async (_, lie) => {
    expect(await refused(lie())).toBe('seal_differs');
  });

  it('is not believed without a proof, or with that of something else', async () => {
    expect(await refused(election, await proofOf('00'.repeat(32)))).toBe('seal_differs');
    expect(await refused(election, await proofOf(election.context))).toBe('seal_differs');
    expect(await refused(election, await proofOf(election.ballot_context, '7b'.repeat(16)))).toBe('seal_differs');
    expect(await refused(election, 'AAAA')).toBe('seal_unproven');
    expect(await refused({ ...election, sealing: { ...sealing(), key: undefined } })).toBe('seal_no_key');
    expect(await verifySealing(election, gateway.proof, trusted, () => false).catch((error: Problem) => error.code)).toBe('seal_other_network');
  });
});

describe('an open election', () => {
  const open = () => ({ ...election, secrecy: 'open', sealing: undefined }) as Election;
  const refused = async (shown: Election, proof: string, known = true) =>
    requireCertified(shown, proof, trusted, () => known).then(() => 'believed', (error: BallotError) => error.code);

  it('is signed for only if a quorum has certified it', async () => {
    const shown = open();
    expect(await refused(shown, await proofOf(shown.context))).toBe('believed');
    // The election is sealed, but its certified context differs.
    expect(await refused(shown, gateway.proof)).toBe('wrong_context');
    expect(await refused(shown, await proofOf(shown.context, '7b'.repeat(16)))).toBe('wrong_context');
    expect(await refused({ ...shown, chain: '00'.repeat(32) }, await proofOf(shown.context))).toBe('wrong_context');
    expect(await refused(shown, await proofOf(shown.context), false)).toBe('wrong_context');
    expect(await refused(shown, 'AAAA')).toBe('wrong_context');
  });

  it('is not tried again and again if it is not the certified one', async () => {
    await expect(signOpen(booth, open(), gateway.proof, ['blank'])).rejects.toMatchObject({ code: 'wrong_context', isTransient: false });
  });
});

describe('a sealed ballot', () => {
  it('is an ordinary ballot that says nothing in clear, in memory and in the browser', async () => {
    const voting = new SealedVoting(booth, inlineThread);
    const { ballot } = await voting.seal(election, CHOICE);
    expect(ballot.selections).toHaveLength(1);
    expect(Object.keys(ballot.selections[0] ?? {})).toEqual(['sealed']);
    const read = await parseSignedBallot(fromBase64(ballot.base64, 61_504), '');
    expect(read.hash).toBe(ballot.hash);
    const known = await verifySealing(election, gateway.proof, trusted, () => true);
    verifyBallot(known.sealing, { election: election.id, context: election.ballot_context, voter: ballot.voter, sequence: 1, selections: ballot.selections });
    expect(gateway.keys).toEqual([ballot.voter]);

    const before = { ...localStorage };
    await pending.save('account', ballot);
    const kept = await pending.load('account', election.id);
    expect(JSON.stringify(kept?.selections)).not.toMatch(/marks|value|randomness/);
    expect(hex(kept?.bytes ?? new Uint8Array())).toBe(hex(ballot.bytes));
    expect({ ...localStorage }).toEqual(before);

    // Once the decision is made nothing can open it any more.
    voting.forget();
    await expect(voting.open(CHOICE)).rejects.toMatchObject({ code: 'seal_failed' });
    expect(JSON.stringify(voting)).not.toMatch(/marks|randomness/);
  });

  it('is another one each time, under one key', async () => {
    const voting = new SealedVoting(booth, inlineThread);
    const [first, second] = [await voting.seal(election, CHOICE), await voting.seal(election, CHOICE)];
    expect(first.ballot.hash).not.toBe(second.ballot.hash);
    expect(first.ballot.voter).toBe(second.ballot.voter);
  });

  it('is not made where the gateway lies, and the key is not even certified', async () => {
    const voting = new SealedVoting(booth, inlineThread);
    gateway.proof = await proofOf('00'.repeat(32));
    await expect(voting.seal(election, CHOICE)).rejects.toMatchObject({ code: 'seal_differs' });
    expect(gateway.keys).toEqual([]);
  });

  it('is opened without a request, and a second device finds the same code and choice', async () => {
    const voting = new SealedVoting(booth, inlineThread);
    const { ballot } = await voting.seal(election, CHOICE);
    gateway.keys = [];
    const opened = await voting.open(CHOICE);
    expect(opened).toMatchObject({ held: CHOICE, holds: true });
    expect(gateway.keys).toEqual([]);
    expect(await onSecondDevice(opened.test)).toMatchObject({ code: ballot.code, held: CHOICE });
  });

  it('is found out by a second device if its test claims anything else', async () => {
    const voting = new SealedVoting(booth, cheatingThread);
    const { ballot } = await voting.seal(election, CHOICE);
    const test = (await voting.open(CHOICE)).test!;
    const lies = [{ selections: CHOICE }, { selections: ballot.selections }, { selections: [] }, { sequence: 2 }, { election: '7b'.repeat(16) }];
    for (const lie of lies) await expect(onSecondDevice({ ...test, plain: { ...test.plain, ...lie } })).rejects.toMatchObject({ code: 'other_seal' });
    const otherKey = { ...election, sealing: { ...election.sealing!, key: '6a493210f7499cd17fecb510ae0cea23a110e8d5b901f8acadd3095c73a3b919' } };
    await expect(onSecondDevice(test, otherKey)).rejects.toMatchObject({ code: 'seal_differs' });
  });

  it('that holds something else is found out', async () => {
    const voting = new SealedVoting(booth, cheatingThread);
    await voting.seal(election, CHOICE);
    expect(await voting.open(CHOICE)).toMatchObject({ held: [{ marks: [0] }], holds: false });
  });
});

describe('an election in format version 2', () => {
  /** Returns the election as a gateway would show it under these terms, and certifies it. */
  async function certified(shown: Election, terms: Terms): Promise<Election> {
    const context = charterContext({ definition: shown, terms }, shown.chain);
    const { ceremony_hash: ceremony = '', roll_root = '', authorities = '' } = shown.sealing ?? {};
    const hash = electionHash({ parameters: { trustees: 3, threshold: 2 }, context, key: KEY, ceremony, roll_root, authorities });
    gateway.proof = await proofOf(ballotContext(hash));
    return { ...shown, context, ballot_context: ballotContext(hash) };
  }
  const sharedKey = (attempt: number): Terms => ({
    ...NO_TERMS,
    sharedKey: { setup: { parameters: { trustees: 3, threshold: 2 }, context: '99'.repeat(32), attempt, trustees: [] }, events: [] },
  });
  const offer = (definition: Election, terms: Terms) => gateway.charters.push(toBase64(encodeCharter({ definition, terms })));

  it('takes a ballot with a summed and a mixed question, and a test of its seal', async () => {
    const ranked = election.contests.map((one) => ({ ...one, method: 'schulze' as const, max: 3 }));
    const shown = await certified({ ...election, contests: [...election.contests, ...ranked] }, NO_TERMS);
    const chosen = [...CHOICE, { ranking: [[2, 0], [1]] }];
    const voting = new SealedVoting(booth, inlineThread);
    const { ballot, certified: known } = await voting.seal(shown, chosen);
    verifyBallot(known.sealing, { election: shown.id, context: shown.ballot_context, voter: ballot.voter, sequence: 1, selections: ballot.selections });
    const { held, holds, test } = await voting.open(chosen);
    expect([held, holds]).toEqual([[...CHOICE, { ranking: [[0, 2], [1]] }], true]);
    expect((await onSecondDevice(test, shown)).held).toEqual(held);
  });

  it('needs no further request for a short ceremony', async () => {
    const shown = await certified(election, SHORT_CEREMONY);
    expect((await new SealedVoting(booth, inlineThread).seal(shown, CHOICE)).certified.context).toBe(shown.ballot_context);
  });

  describe('with questions and paper', () => {
    const [PDF, PHOTO] = ['ab'.repeat(32), 'cd'.repeat(32)];
    const threeQuarters = { numerator: 3, denominator: 4, comparison: 'at-least', base: 'cast' } as const;
    const motion = { motion: true, text: 'Build it.', attachments: [{ name: 'Plan', sha256: PDF, bytes: 9 }], required_majority: threeQuarters };
    const youth = { audience: { name: 'Youth' }, by_head: true, reopen: 2, presentations: [{ option: 0, photo: PHOTO }] };
    const asking = (questions: ShownQuestion[], paper: string | undefined, shown = election) =>
      ({ ...shown, contests: questions.map((question) => ({ ...election.contests[0], ...question })), paper }) as Election;
    const honest = () => asking([motion, youth], 'paper-wins');
    const lies: [string, ShownQuestion[], string?][] = [
      ['another majority', [{ ...motion, required_majority: { ...threeQuarters, comparison: 'more-than' } }, youth], 'paper-wins'],
      ['another text', [{ ...motion, text: 'Burn it.' }, youth], 'paper-wins'],
      ['another file', [{ ...motion, attachments: [{ name: 'Plan', sha256: PHOTO, bytes: 9 }] }, youth], 'paper-wins'],
      ['another photo', [motion, { ...youth, presentations: [{ option: 0, photo: PDF }] }], 'paper-wins'],
      ['another audience', [motion, { ...youth, audience: { name: 'Adults' } }], 'paper-wins'],
      ['another precedence', [motion, youth], 'online-wins'],
      ['no paper', [motion, youth]],
    ];

    it('seals and tests a ballot that leaves a question absent', async () => {
      const shown = await certified(honest(), { ...SHORT_CEREMONY, ...statutesOf(honest()) });
      const voting = new SealedVoting(booth, inlineThread);
      const chosen = [...CHOICE, absent()];
      const { ballot, certified: known } = await voting.seal(shown, chosen);
      expect(ballot.selections[1]).toEqual(absent());
      const content = { election: shown.id, context: shown.ballot_context, voter: ballot.voter, sequence: 1, selections: ballot.selections };
      expect(verifyBallot(known.sealing, content).map((pairs) => pairs.length)).toEqual([4, 0]);
      expect(() => verifyBallot(known.sealing, { ...content, selections: [absent(), absent()] })).toThrow('sealed_open');
      const opened = await voting.open(chosen);
      expect(opened).toMatchObject({ held: chosen, holds: true });
      expect((await onSecondDevice(opened.test, shown)).held).toEqual(chosen);
      await expect(voting.seal(shown, [absent(), absent()])).rejects.toMatchObject({ code: 'seal_failed' });
    });

    it.each(lies)('seals nothing for %s', async (_, questions, paper) => {
      const terms = { ...NO_TERMS, ...statutesOf(honest()) };
      const shown = await certified(honest(), terms);
      offer(shown, terms);
      const sealed = new SealedVoting(booth, inlineThread).seal(asking(questions, paper, shown), ['blank', 'blank']);
      await expect(sealed).rejects.toMatchObject({ code: 'seal_differs' });
    });

    it('binds an open ballot to them too', async () => {
      const shown = { ...honest(), secrecy: 'open', sealing: undefined } as Election;
      const context = charterContext({ definition: shown, terms: { ...NO_TERMS, ...statutesOf(shown) } }, shown.chain);
      const key = await browserWallet.voterKey('account', shown.id);
      const make = (definition: Election, selections: Selection[]) =>
        makeBallot({ electionId: shown.id, context, chain: shown.chain, sequence: 1, definition }, key, selections);
      expect((await make(shown, ['blank', absent()])).selections).toEqual(['blank', absent()]);
      await expect(make(shown, [absent(), 'blank'])).rejects.toMatchObject({ code: 'invalid_selection' });
      for (const [, questions, paper] of lies)
        await expect(make(asking(questions, paper, shown), ['blank', 'blank'])).rejects.toMatchObject({ code: 'wrong_context' });
    });
  });

  it('takes only the terms from the charter of a shared key', async () => {
    const shown = await certified(election, sharedKey(3));
    const voting = new SealedVoting(booth, inlineThread);
    offer(shown, sharedKey(3));
    expect((await voting.seal(shown, CHOICE)).certified.context).toBe(shown.ballot_context);
    offer(shown, sharedKey(3));
    await expect(voting.seal({ ...shown, title: 'Barn' }, CHOICE)).rejects.toMatchObject({ code: 'seal_differs' });
    offer(shown, sharedKey(4));
    await expect(voting.seal(shown, CHOICE)).rejects.toMatchObject({ code: 'seal_differs' });
    gateway.charters.push('AAAA');
    await expect(voting.seal(shown, CHOICE)).rejects.toMatchObject({ code: 'seal_differs' });
  });
});

describe('the worker', () => {
  it('opens the ballot sealed last, once, and says why it could not seal', async () => {
    const { sealing } = await verifySealing(election, gateway.proof, trusted, () => true);
    const perform = createTaskHandler();
    const seal = { do: 'seal' as const, election: sealing, voter: '77'.repeat(32), sequence: 1 };
    expect(perform({ do: 'open' })).toHaveProperty('failed');
    expect(perform({ ...seal, selections: [{ marks: [9] }] })).toHaveProperty('failed');
    expect(Object.keys(perform({ ...seal, selections: ['blank'] }))).toEqual(['sealed']);
    expect(perform({ do: 'open' })).toMatchObject({ opened: { held: ['blank'] } });
    expect(perform({ do: 'open' })).toHaveProperty('failed');
  });
});
