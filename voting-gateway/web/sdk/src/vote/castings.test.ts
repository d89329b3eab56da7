// Drives two people's ballots through a bad network, reloads and a closing vote. A failure names its seed and its steps.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Problem } from '../api/problem.js';
import type { BallotStatus, Election, Receipt } from '../api/types.js';
import type { ReceiptCheck, SignedBallot } from '../ballot/index.js';
import { numbers } from '../ballot/testing.js';
import { delayOf, isFailure, isUnderWay } from './cast.js';
import { type Casting, Castings, type FilledBallot, isSameSlot, isSettled, type Note, type Slot } from './castings.js';
import type { Fate } from './fate.js';
import type { CastSeams } from './run.js';
import { isSuccess } from './success.js';

const SEEDS = 150;
const STEPS = 70;
const PEOPLE = ['Ada', 'Ben'];
const SLOTS: Slot[] = [
  { vote: 'boat', proxy: 0 },
  { vote: 'boat', proxy: 1, for: 'Cem' },
  { vote: 'shed', proxy: 0 },
];
const lost = () => new Problem({ code: 'network', status: 0 });

/** One press of the button, as the test sees it from outside the machine. */
interface Press {
  person: string;
  slot: Slot;
  hash: string;
  /** Whether a valid receipt has reached the page. */
  isProven: boolean;
  /** Whether the page can know that it was not recorded. */
  hasFailed: boolean;
  /** Whether the voter has dismissed its notice, or voted again in sight of it. */
  isAcknowledged: boolean;
  isSigned: boolean;
}

interface Request {
  /** Has the gateway handle it, and returns what brings the answer to the page. */
  handle(): () => void;
  fail(): void;
}

/** A gateway, a network, and one tab that two people share. */
class World {
  readonly presses: Press[] = [];
  readonly ledger = new Set<string>();
  readonly closed = new Set<string>();
  readonly requests: Request[] = [];
  readonly wallet = new Map<string, SignedBallot>();
  readonly receipts = new Map<string, Receipt>();
  readonly journals = new Map<string, string>();
  /** What the page has heard of recorded ballots. */
  readonly fates = new Map<string, Fate>();
  /** What a page must never do, noted where throwing would only fail a request. */
  readonly wrongs: string[] = [];
  person = 'Ada';
  isOffline = false;
  forges = false;
  castings = new Castings({ seams: vi.fn(), stored: vi.fn(), readJournal: () => [], writeJournal: vi.fn() });
  private visit = 0;

  async load(person: string): Promise<void> {
    this.castings.abandon();
    this.visit += 1;
    this.person = person;
    this.fates.clear();
    for (const press of this.presses) press.hasFailed ||= !press.isSigned;
    this.castings = new Castings({
      seams: (slot, filled) => this.seams(person, slot, filled),
      stored: async (slot) => this.wallet.get(placeOf(person, slot)) ?? null,
      readJournal: () => JSON.parse(this.journals.get(person) ?? '[]') as Note[],
      writeJournal: (notes) => void this.journals.set(person, JSON.stringify(notes)),
    });
    await this.castings.resume(SLOTS);
  }

  shown = (slot: Slot): Casting[] => this.castings.current().filter((one) => isSameSlot(one.slot, slot));
  pressed = (slot: Slot): Press[] => this.presses.filter((one) => one.person === this.person && one.slot === slot);

  /** Presses the button, which a page offers only while nothing in the slot is unsettled. */
  cast(slot: Slot, isReviewed: boolean): void {
    if (!this.shown(slot).every(isSettled)) return;
    for (const press of this.pressed(slot)) press.isAcknowledged = true;
    const number = this.presses.length;
    const hash = `${this.person} ${number}`;
    this.presses.push({
      person: this.person,
      slot,
      hash,
      isProven: false,
      hasFailed: false,
      isAcknowledged: false,
      isSigned: false,
    });
    const filled = { slot, election: {} as Election, selections: [{ marks: [number] }], certified: hash };
    if (isReviewed) {
      // The voter has changed their mind once, and the first choice must never be sent.
      this.castings.prepare({ ...filled, selections: ['blank'], certified: 'never confirmed' }).discard();
      this.castings.prepare(filled);
    }
    this.castings.cast(filled);
  }

  dismiss(slot: Slot): void {
    for (const { id, state } of this.shown(slot)) {
      if (!isFailure(state)) continue;
      for (const press of this.pressed(slot)) press.isAcknowledged = true;
      this.castings.dismiss(id);
    }
  }

