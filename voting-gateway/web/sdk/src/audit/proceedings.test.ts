/** A meeting's proceedings (docs/SPEC.md, section 28), and a forgery of each rule. */
import { describe, expect, it } from 'vitest';

import type { BallotContent } from '../ballot/ballot.js';
import { encode, hex, unhex } from '../ballot/codec.js';
import type { Quorum } from '../ballot/statutes.js';
import { publicKey } from '../ballot/strict.js';
import type { Change } from '../meeting/attendance.js';
import { type Charter, NO_TERMS, type Terms } from '../sealing/charter.js';
import { readBundle, writeBundle } from './bundle.js';
import { type Act, decodeEntry, type Entry, entryCodec } from './entries.js';
import { counted } from './everything.js';
import { digestOfParts } from './hashing.js';
import { proceedingsSummary } from './minuted.js';
import { type Declaration, type Hands, type Procedure, type Proceeding, proceedingCodec } from './proceeding.js';
import { definitionOf, pseudonymOf, quiet, voterSeed, World } from './testing.js';
import type { VoteReplay } from './vote.js';
import { voteSummary } from './votes.js';
import { Watches } from './watch.js';

const idOf = (number: number): string => number.toString(16).padStart(32, '0');
const [MOTION, OTHER, TOPIC, AMENDMENT, FLOOR] = [idOf(1), idOf(2), idOf(3), idOf(4), idOf(5)];
const KEYS = Array.from({ length: 12 }, (_, number) => hex(publicKey(voterSeed(number))));
const keyOf = (number: number): string => KEYS[number] ?? '';
const OPEN = definitionOf({ secrecy: 'open', sealing: undefined });
const quorumOf = (members: number): Quorum => ({ members, of_members: null, of_weight: null, counts_proxies: true });
const TERMS: Terms = { ...NO_TERMS, quorum: quorumOf(2), proxies: { most_held: 1, most_percent: null, either: false } };
const NO_RULES: Procedure = { hasCastingVote: false, secondCall: null, allowsRepresentatives: false };
const ALL_RULES: Procedure = { hasCastingVote: true, secondCall: quorumOf(1), allowsRepresentatives: true };
/** The number of somebody who is no member. */
const LAWYER = 9;
const FIRST_PROXY = 4_097;
const AFTER_9999 = 253_402_300_800_000n;

const hands = (inFavour: number, against: number, abstaining: number | null = null): Hands => ({ inFavour, against, abstaining });
const topic = (id = TOPIC, more = {}): Proceeding => ({ kind: 'topic', id, title: 'Report', text: '', attachments: [], ...more });
const withdrawal = (id: string): Proceeding => ({ kind: 'withdrawal', id });
const amendment = (id = AMENDMENT, motion = MOTION, wording = 'Paint it red.'): Proceeding => ({
  kind: 'amendment',
  id,
  motion,
  wording,
});
const decision = (subject = FLOOR, more: Partial<Declaration> = {}): Proceeding => ({
  ...{
    kind: 'decision',
    subject,
    contest: 0,
    title: 'Roof',
    wording: '',
    manner: 'hands',
    hands: null,
    ruling: { kind: 'carried' },
  },
  ...more,
});
const castingVote = (subject: string, more: Partial<Declaration> = {}) => decision(subject, { manner: 'casting vote', ...more });
const retraction = (number: number, reason = 'A slip'): Proceeding => ({ kind: 'retraction', decision: number, reason });
const representative = (number = LAWYER, key = keyOf(number)): Proceeding => ({
  kind: 'representative',
  pseudonym: pseudonymOf(number),
  key,
});
const ADJOURNMENT = { kind: 'adjournment', until: 1_900_000_000_000n, place: 'The barn' } as const;
const RESUMPTION: Proceeding = { kind: 'resumption' };
const DEBATE: Proceeding = { kind: 'debate', item: null };

const charterOf = (id: string): Charter => ({
  definition: { ...OPEN, id, title: id === MOTION ? 'Paint' : 'Other' },
  terms: { ...NO_TERMS, vote: { meeting: OPEN.id, follows: null } },
});

