/** Test support: an in-memory network and gateway that run a sealed election from definition to result. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import * as program from '../../../src/pages/verify/program/recounter.js';
import type { BallotContent, Selection } from '../ballot/ballot.js';
import { toBase64 } from '../ballot/base64.js';
import { concat, encode, hex, unhex } from '../ballot/codec.js';
import type { DefinedContest, Definition } from '../ballot/definition.js';
import { genesis as genesisCodec, type Genesis } from '../ballot/genesis.js';
import { blockHash, type Header } from '../ballot/ledger.js';
import { publicKey, sign } from '../ballot/strict.js';
import { certify, network, trustRootOf } from '../ballot/testing.js';
import { Ceremony, Dealer } from '../sealing/ceremony/index.js';
import { formatOf, NO_TERMS, type Terms } from '../sealing/charter.js';
import { decrypt } from '../sealing/decrypt.js';
import type { MixStep } from '../sealing/mix/messages.js';
import type { ContestMix } from '../sealing/mix/state.js';
import { type Cheat, sharesOf, shuffle } from '../sealing/mix/testing.js';
import { Sealer } from '../sealing/seal.js';
import { draws } from '../sealing/testing.js';
import type { Roll } from './audiences.js';
import { type FetchBytes, keyId } from './board.js';
import { type Bundle, writeBundle } from './bundle.js';
import type { Counter, LoadCounter } from './counter.js';
import type { Determination, Edition } from './determinations.js';
import { chainOf, ElectionReplay } from './election.js';
import { type Act, type Entry, entryCodec, signatureOf } from './entries.js';
import { type AuditRequest, counted, verifyEverything } from './everything.js';
import { digestOf, leafOf, digestOfParts, rootOf } from './hashing.js';
import { replayLedger } from './ledger.js';
import { MeetingReplay } from './meeting.js';
import { countSummary } from './outcomes.js';
import { recount } from './recount.js';
import { type Report, reportDigest } from './report.js';
import { reportOf } from './result.js';
import { addUpSealed } from './seals.js';
import type { Sums } from './selection.js';
import { talliedSums } from './tallied.js';

let loaded: Counter | undefined;

/** Returns the counter that the pages use. */
export function counter(): Counter {
  if (!loaded) program.initSync({ module: readFileSync(join(import.meta.dirname, '../../../src/pages/verify/program/recounter_bg.wasm')) });
  loaded = program;
  return loaded;
}

export const loadCounter: LoadCounter = async () => counter();

/** Ignores progress. */
export const quiet = async (): Promise<void> => undefined;

/** What a verifier expects who trusts the bundle's own genesis. */
export function expectedOf({ opening }: Bundle, id = opening.election) {
  const genesis = digestOf('voting/genesis/v1', genesisCodec, opening.genesis);
  return { id, genesis, chain: chainOf(genesis, opening.partition) };
}

export const replayed = (bundle: Bundle) => replayLedger(bundle, expectedOf(bundle), quiet);

/** What a count needs of an election that never took place. Ten voters are entitled, unless `roll` says otherwise. */
interface Imagined {
  definition: Definition;
  terms?: Terms;
  roll?: Roll;
  seed?: string;
  edition?: Edition;
  change?: Partial<ElectionReplay>;
}

/** Counts a tally without a ledger. */
export function countOf({ definition, terms = NO_TERMS, roll = { voters: 10n, weight: null }, seed = '00'.repeat(32), edition = 1, change }: Imagined, tally: Sums[]) {
  const replay = new ElectionReplay(definition.id, '', new Set(), { number: 0, of: 1 });
  const tallied = talliedSums(terms, definition.contests.length);
  Object.assign(replay, { definition, terms, tallied, seed, rollSize: roll.voters, rollWeight: roll.weight }, change);
  replay.determinations.edition = edition;
  const counts = recount(counter(), replay, tally);
  return { replay, counts, summary: countSummary(replay, { tally, counts }, counter()) };
}

const ID = '7a'.repeat(16);
const seed = (number: number): Uint8Array => new Uint8Array(32).fill(number);
const OFFICER = seed(100);
const REGISTRAR = seed(90);
const trusteeSeed = (number: number): Uint8Array => seed(50 + number);
export const voterSeed = (number: number): Uint8Array => seed(20 + number);
export const pseudonymOf = (voter: number): string => hex(seed(200 + voter));

export const PLAIN: DefinedContest = {
  title: 'Shall we?',
  method: 'plurality',
  seats: 1,
  min: 1,
  max: 1,
  allow_blank: true,
  max_score: 0,
  thresholds: { majority: 'most-votes', quorum_percent: 0 },
  withdrawn: [],
  options: [{ name: 'Yes' }, { name: 'No' }],
};

