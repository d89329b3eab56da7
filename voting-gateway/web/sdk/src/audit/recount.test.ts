/** The recount of rankings and lists, the editions, and the people on closed lists (docs/SPEC.md, section 32). */
import { describe, expect, it } from 'vitest';

import type { Selection } from '../ballot/ballot.js';
import type { DefinedContest } from '../ballot/definition.js';
import type { Bylaws } from '../bylaws/types.js';
import { NO_TERMS } from '../sealing/charter.js';
import { writeBundle } from './bundle.js';
import type { LoadCounter } from './counter.js';
import { verifyCopy, verifyEverything } from './everything.js';
import { countSummary } from './outcomes.js';
import { type ContestReport, reportDigest } from './report.js';
import { compareRecount, reportOf } from './result.js';
import { counter, countOf, definitionOf, loadCounter, PLAIN, quiet, World } from './testing.js';

const contestOf = (method: DefinedContest['method'], seats: number, max: number, ...names: string[]): DefinedContest => ({
  ...PLAIN,
  title: 'Council',
  method,
  seats,
  max,
  options: names.map((name) => ({ name })),
});
const ranked = (...options: number[]): Selection => ({ ranking: options.map((option) => [option]) });
const marks = (...options: number[]): Selection => ({ marks: options });

/** An open election of one question, with five voters. */
class Council extends World {
  constructor(
    contest: DefinedContest,
    rules?: Bylaws,
    private readonly isLatest = false,
  ) {
    super(definitionOf({ secrecy: 'open', sealing: undefined, contests: [contest] }));
    if (rules) this.terms = { ...NO_TERMS, bylaws: [rules] };
  }

  override async enrol(): Promise<void> {
    if (this.isLatest) await this.determine({ edition: 2 });
    await this.act({ do: 'roll', size: 5n });
    await this.append(this.certification([1, 2, 3, 4, 5]));
  }

  async openWith(selections: Selection[]): Promise<this> {
    await this.open();
    await this.append(...selections.map((one, at) => this.vote(at + 1, one)));
    return this;
  }

  async certify(alter?: (contest: ContestReport) => void): Promise<this> {
    await this.close();
    await this.append();
    await this.tally(({ contests }) => alter?.(contests[0] ?? expect.unreachable()));
    return this;
  }

  async verified(load: LoadCounter = loadCounter, gateway = this.gateway()) {
    return (await verifyEverything(this.request(), gateway, quiet, load)).verified.ledger ?? expect.unreachable();
  }
}

const outcomeIn = async (council: Council) => (await council.verified()).count?.questions[0];
const namesOf = (recount?: { elected: { who: { name: string } }[] | null } | null) => recount?.elected?.map(({ who }) => who.name);

/** Gives a seat of the first option to the last. */
function moveSeat({ options }: ContestReport): void {
  const [first, last] = [options[0] ?? expect.unreachable(), options.at(-1) ?? expect.unreachable()];
  first.seats -= 1;
  last.seats += 1;
}

const PEOPLE = ['Ada', 'Bob', 'Cyd'];
const VOTES_FOR_LISTS = [marks(0), marks(0), marks(0), marks(0), marks(1)];