/** A meeting of four on a roll of five, with a prepared motion. It signs nothing until it is asked for its ledger. */
class Assembly {
  private readonly world = new World(OPEN);
  readonly replay = this.world.replay;
  readonly watches = new Watches();
  private readonly entries: Entry[] = [];

  /** A procedure is the first proceeding. */
  constructor(rules: Procedure | null = ALL_RULES, terms = TERMS) {
    this.act({ do: 'define with terms', charter: { definition: OPEN, terms } });
    this.act({ do: 'weigh roll', roll: { size: 5n, weight: 5n } });
    this.certify(1, 2, 3, 4);
    if (rules) this.proceed({ kind: 'procedure', ...rules });
    if (terms.quorum) this.act({ do: 'define with terms', charter: charterOf(MOTION) }, MOTION);
  }

  get motion(): VoteReplay {
    return this.replay.votes.get(MOTION) as VoteReplay;
  }

  /** Gives each entry a block of its own, and passes it through its codec. */
  enter(kind: Entry['kind'], content: object): this {
    const entry = decodeEntry(encode(entryCodec, { kind, content, signature: '00'.repeat(64) } as Entry));
    this.replay.begin({ height: BigInt(this.entries.push(entry)), time: 0n, epoch: this.world.genesis.epoch }, '00'.repeat(32));
    this.replay.apply(entry, '00'.repeat(32));
    this.watches.note(this.replay, entry, BigInt(this.entries.length));
    return this;
  }

  act(act: Act, election = OPEN.id): this {
    const acts = (election === OPEN.id ? this.replay : this.replay.votes.get(election))?.acts ?? 0;
    return this.enter('act', { chain: this.world.chain, election, sequence: acts + 1, act, officer: OFFICER });
  }

  register(kind: 'certify' | 'replace', content: object): this {
    return this.enter(kind, { chain: this.world.chain, election: OPEN.id, registrar: OPEN.registrar, ...content });
  }

  certify(...members: number[]): this {
    return this.register('certify', {
      voters: members.map((one) => ({ pseudonym: pseudonymOf(one), key: keyOf(one), weight: 1n })),
    });
  }

  proceed(...proceedings: Proceeding[]): this {
    for (const proceeding of proceedings) this.act({ do: 'proceed', proceeding });
    return this;
  }

  step(member: number, sequence: number, change: Change, key?: string): this {
    const signed = key ? { key, signature: '00'.repeat(64) } : null;
    return this.act({ do: 'attendance', steps: [{ member: pseudonymOf(member), sequence, change, signed }] });
  }

  announce(): this {
    return this.act({ do: 'advance', to: 'ready' }).act({ do: 'advance', to: 'scheduled' });
  }

  open(present = [1, 2]): this {
    this.announce().act({ do: 'advance', to: 'open' });
    for (const member of present) this.step(member, 1, ARRIVE);
    return this;
  }

  call(vote = MOTION, isAhead = false): this {
    return this.act({ do: 'open vote', vote: { charter: charterOf(vote), isAhead } }, vote);
  }

  ballot(voter: string, sequence: number, option = 0): BallotContent {
    return { election: MOTION, context: this.motion.ballotContext, voter, sequence, selections: [{ marks: [option] }] };
  }

  cast(voter: string, sequence = 1, option = 0): this {
    return this.enter('cast', this.ballot(voter, sequence, option));
  }

  close(): this {
    return this.act({ do: 'advance', to: 'closed' }, MOTION);
  }

  tie(): this {
    this.call().cast(keyOf(1)).cast(keyOf(2), 1, 1).close();
    return this.act({ do: 'tally', report: '00'.repeat(32) }, MOTION);
  }

  cancel(): this {
    return this.act({ do: 'cancel', reason: 'Not needed' }, MOTION);
  }

  /** The lawyer is at the meeting for member 3. */
  represent(): this {
    return this.proceed(representative()).step(3, 1, grantTo(LAWYER)).step(LAWYER, 1, ARRIVE, keyOf(LAWYER));
  }