export const definitionOf = (change: Partial<Definition> = {}): Definition => ({
  id: ID,
  title: 'Shed',
  description: '',
  contests: [PLAIN],
  start_date: '2030-01-01T00:00:00.000Z',
  end_date: '2030-01-02T00:00:00.000Z',
  timing: 'officer',
  revote: 'last-counts',
  secrecy: 'sealed',
  results: 'public',
  registrar: hex(publicKey(REGISTRAR)),
  created_by: 'Office',
  sealing: { threshold: 2, min_ballots: 3, trustees: [1, 2, 3].map((number) => ({ name: `Trustee ${number}`, key: hex(publicKey(trusteeSeed(number))) })) },
  ...change,
});

export class World {
  readonly genesis: Genesis = network(4, 3);
  readonly genesisDigest = digestOf('voting/genesis/v1', genesisCodec, this.genesis);
  readonly chain: string;
  readonly blocks: Bundle['blocks'] = [];
  replay: MeetingReplay;
  report: Report | null = null;
  terms: Terms = NO_TERMS;
  /** The time of block 0. Each block takes a millisecond. */
  clock = 2_000_000_000_000n;
  /** Entries that cast ballots, as the board has them. */
  ballots: Uint8Array[] = [];
  private parent = { view: 0n, hash: '00'.repeat(32) };
  private sequences = new Map<number, number>();
  private random = draws('world');

  /** The authorities certify the election on this chain, whichever one its id names. */
  constructor(
    readonly definition: Definition = definitionOf(),
    private readonly partition = 0,
  ) {
    this.chain = chainOf(this.genesisDigest, partition);
    this.replay = new MeetingReplay(definition.id, this.chain, new Set(this.genesis.officers.map(({ key }) => key)), { number: partition, of: 1 });
  }

  /** Puts entries into the next block. */
  async append(...entries: Entry[]): Promise<void> {
    const height = BigInt(this.blocks.length + 1);
    this.replay.begin({ height, time: this.clock + height, epoch: this.genesis.epoch }, this.parent.hash);
    const items = entries.map((entry) => ({ own: encode(entryCodec, entry) }));
    const hashes = items.map(({ own }) => digestOfParts('voting/entry/v1', own));
    for (const [at, entry] of entries.entries()) this.replay.apply(entry, hashes[at] ?? '');
    for (const [at, entry] of entries.entries()) if (entry.kind === 'cast') this.ballots.push(items[at]?.own ?? new Uint8Array());
    const header: Header = {
      chain: this.chain,
      epoch: 0,
      view: height,
      height,
      parent: this.parent,
      payloadRoot: hex(rootOf(hashes.map((hash) => leafOf(unhex(hash))))),
      entries: entries.length,
      stateRoot: hex(this.replay.summaryLeaf()),
      timestamp: this.clock + height,
      preference: null,
      successor: null,
    };
    this.parent = { view: height, hash: await blockHash(header) };
    const statement = { kind: 'finalize', view: height, block: this.parent.hash } as const;
    this.blocks.push({ header, certificate: certify(this.chain, statement, [0, 1, 2]), tail: [], items });
  }

  signed(entry: Omit<Entry, 'signature'>, secret: Uint8Array): Entry {
    const unsigned = { ...entry, signature: '00'.repeat(64) } as Entry;
    return { ...unsigned, signature: hex(sign(secret, signatureOf(unsigned).bytes)) };
  }

  act(act: Act, officer = OFFICER): Promise<void> {
    const content = { chain: this.chain, election: this.definition.id, sequence: this.replay.acts + 1, act, officer: hex(publicKey(officer)) };
    return this.append(this.signed({ kind: 'act', content } as Entry, officer));
  }

  certification(numbers: readonly number[], weight = 1n): Entry {
    const voters = numbers.map((number) => ({ pseudonym: pseudonymOf(number), key: hex(publicKey(voterSeed(number))), weight }));
    return this.signed({ kind: 'certify', content: { chain: this.chain, election: this.definition.id, voters, registrar: hex(publicKey(REGISTRAR)) } } as Entry, REGISTRAR);
  }

  /** Returns an entry that replaces voter key `from` with voter key `to`. */
  replacementEntry(from: number, to: number): Entry {
    const [old, next] = [from, to].map((number) => hex(publicKey(voterSeed(number))));
    const content = { chain: this.chain, election: this.definition.id, from: old, to: next, registrar: hex(publicKey(REGISTRAR)) };
    return this.signed({ kind: 'replace', content } as Entry, REGISTRAR);
  }