  private seams(person: string, slot: Slot, filled?: FilledBallot): CastSeams {
    const { visit } = this;
    const place = placeOf(person, slot);
    const note = (hash: string, change: Partial<Press>): void => {
      const press = this.presses.find((one) => one.hash === hash);
      if (press && visit === this.visit) Object.assign(press, change);
    };
    const receiptOf = (hash: string) => ({ ballot_hash: hash, proof: this.forges ? 'forged' : 'valid' }) as Receipt;
    return {
      prepare: async () => {
        const hash = filled?.certified ?? '';
        await this.ask(() => undefined);
        note(hash, { isSigned: true });
        return { hash, electionId: slot.vote } as SignedBallot;
      },
      send: async ({ hash }) => {
        if (!hash.startsWith(this.person)) this.wrongs.push(`${this.person}'s page has sent “${hash}”`);
        const receipt = await this.ask(() => {
          if (!this.closed.has(slot.vote)) this.ledger.add(hash);
          return this.ledger.has(hash) && receiptOf(hash);
        });
        if (receipt) return { outcome: 'recorded', receipt };
        note(hash, { hasFailed: true });
        throw new Problem({ code: 'just_closed', status: 409 });
      },
      status: ({ hash }) => this.ask(() => ({ status: this.ledger.has(hash) ? 'final' : 'unknown' }) as BallotStatus),
      receipt: ({ hash }) => this.ask(() => receiptOf(hash)),
      verify: async ({ proof, ballot_hash: ballotHash }) => {
        if (proof === 'valid') note(ballotHash, { isProven: true });
        return { verdict: proof === 'valid' ? 'recorded' : 'invalid', ballotHash, electionId: slot.vote } as ReceiptCheck;
      },
      storeReceipt: (receipt) => void this.receipts.set(place, receipt),
      save: async (ballot) => void this.wallet.set(place, ballot),
      clear: async () => void this.wallet.delete(place),
      open: () => Promise.reject(lost()),
      forget: () => undefined,
      isOffline: () => this.isOffline,
    };
  }

  private ask<T>(handle: () => T): Promise<T> {
    if (this.isOffline) return Promise.reject(lost());
    return new Promise((resolve, reject) => {
      this.requests.push({
        handle() {
          const answer = handle();
          return () => resolve(answer);
        },
        fail: () => reject(lost()),
      });
    });
  }
}

const placeOf = (person: string, { vote, proxy }: Slot): string => `${person} ${vote} ${proxy}`;

/** Returns the laws that the page breaks now. */
function brokenLaws(world: World): string[] {
  const broken = [...world.wrongs];
  for (const slot of SLOTS) {
    const law = (name: string, holds: boolean): void => void (holds || broken.push(`${placeOf(world.person, slot)}: ${name}`));
    const shown = world.shown(slot);
    const presses = world.pressed(slot);
    const last = presses.at(-1);
    const receipt = world.receipts.get(placeOf(world.person, slot));
    const fate = world.fates.get(receipt?.ballot_hash ?? '');

    const isProven = presses.some((press) => press.isProven && press.hash === receipt?.ballot_hash);
    const isInDoubt = last !== undefined && !last.isProven && !last.hasFailed && !last.isAcknowledged;
    const deserved = isProven && !isInDoubt && (fate ?? 'counts') === 'counts';
    law(
      'success is shown exactly when it is deserved',
      isSuccess({ isVerified: receipt?.proof === 'valid', fate, castings: shown }) === deserved,
    );

    const isOwed = last !== undefined && !last.isProven && !last.isAcknowledged;
    law(
      'there is word of a ballot exactly while it is owed',
      shown.filter(({ state }) => state.at !== 'recorded').length === Number(isOwed),
    );

    for (const { state } of shown) {
      const press = presses.find(({ hash }) => 'ballot' in state && hash === state.ballot.hash);
      if ('ballot' in state) law('the ballot is this person’s', press !== undefined);
      if (state.at === 'recorded') law('a recorded ballot is proven', press?.isProven === true && world.ledger.has(press.hash));
      const isDenied = delayOf(state) === 'unsent' || state.at === 'unsent' || state.at === 'refused';
      if (isDenied) law('a ballot that is called unsent or refused is not on the ledger', !world.ledger.has(last?.hash ?? ''));
    }
  }
  return broken;
}