  /** Signs and certifies the acts and certifications so far. */
  async ledger(): Promise<World> {
    const world = new World(OPEN);
    world.terms = TERMS;
    await world.append(...this.entries.map((entry) => world.signed(entry, entry.kind === 'act' ? OFFICER_SEED : REGISTRAR_SEED)));
    return world;
  }
}

const [OFFICER_SEED, REGISTRAR_SEED] = [new Uint8Array(32).fill(100), new Uint8Array(32).fill(90)];
const OFFICER = hex(publicKey(OFFICER_SEED));
const ARRIVE: Change = { change: 'arrive' };
const LEAVE: Change = { change: 'leave' };
const grantTo = (holder: number): Change => ({ change: 'grant', holder: pseudonymOf(holder) });
const sitting = (rules?: Procedure | null): Assembly => new Assembly(rules).open();
const adjourned = (): Assembly => sitting().proceed(ADJOURNMENT);

it('encodes proceedings as the specification says', () => {
  const bytes = (proceeding: Proceeding): string => hex(encode(proceedingCodec, proceeding));
  const elected = decision(FLOOR, { contest: 1, title: 'A', hands: hands(3, 2, 1), ruling: { kind: 'elected', names: ['B'] } });
  const expected = `07 ${FLOOR} 0100 0100000041 00000000 00 01 03000000 02000000 0101000000 02 01000000 0100000042`;
  expect(bytes(elected)).toBe(expected.replaceAll(' ', ''));
  expect([RESUMPTION, { kind: 'procedure', ...ALL_RULES } as const].map(bytes)).toEqual(['0a', '0001010100000000000101']);
});

describe('a meeting’s bundle', () => {
  it('is of version 6 from the first proceeding on', async () => {
    const before = await sitting(null).ledger();
    const after = await sitting(null).proceed(DEBATE).ledger();
    const [three, six] = [Buffer.from(writeBundle(before.bundle())), Buffer.from(writeBundle(after.bundle()))];
    expect([three, six].map((bytes) => bytes.toString('ascii', 0, 16))).toEqual(['voting/bundle/v3', 'voting/bundle/v6']);
    three.write('6', 15);
    six.write('3', 15);
    for (const bytes of [three, six]) expect(() => readBundle(bytes)).toThrow('version');
    for (const world of [before, after]) expect(await world.ledgerSummary()).not.toHaveProperty('proceedings');
  });

  it('knows the vote on an amended motion by its id and its wording', () => {
    const derived = digestOfParts('voting/amended-vote/v1', unhex(MOTION)).slice(0, 32);
    const motionOf = (id: string, wording = OPEN.contests[0]?.title ?? '') => {
      const meeting = sitting().proceed({ kind: 'amendment', id: AMENDMENT, motion: MOTION, wording });
      meeting.act({ do: 'define with terms', charter: charterOf(id) }, id);
      return voteSummary(meeting.replay.votes.get(id) as VoteReplay, meeting.watches, null, null).asAmended;
    };
    expect([motionOf(derived), motionOf(derived, 'Sell it.'), motionOf(OTHER)]).toEqual(['Paint', undefined, undefined]);
    expect(motionOf(derived.slice(0, 20).padEnd(32, '0'))).toBeUndefined();
  });

  it('lists decisions, amendments and adjournments in order', async () => {
    const meeting = sitting().proceed(amendment(), decision(AMENDMENT), retraction(3), withdrawal(AMENDMENT), amendment(OTHER));
    meeting.call(OTHER, true).proceed(decision(MOTION, { hands: hands(2, 0) }), ADJOURNMENT);
    expect(await (await meeting.ledger()).ledgerSummary()).toMatchObject({
      attendance: { signed: 0, unsigned: 4 },
      votes: [{ isDeclared: true }, { title: 'Other', amends: 'Paint' }],
      proceedings: [
        { kind: 'amendment', motion: 'Paint', wording: 'Paint it red.', isWithdrawn: true, vote: null },
        { kind: 'decision', amends: 'Paint', retraction: 'A slip' },
        { kind: 'amendment', isWithdrawn: false, vote: 'Other' },
        { kind: 'decision', title: 'Roof', amends: null, retraction: null, hands: hands(2, 0), ruling: { kind: 'carried' } },
        { kind: 'adjournment', until: '2030-03-17T17:46:40.000Z', place: 'The barn', wasInquorate: false, beginsSecondCall: false },
      ],
    });
  });
});