  /** A sealed ballot of a voter, for an option, blank, or with a selection for each contest. */
  prepared(voter: number, choice: number | null | Selection[]) {
    if (!this.replay.seal) throw new Error('there is no key yet');
    const sequence = (this.sequences.get(voter) ?? 0) + 1;
    this.sequences.set(voter, sequence);
    const selections: Selection[] = Array.isArray(choice) ? choice : [choice === null ? 'blank' : { marks: [choice] }];
    return new Sealer(this.replay.seal.sealing).seal(hex(publicKey(voterSeed(voter))), sequence, selections, this.random);
  }

  castEntry(voter: number, choice: number | null | Selection[]): Entry {
    return this.ballotEntry(voter, this.prepared(voter, choice).cast());
  }

  /** A voter's ballot, sealed if the election is. */
  vote(voter: number, ...selections: Selection[]): Entry {
    if (this.replay.seal) return this.castEntry(voter, selections);
    return this.ballotEntry(voter, { election: this.definition.id, context: this.replay.ballotContext, voter: '', sequence: 1, selections });
  }

  determine(determination: Determination): Promise<void> {
    return this.act({ do: 'determine', determination });
  }

  /** Casts any content in a voter's name. */
  ballotEntry(voter: number, content: BallotContent): Entry {
    return this.signed({ kind: 'cast', content: { ...content, voter: hex(publicKey(voterSeed(voter))) } } as Entry, voterSeed(voter));
  }

  challengeEntry(voter: number, choice: number | Selection[]): Entry {
    const content = this.prepared(voter, choice).challenge();
    return this.signed({ kind: 'challenge', content } as Entry, voterSeed(voter));
  }

  define(): Promise<void> {
    const charter = { definition: this.definition, terms: this.terms };
    return this.act(formatOf(charter) === 1 ? { do: 'define', definition: this.definition } : { do: 'define with terms', charter });
  }

  /** Sets the roll, and certifies three voters. */
  async enrol(): Promise<void> {
    await this.act({ do: 'roll', size: 4n });
    await this.append(this.certification([1, 2, 3]));
  }

  /** From the draft to an open election. */
  async open(absent: readonly number[] = []): Promise<this> {
    await this.define();
    await this.enrol();
    await this.act({ do: 'advance', to: 'ready' });
    for (;;) {
      const ceremony = this.replay.ceremony;
      if (!ceremony || ceremony.phase === 'done') break;
      const next = ceremony.missing().find((number) => !absent.includes(number));
      if (next === undefined) {
        await this.act({ do: 'close ceremony phase' });
        continue;
      }
      const message = this.dealer(next).nextStep(ceremony);
      if (!message) throw new Error('nothing to say');
      await this.append(this.trusteeEntry(next, { message }));
    }
    await this.act({ do: 'advance', to: 'scheduled' });
    await this.act({ do: 'advance', to: 'open' });
    return this;
  }

  dealer(number: number): Dealer {
    const { ceremony } = this.replay;
    if (!ceremony) throw new Error('there is no ceremony');
    return Dealer.ofKey(ceremony.setup, trusteeSeed(number));
  }

  trusteeEntry(number: number, step: object): Entry {
    const content = { chain: this.chain, election: this.definition.id, step, trustee: hex(publicKey(trusteeSeed(number))) };
    return this.signed({ kind: 'trustee', content } as Entry, trusteeSeed(number));
  }

  close(): Promise<void> {
    return this.act({ do: 'advance', to: 'closed' });
  }

  async sums() {
    const { seal } = this.replay;
    if (!seal) throw new Error('there is no key');
    return addUpSealed(this.replay, seal, quiet);
  }

  /** The first mixed contest. */
  get mix(): ContestMix {
    const [mix] = this.replay.mixing?.mixes ?? [];
    if (!mix) throw new Error('there is nothing to mix');
    return mix;
  }

  private get list() {
    return this.mix.attempts.findLast(({ isComplete }) => isComplete)?.parts.flatMap(({ outputs }) => outputs) ?? this.mix.first;
  }

  /** The steps of a trustee's mix of the current list. */
  shuffleBy(number: number, cheat?: Cheat) {
    return shuffle(this.mix.setting, number, this.list, this.random, cheat);
  }

  sharesBy(number: number, cheat?: (shares: string[]) => unknown) {
    return sharesOf(this.mix.setting, this.dealer(number).finish(this.replay.ceremony as Ceremony), this.list, this.random, cheat);
  }

  /** Records a trustee's mix steps, one in each block. */
  async send(number: number, steps: readonly MixStep[]): Promise<void> {
    for (const mix of steps) await this.append(this.trusteeEntry(number, { mix }));
  }

