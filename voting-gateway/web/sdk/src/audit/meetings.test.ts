/** Meetings and proxies (docs/SPEC.md, sections 23 and 28): the vectors and the forgeries that voting-core has made. */
import { describe, expect, it } from 'vitest';

import { ANSWERS } from '../ballot/answers.js';
import { hex } from '../ballot/codec.js';
import { isAnswer } from '../ballot/isAnswer.js';
import { statutesOf } from '../ballot/statutes.js';
import { publicKey, sign } from '../ballot/strict.js';
import { vectorBytes, vectors } from '../ballot/testing.js';
import { stepBytes } from '../meeting/attendance.js';
import { NO_TERMS } from '../sealing/charter.js';
import { type Bundle, readBundle, writeBundle } from './bundle.js';
import { verifyResult } from './everything.js';
import { hasDecidingLot, historyOf } from './history.js';
import { ballotsIn, replayLedger } from './ledger.js';
import { proceedingsSummary } from './minuted.js';
import { counter, definitionOf, expectedOf, pseudonymOf, quiet, voterSeed, World } from './testing.js';
import { VoteReplay } from './vote.js';
import { attendanceSummary, type VoteSummary, voteSummary } from './votes.js';
import { Watches } from './watch.js';

const nothing = async (): Promise<null> => null;
const read = (name: string): Buffer => vectorBytes(`bundles/${name}.bundle`);

/** Verifies a bundle with all its votes. */
async function verified(bundle: Bundle) {
  const watches = new Watches();
  const meeting = await replayLedger(bundle, expectedOf(bundle), quiet, watches.note);
  if (meeting instanceof VoteReplay) throw new Error('a vote has no bundle');
  const { certified } = await verifyResult(meeting, bundle, nothing, quiet, counter());
  const votes: VoteSummary[] = [];
  for (const vote of meeting.votes.values()) {
    votes.push(voteSummary(vote, watches, (await verifyResult(vote, bundle, nothing, quiet, counter())).certified, counter()));
  }
  return { meeting, certified, votes, history: historyOf(meeting, watches, null) };
}

it('languages.bundle verifies, and is of version 4', async () => {
  const bytes = read('languages');
  const { meeting: election, certified } = await verified(readBundle(bytes));
  expect(election.terms.languages?.translations.map(({ title }) => title)).toEqual(['Jahreszeit', 'Saison']);
  expect(certified).toBeTruthy();
  bytes.write('v2', 'voting/bundle/'.length);
  expect(() => readBundle(bytes)).toThrow('version');
});

describe('meeting.bundle', () => {
  const bundle = readBundle(read('meeting'));

  it('has the attendance and the results that the library finds', async () => {
    const [unused, ...votes] = (await verified(bundle)).votes;
    expect(unused).toMatchObject({ phase: 'cancelled', isPrepared: true, call: null, result: null });
    const outcomes = votes.map(({ result }) => result?.[0]?.options.flatMap(({ votes, seats }) => [votes, seats]).slice(0, 3));
    expect(outcomes).toEqual([
      [8, 1, 2],
      [2, 1, 1],
      [2, 0, 5],
    ]);
    expect(votes.map(({ isPrepared }) => isPrepared)).toEqual([true, false, false]);
    const call = { present: { voters: 5 }, represented: { voters: 1 }, ahead: { voters: 2 }, needed: { voters: 4 } };
    expect(votes[0]).toMatchObject({ call, voted: 5, byProxy: 1 });
  });

  it('proves each of its votes, and no other', async () => {
    const { id = '' } = (await verified(bundle)).votes[1] ?? {};
    const vote = await replayLedger(bundle, expectedOf(bundle, id), quiet);
    expect([vote.id, ballotsIn(bundle, id).length, ballotsIn(bundle).length]).toEqual([id, 5, 0]);
    await expect(replayLedger(bundle, expectedOf(bundle, '00'.repeat(16)), quiet)).rejects.toThrow('other_election');
    vote.report = '00'.repeat(32);
    await expect(verifyResult(vote, bundle, nothing, quiet, counter())).rejects.toThrow('wrong_report');
  });

  it('has terms that a page can compute from what it shows', async () => {
    const { meeting } = await verified(bundle);
    for (const { id, terms } of [meeting, ...meeting.votes.values()]) {
      const { shortCeremony: _, sharedKey: __, ...statutes } = terms;
      const contests = terms.questions.map((question) => {
        const name = terms.audiences[question.audience ?? -1];
        return { ...question, audience: name === undefined ? null : { name } };
      });
      const shown = { id, contests, paper: terms.paper, proxies: terms.proxies, meeting: meeting.id };
      expect(statutesOf(shown, terms)).toEqual(statutes);
      if (terms.vote) expect(statutesOf({ ...shown, meeting_audiences: meeting.terms.audiences })).toEqual(statutes);
    }
  });

  it('is of version 3', () => {
    const bytes = read('meeting');
    expect(bytes.equals(writeBundle(bundle))).toBe(true);
    for (const version of ['v2', 'v4']) {
      bytes.write(version, 'voting/bundle/'.length);
      expect(() => readBundle(bytes)).toThrow('version');
    }
  });
});