it('puts a casting vote beside the count, until it is retracted', async () => {
  // The ballot had its quorum, so the casting vote needs none.
  const meeting = sitting().tie().step(2, 2, LEAVE).proceed(castingVote(MOTION));
  const { tally } = await counted(meeting.motion, meeting.motion.defined, quiet);
  const certified = { tally: tally ?? [], counts: null };
  expect(voteSummary(meeting.motion, meeting.watches, certified, null)).toMatchObject({
    result: [{ castingVote: { kind: 'carried' } }],
  });
  expect(voteSummary(meeting.motion, meeting.watches, certified, null)).not.toHaveProperty('isDeclared');
  expect(voteSummary(meeting.proceed(retraction(2)).motion, meeting.watches, certified, null).result?.[0]).not.toHaveProperty(
    'castingVote',
  );
});

describe('an adjournment', () => {
  it('checks everybody out with a step, and keeps proxies and early ballots', () => {
    const meeting = sitting().step(3, 1, grantTo(1)).call(MOTION, true).cast(keyOf(4)).proceed(ADJOURNMENT, RESUMPTION);
    expect(meeting.replay.attendance.attendees().size).toBe(0);
    meeting.step(1, 3, ARRIVE).act({ do: 'call vote' }, MOTION);
    expect(meeting.motion.call).toMatchObject({ present: { voters: 1n }, represented: { voters: 1n }, ahead: { voters: 1n } });
  });

  it('without a quorum brings in that of the second call', () => {
    const meeting = new Assembly().open([1]).proceed(ADJOURNMENT, RESUMPTION, ADJOURNMENT, RESUMPTION).step(1, 3, ARRIVE).call();
    expect(meeting.motion.call?.quorum.needed.voters).toBe(1n);
    expect(proceedingsSummary(meeting.replay).proceedings).toMatchObject([
      { wasInquorate: true, beginsSecondCall: true },
      { wasInquorate: true, beginsSecondCall: false },
    ]);
  });

  it('with a quorum does not, even if its date is moved', () => {
    const meeting = adjourned().proceed(ADJOURNMENT, RESUMPTION).step(1, 3, ARRIVE);
    expect(() => meeting.call()).toThrow('inquorate');
  });
});

describe('a representative', () => {
  it('votes for a member with their latest key, and is in no headcount', () => {
    const meeting = sitting().represent().call();
    meeting.proceed(representative(LAWYER, keyOf(10))).cast(keyOf(10), FIRST_PROXY);
    expect(meeting.motion.voted.map(({ pseudonym }) => pseudonym)).toEqual([pseudonymOf(3)]);
    expect(meeting.motion.call).toMatchObject({ present: { voters: 2n }, represented: { voters: 1n } });
    expect([meeting.motion.rollSize, meeting.replay.voters.size]).toEqual([3n, 4]);
  });

  it('is watched like any holder', () => {
    const meeting = sitting().represent().call(MOTION, true).cast(keyOf(LAWYER), FIRST_PROXY);
    meeting.step(3, 2, { change: 'revoke' }).step(4, 1, grantTo(LAWYER));
    meeting.cast(keyOf(LAWYER), 2 * 4_096 + 1);
    expect(meeting.watches.of(meeting.motion).breaches).toMatchObject([{ rule: 'proxy_ballots' }]);
  });

  it('may test a seal with their latest key', () => {
    const meeting = sitting().represent().call();
    meeting.proceed(representative(LAWYER, keyOf(10)));
    const challenge = (key: number) => () => {
      const entry = { kind: 'challenge', content: { ballot: meeting.ballot(keyOf(key), FIRST_PROXY) } } as Entry;
      meeting.replay.apply(entry, '00'.repeat(32));
    };
    // The vote is by name, which is the next check.
    expect(challenge(10)).toThrow('not_sealed');
    expect(challenge(LAWYER)).toThrow('key_replaced');
    expect(challenge(11)).toThrow('key_not_certified');
  });

  it('has at most 50 keys, and is one of at most 100', () => {
    const meeting = new Assembly().announce();
    let keys = 0;
    const admit = (number: number): Assembly => {
      keys += 1;
      const key = hex(publicKey(new Uint8Array(32).fill(keys, 1)));
      return meeting.proceed({ kind: 'representative', pseudonym: idOf(number).repeat(2), key });
    };
    for (let number = 0; number < 100; number += 1) admit(number);
    expect(() => admit(100)).toThrow('too_many_proceedings');
    for (let used = 1; used < 50; used += 1) admit(0);
    expect(() => admit(0)).toThrow('too_many_proceedings');
  });
});