  async decryptBy(...numbers: number[]): Promise<void> {
    const aggregate = await this.sums();
    for (const number of numbers) {
      const part = decrypt(this.dealer(number).finish(this.replay.ceremony as Ceremony), aggregate, 1, this.random);
      await this.append(this.trusteeEntry(number, { part }));
    }
  }

  /** Certifies the report, as the authorities would. Dishonest ones `alter` it first. */
  async tally(alter?: (report: Report) => void): Promise<void> {
    const { tally: sums } = await counted(this.replay, this.definition, quiet);
    if (!sums) throw new Error('not decrypted');
    this.report = reportOf(this.replay, sums, recount(counter(), this.replay, sums));
    alter?.(this.report);
    await this.act({ do: 'tally', report: reportDigest(this.report) });
  }

  bundle(): Bundle {
    const { replay } = this;
    return {
      opening: { genesis: this.genesis, partition: this.partition, handovers: [], election: this.definition.id },
      blocks: [...this.blocks],
      closing: {
        manifest: {
          blocks: BigInt(this.blocks.length),
          certificates: BigInt(this.blocks.length),
          foreign: 0n,
          acts: BigInt(replay.acts),
          certifications: BigInt(replay.certifications),
          ballots: BigInt(replay.ballots.size),
          rollSize: replay.rollSize,
          certified: BigInt(replay.voters.size),
          voted: BigInt(replay.voted.length),
          phase: replay.phase,
        },
        path: [],
        report: this.report,
      },
    };
  }

  /** A board of these entries, signed by these authorities. */
  checkpoint(entries: readonly Uint8Array[] = this.ballots, signers = [0, 1, 2]): string {
    const origin = `voting/${this.chain}/${this.definition.id}`;
    const text = `${origin}\n${entries.length}\n${toBase64(rootOf(entries.map(leafOf)))}\n`;
    const lines = signers.map((number) => {
      const secret = seed(number + 1);
      const id = keyId(origin, publicKey(secret));
      return `— ${origin} ${toBase64(concat(id, sign(secret, new TextEncoder().encode(text))))}\n`;
    });
    return `${text}\n${lines.join('')}`;
  }

  published(): object {
    return {
      report: this.replay.report,
      contests: (this.report?.contests ?? []).map(({ counts, options }, contest) => ({
        ballots: Number(counts.ballots),
        weight: Number(counts.weight),
        blank: Number(counts.blank),
        options: options.map(({ option, name, votes, seats }) => ({ id: `${contest}-${option}`, name, votes: Number(votes), seats })),
      })),
    };
  }

  /** Returns a fake gateway. `exchanged` overrides its responses by path. */
  gateway(exchanged: Record<string, Uint8Array | null> = {}): FetchBytes {
    const width = this.ballots.length;
    const tile = (level: string) => `/board/${this.definition.id}/tile/${level}/000.p/${width}`;
    const answers: Record<string, Uint8Array | null> = {
      [`/board/${this.definition.id}/checkpoint`]: new TextEncoder().encode(this.checkpoint()),
      [tile('0')]: concat(...this.ballots.map(leafOf)),
      [tile('entries')]: entriesTile(this.ballots),
      [`/elections/${this.definition.id}/bundle?short=true`]: writeBundle(this.bundle()),
      [`/elections/${this.definition.id}/results`]: new TextEncoder().encode(JSON.stringify(this.published())),
      ...exchanged,
    };
    return async (path) => {
      const answer = answers[path];
      if (answer === undefined) throw new Error(`nothing at ${path}`);
      return answer;
    };
  }

  request(): AuditRequest {
    const { shortCeremony: _, sharedKey: __, ...statutes } = this.terms;
    return { id: this.definition.id, chain: this.chain, definition: this.definition, statutes, phase: this.replay.phase, trusted: trustRootOf(encode(genesisCodec, this.genesis)) };
  }

  /** Verifies everything that the gateway serves, and returns what was found on the ledger. */
  async ledgerSummary(request = this.request()) {
    return (await verifyEverything(request, this.gateway(), quiet, loadCounter)).verified.ledger;
  }
}

export const entriesTile = (entries: readonly Uint8Array[]): Uint8Array => concat(...entries.flatMap((entry) => [Uint8Array.of(entry.length >> 8, entry.length & 255), entry]));

/** An election that was counted: three ballots, one of them replaced, one opened, one trustee absent at the decryption. */
export async function countedWorld(world = new World()): Promise<World> {
  await world.open();
  await world.append(world.castEntry(1, 0), world.castEntry(2, 1));
  await world.append(world.challengeEntry(3, 0), world.castEntry(3, null));
  await world.append(world.castEntry(2, 0));
  await world.close();
  await world.decryptBy(1, 3);
  await world.tally();
  return world;
}