// In neither ranking do the first preferences show the winners.
describe.each<[DefinedContest, Selection[], object]>([
  [
    contestOf('scottish-stv', 2, 3, ...PEOPLE),
    [ranked(0, 2), ranked(0, 2), ranked(0, 2), ranked(0, 2), ranked(1)],
    { elected: [{ who: { name: 'Ada' } }, { who: { name: 'Cyd' } }] },
  ],
  [
    contestOf('schulze', 1, 3, ...PEOPLE),
    [ranked(0, 1), ranked(0, 1), ranked(2, 1), ranked(2, 1), ranked(1)],
    { elected: [{ who: { name: 'Bob' } }] },
  ],
  [contestOf('dhondt', 3, 1, 'Red', 'Blue'), VOTES_FOR_LISTS, { elected: null, lists: [{ name: 'Red', seats: 3 }] }],
])('$method', (contest, selections, recount) => {
  const held = async (isLatest: boolean, alter?: (contest: ContestReport) => void) =>
    (await new Council(contest, undefined, isLatest).openWith(selections)).certify(alter);

  it.each([1, 2])('is counted again under edition %i', async (edition) => {
    const council = await held(edition === 2);
    const count = { edition, isRecounted: true, report: council.replay.report, questions: [{ recount }] };
    expect((await council.verified()).count).toMatchObject(count);
    const request = { ...council.request(), genesis: council.genesisDigest };
    expect((await verifyCopy(request, council.gateway(), quiet, loadCounter)).ledger.count).toMatchObject(count);
  });

  it.each([1, 2])('shows that the authorities certified another winner under edition %i', async (edition) => {
    await expect((await held(edition === 2, moveSeat)).verified()).rejects.toThrow('other_winner');
  });

  it.each<[string, (contest: ContestReport) => unknown]>([
    ['order', ({ options }) => options.reverse()],
    ['deciding figure', ({ options }) => Object.assign(options[0] ?? {}, { total: { units: 99n, decimals: 0 } })],
    ['number of rankings', ({ counts }) => Object.assign(counts, { rankings: 9n })],
  ])('shows that they certified another %s', async (_, alter) => {
    await expect((await held(false, alter)).verified()).rejects.toThrow('wrong_report');
  });

  it('shows that they certified a lot that was never drawn', async () => {
    await expect((await held(false, ({ decidedByLot }) => decidedByLot.push(0))).verified()).rejects.toThrow('other_verdict');
  });

  it('shows that the server publishes another winner', async () => {
    const council = await held(false);
    const honest = council.bundle();
    const bundle = { [`/elections/${council.definition.id}/bundle?short=true`]: writeBundle(honest) };
    moveSeat(council.report?.contests[0] ?? expect.unreachable());
    await expect(council.verified(loadCounter, council.gateway(bundle))).rejects.toThrow('shown_winner');
  });

  it('claims no recount without a counter', async () => {
    const council = await held(false, moveSeat);
    const unchecked = { lacksCounter: true, count: { isRecounted: false, questions: [{ recount: null }] } };
    expect(await council.verified(async () => null)).toMatchObject(unchecked);
    expect((await verifyEverything(council.request(), council.gateway(), quiet)).verified.ledger).toMatchObject(unchecked);
  });
});

it('loads no counter before there is anything to count', async () => {
  const council = await new Council(PLAIN).openWith([marks(0)]);
  expect(await council.verified(async () => expect.unreachable())).not.toHaveProperty('lacksCounter');
});