it('has at most 10,000 proceedings', () => {
  const { proceedings } = sitting(null).replay;
  for (let number = 0; number < 10_000; number += 1) proceedings.apply(DEBATE);
  expect(() => proceedings.apply(DEBATE)).toThrow('too_many_proceedings');
});

const attachments = (count: number, name = 'Accounts') => Array(count).fill({ name, sha256: '00'.repeat(32), bytes: 1 });
const elected = (names: string[]): Proceeding => decision(FLOOR, { ruling: { kind: 'elected', names } });

it('accepts what is just within the rules', () => {
  const meeting = new Assembly().proceed({ kind: 'notice', startsAt: AFTER_9999 - 1n, place: 'The barn\nMill Lane' }, topic());
  meeting
    .open()
    .proceed(
      topic(TOPIC, { title: 'é'.repeat(150), text: 'x'.repeat(20_000), attachments: attachments(10) }),
      { kind: 'order', items: [TOPIC, MOTION] },
      decision(TOPIC, { hands: hands(3, 1, 1), ruling: { kind: 'rejected' } }),
      castingVote(FLOOR, { hands: hands(1, 1) }),
      decision(MOTION, { manner: 'unopposed' }),
      retraction(8),
    );
  meeting.call().cancel().proceed(decision(MOTION));
  expect(meeting.replay.proceedings.all).toHaveLength(10);
});

it.each<[string, Proceeding]>([
  ['an empty title', topic(TOPIC, { title: '' })],
  ['a long title', topic(TOPIC, { title: 'é'.repeat(151) })],
  ['a title of two lines', decision(FLOOR, { title: 'One\ntwo' })],
  ['a long text', topic(TOPIC, { text: 'x'.repeat(20_001) })],
  ['a text that ends in a line feed', topic(TOPIC, { text: 'x\n' })],
  ['eleven documents', topic(TOPIC, { attachments: attachments(11) })],
  ['a document without a name', topic(TOPIC, { attachments: attachments(1, '') })],
  ['an item that is listed twice', { kind: 'order', items: [TOPIC, TOPIC] }],
  ['an amendment that leaves nothing', amendment(AMENDMENT, MOTION, '')],
  ['a wording that changes direction', amendment(AMENDMENT, MOTION, 'a\u202eb')],
  ['a wording that is not normalised', decision(FLOOR, { wording: 'e\u0301' })],
  ['an election of nobody', elected([])],
  ['an election of too many', elected(Array(1_001).fill('Ada'))],
  ['an empty name', elected([''])],
  ['an unopposed rejection', decision(FLOOR, { manner: 'unopposed', ruling: { kind: 'rejected' } })],
  ['figures for what is unopposed', decision(FLOOR, { manner: 'unopposed', hands: hands(2, 0) })],
  ['a tie that carries', decision(FLOOR, { hands: hands(1, 1) })],
  ['a casting vote without a tie', castingVote(FLOOR, { hands: hands(2, 1) })],
  ['a retraction without a reason', retraction(1, '')],
  ['a time after the year 9999', { ...ADJOURNMENT, until: AFTER_9999 }],
  ['a long place', { ...ADJOURNMENT, place: 'x'.repeat(1_001) }],
])('refuses %s', (_, proceeding) => {
  expect(() => sitting().proceed(proceeding)).toThrow('invalid_proceeding');
});