/** What can happen next, and how often. */
function eventsOf(world: World, random: () => number): [name: string, weight: number, happen: () => unknown][] {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
  const take = (): Request | undefined => world.requests.splice(Math.floor(random() * world.requests.length), 1)[0];
  const loseAnswer = (): void => {
    const request = take();
    request?.handle();
    request?.fail();
  };
  const loseWallet = (): Promise<void> => {
    world.wallet.clear();
    return world.load(world.person);
  };
  const hearFate = (): void => {
    const receipt = world.receipts.get(placeOf(world.person, pick(SLOTS)));
    if (receipt) world.fates.set(receipt.ballot_hash, pick<Fate>(['counts', 'replaced-elsewhere', 'struck']));
  };
  return [
    ['cast', 10, () => world.cast(pick(SLOTS), random() < 0.5)],
    ['answer', 36, () => take()?.handle()()],
    ['lose a request', 6, () => take()?.fail()],
    ['lose an answer', 6, loseAnswer],
    ['wait', 12, () => vi.advanceTimersByTime(pick([500, 3_000, 16_000]))],
    ['go offline or online', 5, () => Object.assign(world, { isOffline: random() < 0.4 }).castings.checkAgain()],
    ['reload', 4, () => world.load(world.person)],
    ['reload without the wallet', 1, loseWallet],
    ['change the person', 3, () => world.load(pick(PEOPLE))],
    ['close a vote', 2, () => world.closed.add(pick(SLOTS).vote)],
    ['forge receipts or stop', 2, () => Object.assign(world, { forges: random() < 0.4 })],
    ['dismiss', 4, () => world.dismiss(pick(SLOTS))],
    ['hear of a fate', 3, hearFate],
  ];
}

/** Lets every promise settle. The clock stays as it is. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it('shows success exactly when it is deserved, and never drops a ballot without a word', async () => {
  const reached = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = numbers(seed);
    // Neighbouring seeds begin with nearly the same numbers.
    for (let draw = 0; draw < 5; draw++) random();
    vi.spyOn(Math, 'random').mockImplementation(random);
    const world = new World();
    const events = eventsOf(world, random).flatMap((event) => Array.from({ length: event[1] }, () => event));
    const steps: string[] = [];
    const take = async (name: string, happen: () => unknown): Promise<void> => {
      steps.push(name);
      await happen();
      await settle();
      for (const { state } of world.castings.current()) reached.add(`${state.at} ${delayOf(state) ?? ''}`.trim());
      const broken = brokenLaws(world);
      if (broken.length > 0) expect.fail(`seed ${seed}: ${broken.join('; ')}, after: ${steps.join(', ')}`);
    };

    await world.load('Ada');
    for (let step = 0; step < STEPS; step++) {
      const [name, , happen] = events[Math.floor(random() * events.length)] as (typeof events)[number];
      await take(name, happen);
    }

    // Once the network works, every ballot comes to an end by itself, for whoever is there and whoever comes back.
    Object.assign(world, { isOffline: false, forges: false });
    for (const person of [undefined, ...PEOPLE]) {
      if (person) await take(`${person} returns`, () => world.load(person));
      for (let round = 0; world.castings.current().some(({ state }) => isUnderWay(state)); round++) {
        expect(round, `seed ${seed}: a ballot is stuck`).toBeLessThan(20);
        await take('answer all', () => world.requests.splice(0).map((request) => request.handle()()));
        if (world.requests.length === 0) await take('wait', () => vi.advanceTimersByTime(10_000));
      }
    }
    world.castings.abandon();
    expect(vi.getTimerCount(), `seed ${seed}: timers are left`).toBe(0);
  }
  const endings = ['recorded', 'refused', 'unproven', 'unsent', 'untraced'];
  expect([...reached]).toEqual(expect.arrayContaining([...endings, 'preparing unsent', 'unknown unsent', 'unknown unknown']));
});

it('remembers an invalid receipt while the ballot is checked again, until a valid one arrives', async () => {
  const world = new World();
  const noted = () => (JSON.parse(world.journals.get('Ada') ?? '[]') as Note[]).map(({ problem }) => problem.code);
  const answerAll = async (): Promise<void> => {
    await settle();
    while (world.requests.length > 0) {
      world.requests.shift()?.handle()();
      await settle();
    }
  };
  world.forges = true;
  await world.load('Ada');
  world.cast(SLOTS[0] as Slot, false);
  await answerAll();
  expect(noted()).toEqual(['receipt_invalid']);

  await world.load('Ada');
  expect(world.requests).toHaveLength(1);
  expect(noted()).toEqual(['receipt_invalid']);
  world.forges = false;
  await answerAll();
  expect(noted()).toEqual([]);
});