describe('breaches.bundle', () => {
  const bundle = readBundle(read('breaches'));

  it('holds, and has the breaches that the library finds', async () => {
    const { breaches = [] } = (await verified(bundle)).history;
    expect(breaches.map(({ rule }) => rule).join(' ')).toBe(
      'proxy_ballots answer_withdrawn audience_weight other_question impossible_figures translated_vote late_close',
    );
    expect(breaches[1]).toMatchObject({ title: 'Motion 2', name: 'Against' });
  });

  it('shows each vote’s withdrawals, restores and lots', async () => {
    const [motion, chair] = (await verified(bundle)).votes;
    expect(motion?.incidents).toEqual([{ kind: 'withdrawal', name: 'Against', reason: 'A mistake' }]);
    expect(chair?.incidents).toEqual([
      { kind: 'restore', mayHaveLostBallots: true },
      { kind: 'lot', title: 'Chair', names: ['Ada', 'Bob'] },
    ]);
  });
});

it('proceedings.bundle verifies with every kind of proceeding, and is of version 6', async () => {
  const bytes = read('proceedings');
  const { meeting, votes } = await verified(readBundle(bytes));
  expect(new Set(meeting.proceedings.all.map(({ kind }) => kind)).size).toBe(12);
  expect(votes.some(({ result }) => result?.[0]?.castingVote)).toBe(true);
  expect(proceedingsSummary(meeting).proceedings).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ kind: 'decision', retraction: expect.any(String) }),
      expect.objectContaining({ kind: 'amendment', isWithdrawn: true }),
      expect.objectContaining({ kind: 'adjournment', beginsSecondCall: true }),
    ]),
  );
  expect(bytes.equals(writeBundle(readBundle(bytes)))).toBe(true);
  bytes.write('v3', 'voting/bundle/'.length);
  expect(() => readBundle(bytes)).toThrow('version');
});

it('corrections.bundle verifies with its corrections and the nominations’ hash, and is of version 7', async () => {
  const bytes = read('corrections');
  const { history, certified } = await verified(readBundle(bytes));
  expect(certified?.tally[0]?.options).toEqual([1n, 2n, 0n]);
  expect(history.incidents).toMatchObject([
    { kind: 'correction', place: { kind: 'option', question: 0, option: 1 }, original: 'Bbo', corrected: 'Bob' },
    { kind: 'correction', place: { kind: 'description' }, note: '' },
    { kind: 'nominations', hash: '09'.repeat(32) },
  ]);
  expect(bytes.equals(writeBundle(readBundle(bytes)))).toBe(true);
  bytes.write('v2', 'voting/bundle/'.length);
  expect(() => readBundle(bytes)).toThrow('version');
});

it('leaves out a lot that decided no seat', () => {
  const nobody = { options: [], decidedByLot: [0, 1] };
  const winner = { option: 1, name: 'Bob', votes: 1n, total: { units: 1n, decimals: 0 }, seats: 1 };
  expect(hasDecidingLot('plurality', nobody)).toBe(false);
  expect(hasDecidingLot('plurality', { ...nobody, options: [winner] })).toBe(true);
  expect(hasDecidingLot('meek-stv', nobody)).toBe(true);
});

it('takes the published names for answers, and no others', () => {
  const { words, beginnings } = vectors<Record<'words' | 'beginnings', string[]>>('answers.json');
  const names = [...words, ...beginnings, 'NEIN!', 'Nora'];
  expect(names.filter((name) => !isAnswer({ options: [{ name }] }, 0))).toEqual(['Nora']);
  expect(words).toEqual(expect.arrayContaining(ANSWERS));
});

it('proxies.bundle counts a member in place of their holder', async () => {
  const { meeting, certified } = await verified(readBundle(read('proxies')));
  expect(certified?.tally[0]?.options).toEqual([2n, 1n]);
  expect(attendanceSummary(meeting, meeting)).toEqual({ attendance: { signed: 1, unsigned: 1, byProxy: 1 } });
});

it('verifies the signature of a member’s step', async () => {
  async function arrival(signer: number) {
    const world = new World(definitionOf({ secrecy: 'open', sealing: undefined }));
    world.terms = { ...NO_TERMS, quorum: { members: 1, of_members: null, of_weight: null, counts_proxies: true } };
    await world.define();
    await world.act({ do: 'weigh roll', roll: { size: 2n, weight: 2n } });
    await world.append(world.certification([1, 2]));
    for (const to of ['ready', 'scheduled', 'open'] as const) await world.act({ do: 'advance', to });
    const step = { member: pseudonymOf(1), sequence: 1, change: { change: 'arrive' } } as const;
    const signature = hex(sign(voterSeed(signer), stepBytes({ ...step, chain: world.chain, election: world.definition.id })));
    await world.act({ do: 'attendance', steps: [{ ...step, signed: { key: hex(publicKey(voterSeed(1))), signature } }] });
    return world.ledgerSummary();
  }
  expect(await arrival(1)).toMatchObject({ attendance: { signed: 1, unsigned: 0 }, votes: [] });
  await expect(arrival(2)).rejects.toThrow('attendance: invalid_signature');
});