const NOTICE = { kind: 'notice', startsAt: null, place: '' } as const;
const NO_SHARE: Quorum = { ...quorumOf(1), of_weight: { numerator: 2, denominator: 4, comparison: 'at-least', base: 'entitled' } };
const announced = (): Assembly => new Assembly().announce();
const withLawyer = (): Assembly => sitting().represent();
const withNewKey = (): Assembly => withLawyer().proceed(representative(LAWYER, keyOf(10)));

/** Each forgery has an honest history, and then the step that is refused. */
const FORGERIES: Record<string, Record<string, [() => Assembly, Proceeding | ((meeting: Assembly) => unknown)]>> = {
  no_meeting: {
    'a proceeding in an ordinary election': [() => new Assembly(null, { ...TERMS, quorum: undefined }), topic()],
    'a proceeding in a vote': [sitting, (meeting) => meeting.act({ do: 'proceed', proceeding: topic() }, MOTION)],
  },
  wrong_phase: {
    'new rules after the announcement': [announced, { kind: 'procedure', ...NO_RULES }],
    'a notice after the opening': [sitting, NOTICE],
    'a representative before the announcement': [() => new Assembly(), representative()],
    'a decision before the opening': [announced, decision()],
    'an adjournment before the opening': [announced, ADJOURNMENT],
    'a topic after the close': [() => sitting().act({ do: 'advance', to: 'closed' }), topic()],
  },
  invalid_proceeding: {
    'a second call that is not in its lowest terms': [
      () => new Assembly(),
      { kind: 'procedure', ...NO_RULES, secondCall: NO_SHARE },
    ],
    'a notice for after the year 9999': [announced, { ...NOTICE, startsAt: AFTER_9999 }],
  },
  out_of_order: {
    'a topic with a vote’s id': [sitting, topic(MOTION)],
    'a topic with an amendment’s id': [() => sitting().proceed(amendment()), topic(AMENDMENT)],
    'a topic that comes back': [() => sitting().proceed(topic(), withdrawal(TOPIC)), topic()],
    'the withdrawal of a vote': [sitting, withdrawal(MOTION)],
    'a second withdrawal': [() => sitting().proceed(topic(), withdrawal(TOPIC)), withdrawal(TOPIC)],
    'an amendment with a topic’s id': [() => sitting().proceed(topic()), amendment(TOPIC)],
    'an amendment with a vote’s id': [sitting, amendment(MOTION)],
    'an amendment to nothing': [sitting, amendment(AMENDMENT, OTHER)],
    'an amendment to a called motion': [() => sitting().call(), amendment()],
    'an amendment to a cancelled motion': [() => sitting().cancel(), amendment()],
    'a casting vote without the rule': [() => sitting(NO_RULES), castingVote(FLOOR)],
    'a decision on what was withdrawn': [() => sitting().proceed(topic(), withdrawal(TOPIC)), decision(TOPIC)],
    'a show of hands after a ballot': [() => sitting().tie(), decision(MOTION)],
    'a casting vote before the count': [() => sitting().call().close(), castingVote(MOTION)],
    'a casting vote on no question': [() => sitting().tie(), castingVote(MOTION, { contest: 1 })],
    'hands beside a ballot': [() => sitting().tie(), castingVote(MOTION, { hands: hands(1, 1) })],
    'a second question without a ballot': [sitting, decision(FLOOR, { contest: 1 })],
    'more hands than members': [sitting, decision(FLOOR, { hands: hands(3, 2, 1) })],
    'the retraction of something else': [sitting, retraction(1)],
    'the retraction of nothing': [sitting, retraction(0)],
    'a second retraction': [() => sitting().proceed(decision(), retraction(2), decision()), retraction(2)],
    'a resumption without an adjournment': [sitting, RESUMPTION],
    'a representative without the rule': [() => sitting(NO_RULES), representative()],
    'a representative without proxies': [
      () => new Assembly(ALL_RULES, { ...TERMS, proxies: undefined }).announce(),
      representative(),
    ],
    'a proxy from a representative': [withLawyer, (meeting) => meeting.step(LAWYER, 2, grantTo(1))],
  },
  already_decided: {
    'a second decision': [() => sitting().proceed(decision()), decision()],
    'a change to a decided topic': [() => sitting().proceed(topic(), decision(TOPIC)), topic()],
    'the withdrawal of a decided amendment': [() => sitting().proceed(amendment(), decision(AMENDMENT)), withdrawal(AMENDMENT)],
    'an amendment to a decided motion': [() => sitting().proceed(decision(MOTION)), amendment()],
    'a ballot on a decided motion': [() => sitting().proceed(decision(MOTION)), (meeting) => meeting.call()],
  },
  adjourned: {
    'a debate between sittings': [adjourned, DEBATE],
    'an amendment between sittings': [adjourned, amendment()],
    'a decision between sittings': [adjourned, decision()],
    'a vote between sittings': [adjourned, (meeting) => meeting.call()],
    'an arrival between sittings': [adjourned, (meeting) => meeting.step(3, 1, ARRIVE)],
  },
  vote_in_progress: {
    'a decision during a vote': [() => sitting().call(), decision()],
    'an adjournment during a vote': [() => sitting().call(), ADJOURNMENT],
  },
  inquorate: {
    'a decision without a quorum': [() => new Assembly().open([1]), decision()],
    'a quorum that counts a representative': [
      () => new Assembly().open([1]).proceed(representative()).step(LAWYER, 1, ARRIVE),
      decision(),
    ],
  },
  already_certified: {
    'a member as a representative': [sitting, representative(1, keyOf(LAWYER))],
    'a representative as a member': [withLawyer, (meeting) => meeting.certify(LAWYER)],
  },
  invalid_key: { 'a representative with a weak key': [sitting, representative(LAWYER, '00'.repeat(32))] },
  key_in_use: {
    'a representative with a member’s key': [sitting, representative(LAWYER, keyOf(1))],
    'a representative’s old key again': [withNewKey, representative()],
    'a new member with a representative’s key': [withNewKey, (meeting) => meeting.certify(10)],
    'a member’s change to a representative’s key': [
      withNewKey,
      (meeting) => meeting.certify(5).register('replace', { from: keyOf(5), to: keyOf(LAWYER) }),
    ],
  },
  key_not_certified: { 'a representative’s own ballot': [() => withLawyer().call(), (meeting) => meeting.cast(keyOf(LAWYER))] },
  key_replaced: { 'a ballot with an old key': [() => withNewKey().call(), (meeting) => meeting.cast(keyOf(LAWYER), FIRST_PROXY)] },
  not_the_member: { 'a step with an old key': [withNewKey, (meeting) => meeting.step(LAWYER, 2, LEAVE, keyOf(LAWYER))] },
  not_a_member: { 'a proxy for somebody who was not admitted': [sitting, (meeting) => meeting.step(3, 7, grantTo(LAWYER))] },
  proxy_cap: { 'too many proxies for a representative': [withLawyer, (meeting) => meeting.step(4, 1, grantTo(LAWYER))] },
};

describe.each(Object.entries(FORGERIES))('%s', (code, forgeries) => {
  it.each(Object.entries(forgeries))('refuses %s', (_, [history, forged]) => {
    const meeting = history();
    expect(() => (typeof forged === 'function' ? forged(meeting) : meeting.proceed(forged))).toThrow(`: ${code}`);
  });
});

describe('the count of a vote', () => {
  const EDITION: Act = { do: 'determine', determination: { edition: 2 } };

  it('has the edition that its meeting had when it opened, and none of its own', () => {
    const meeting = sitting().call(MOTION, true).act(EDITION).call(OTHER, true);
    expect([...meeting.replay.votes.values()].map(({ determinations }) => determinations.edition)).toEqual([1, 2]);
    expect(() => sitting().act(EDITION, MOTION)).toThrow('invalid_edition');
  });

  it('knows who had voted ahead and did not attend', () => {
    const meeting = sitting().call(MOTION, true).cast(keyOf(1)).cast(keyOf(4)).act({ do: 'call vote' }, MOTION);
    expect([meeting.motion.aheadIn(0), meeting.motion.entitledIn(0).voters]).toEqual([{ voters: 1n, weight: 1n }, 3n]);
  });
});