describe('the editions', () => {
  const contest = contestOf('approval', 2, 2, 'Ada', 'None of the above', 'Bob');
  const selections = [marks(0, 1), marks(0, 1), marks(0, 1), marks(0), marks(2)];
  const rejecting = [marks(1), marks(1), marks(1), marks(0, 1), marks(1)];
  const held = async (ballots: Selection[], isLatest = false) =>
    (await new Council(contest, undefined, isLatest).openWith(ballots)).certify();

  it('show the other winners where today’s count differs', async () => {
    const outcome = await outcomeIn(await held(rejecting));
    expect(namesOf(outcome?.recount)).toEqual(['Ada']);
    expect(outcome?.today).toMatchObject({ elected: [], answers: ['None of the above'] });
  });

  it('show none where the winners are the same, or today’s count is the certified one', async () => {
    expect(await outcomeIn(await held(selections))).not.toHaveProperty('today');
    const outcome = await outcomeIn(await held(rejecting, true));
    expect([namesOf(outcome?.recount), outcome?.today]).toEqual([[], undefined]);
  });

  it('are known not to differ for a plain question', async () => {
    const plain = await (await new Council(PLAIN).openWith([marks(0)])).certify();
    expect((await plain.verified()).count?.isSameInAllEditions).toBe(true);
    expect((await (await held(selections)).verified()).count?.isSameInAllEditions).toBeUndefined();
  });

  it('differ where an earlier release certified a missed quorum by mistake', () => {
    const thresholds = { ...PLAIN.thresholds, majority: 'simple', quorum_of: 'weight' } as const;
    const definition = definitionOf({ contests: [{ ...contestOf('plurality', 1, 1, 'Ada', 'Bob'), thresholds }] });
    const tally = [{ options: [5n, 1n], ballots: 3n, weight: 6n, blank: 0n }];
    const { replay, counts } = countOf({ definition }, tally);
    const mistaken = reportOf(replay, tally, counts);
    for (const { verdict, options } of mistaken.contests) {
      Object.assign(verdict ?? expect.unreachable(), { quorum: 2n ** 64n - 1n });
      for (const line of options) line.seats = 0;
    }
    replay.report = reportDigest(mistaken);
    const summary = countSummary(replay, { tally, counts: compareRecount(replay, tally, counts, null) }, counter());
    const [question] = summary.questions;
    expect([summary.isSameInAllEditions, namesOf(question?.recount), namesOf(question?.today)]).toEqual([undefined, [], ['Ada']]);
  });

  it('are named once, before voting opens, and make a bundle of version 9', async () => {
    const council = await new Council(contest, undefined, true).openWith([marks(0)]);
    expect(new TextDecoder().decode(writeBundle(council.bundle()).subarray(0, 16))).toBe('voting/bundle/v9');
    await expect(council.determine({ edition: 2 })).rejects.toThrow('wrong_phase');
    const draft = new Council(contest);
    await draft.define();
    for (const edition of [1, 3]) await expect(draft.determine({ edition })).rejects.toThrow('invalid_edition');
    await draft.determine({ edition: 2 });
    await expect(draft.determine({ edition: 2 })).rejects.toThrow('invalid_edition');
  });
});

describe('vacant seats', () => {
  const vacantIn = async (council: Council, ...selections: Selection[]) =>
    (await (await (await council.openWith(selections)).certify()).verified()).count?.questions[0]?.recount?.vacant;
  const board = contestOf('plurality', 3, 3, 'Ada', 'Bob', 'Cyd', 'None of the above');

  it.each([undefined, { ties: ['lot'] } as Bylaws])('are those that nobody holds, under the rules %j', async (rules) => {
    expect(await vacantIn(new Council(board, rules, true), marks(0, 3), marks(0, 3), marks(0, 1, 2))).toBe(2);
    expect(await vacantIn(new Council(board, rules, true), marks(0, 1, 2))).toBe(0);
  });

  it('are not found where lists hold every seat, or an answer has won', async () => {
    expect(await vacantIn(new Council(contestOf('dhondt', 3, 1, 'Red', 'Blue')), marks(0))).toBe(0);
    expect(await vacantIn(new Council(PLAIN), marks(0))).toBeUndefined();
  });
});

describe('people on closed lists', () => {
  const candidates = [...PEOPLE.map((name) => ({ name, list: 'Red' })), { name: 'Dan', list: 'Blue' }];
  const opened = () =>
    new Council(contestOf('dhondt', 2, 1, 'Red', 'Blue'), { lists: { label: 'list' }, candidates }).openWith(VOTES_FOR_LISTS);
  const correct = (council: Council, person: number, corrected: string) =>
    council.act({ do: 'correct', correction: { place: { kind: 'person', question: 0, person }, corrected, note: '' } });

  it('can withdraw, so that the next one moves up', async () => {
    const council = await opened();
    await council.determine({ contest: 0, person: 0, reason: 'Moved away' });
    for (const person of [0, 4]) {
      await expect(council.determine({ contest: 0, person, reason: 'Again' })).rejects.toThrow('no_such_person');
    }
    await expect(council.determine({ contest: 0, person: 1, reason: '' })).rejects.toThrow('invalid_reason');
    const { incidents, count } = await (await council.certify()).verified();
    expect(incidents).toEqual([{ kind: 'listWithdrawal', title: 'Council', name: 'Ada', reason: 'Moved away' }]);
    expect(namesOf(count?.questions[0]?.recount)).toEqual(['Bob', 'Cyd']);
    expect(count?.questions[0]?.rules?.join(' ')).toMatch(/list/);
  });

  it('can be corrected, but not into one another', async () => {
    const council = await opened();
    await correct(council, 0, 'Adah');
    for (const name of ['Ada', 'Adah']) await expect(correct(council, 1, name)).rejects.toThrow('invalid_correction');
    await expect(correct(council, 4, 'Eve')).rejects.toThrow('invalid_correction');
    expect(new TextDecoder().decode(writeBundle(council.bundle()).subarray(0, 16))).toBe('voting/bundle/v9');
    expect((await council.verified()).incidents).toMatchObject([{ place: { kind: 'person' }, original: 'Ada', corrected: 'Adah' }]);
  });
});

describe('figures', () => {
  const definition = definitionOf({ contests: [contestOf('approval', 1, 2, 'Ada', 'Bob')] });

  it('stay exact beyond the numbers of JavaScript', () => {
    const many = 2n ** 60n;
    const sums = { options: [many, many + 1n], ballots: 9n, weight: many + 1n, blank: 0n };
    const [count] = countOf({ definition }, [sums]).counts;
    expect([count?.seats, count?.totals[1]?.units]).toEqual([[0, 1], many + 1n]);
  });

  it('leave those who only voted ahead out of the attendance, under the second edition', () => {
    const terms = { ...NO_TERMS, bylaws: [{ conditions: [{ measure: 'attendance', needs: 'at least 8' }] } satisfies Bylaws] };
    const seats = (edition: 1 | 2) => {
      const sums = { options: [5n, 1n], ballots: 6n, weight: 6n, blank: 0n };
      const change = { aheadIn: () => ({ voters: 3n, weight: 3n }) };
      return countOf({ definition, terms, edition, change }, [sums]).counts[0]?.seats;
    };
    expect([seats(1), seats(2)]).toEqual([
      [1, 0],
      [0, 0],
    ]);
  });
});

describe('paper that is counted alone, beside one sealed ballot', () => {
  const change = { unopenedIn: () => ({ voters: 1n, weight: 1n }) };
  const effectOn = (contest: DefinedContest, ...votes: bigint[]) => {
    const weight = votes.reduce((sum, one) => sum + one, 1n);
    const rankings = contest.max > 1 ? votes.map((pile, option) => ({ ranking: [[option]], weight: pile })) : [];
    const sums = { options: votes, ballots: weight, weight, blank: 0n, invalid: 1n, rankings };
    const [question] = countOf({ definition: definitionOf({ contests: [contest] }), change }, [sums]).summary.questions;
    return [question?.unopened, question?.isWithheld];
  };

  it.each<[DefinedContest['method'], number, bigint[], string]>([
    ['plurality', 1, [6n, 2n], 'harmless'],
    ['instant-runoff', 2, [6n, 2n], 'harmless'],
    ['schulze', 2, [6n, 2n], 'harmless'],
    ['borda', 2, [6n, 2n], 'not-ruled-out'],
    ['plurality', 1, [3n, 2n], 'decisive'],
    ['instant-runoff', 2, [3n, 2n], 'decisive'],
  ])('%s with up to %i marks and %s is %s', (method, max, votes, effect) => {
    const contest = { ...contestOf(method, 1, max, 'Ada', 'Bob'), thresholds: { ...PLAIN.thresholds, ties: 'fail' as const } };
    expect(effectOn(contest, ...votes)).toEqual([effect, effect === 'decisive']);
  });
});
