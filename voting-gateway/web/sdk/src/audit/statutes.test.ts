/** Elections with questions, audiences and paper, and a forgery of each rule that authorities who accept anything could certify. */
import { describe, expect, it } from 'vitest';

import { absent } from '../ballot/absent.js';
import type { Selection } from '../ballot/ballot.js';
import type { DefinedContest, Definition } from '../ballot/definition.js';
import { PLAIN_QUESTION, type Precedence, type Question, type RequiredMajority } from '../ballot/statutes.js';
import { NO_TERMS, SHORT_CEREMONY, type Terms } from '../sealing/charter.js';
import type { Act, PaperFigures, PaperStep } from './entries.js';
import type { ContestReport } from './report.js';
import { countOf, definitionOf, PLAIN, pseudonymOf, World } from './testing.js';

const MOTION: DefinedContest = { ...PLAIN, thresholds: { ...PLAIN.thresholds, ties: 'fail' } };
const SEAT: DefinedContest = { ...PLAIN, title: 'Youth seat', options: ['Ada', 'Bob', 'Re-open'].map((name) => ({ name })) };
const CHAIR: DefinedContest = { ...SEAT, title: 'Chair', method: 'instant-runoff', max: 3 };
const OPEN = { secrecy: 'open', sealing: undefined } as const;
const THREE_QUARTERS: RequiredMajority = { numerator: 3, denominator: 4, comparison: 'at-least', base: 'cast' };
const YOUNG = 1n << 32n;

const asked = (fields: Partial<Question>): Question => ({ ...PLAIN_QUESTION, ...fields });
const QUESTIONS = [asked({ motion: true, required_majority: THREE_QUARTERS }), asked({ audience: 0, by_head: true, reopen: 2 })];
const mark = (option: number): Selection => ({ marks: [option] });
const sizes = (voters: bigint, weight: bigint): Act => ({ do: 'count audiences', sizes: [{ voters, weight }] });
const marks = (...voters: [number, bigint][]): PaperStep => ({
  mark: voters.map(([voter, entitlement]) => ({ pseudonym: pseudonymOf(voter), entitlement })),
});
const figures = (valid: bigint, votes: bigint[], more: Partial<PaperFigures> = {}): PaperFigures => ({
  ...{ valid, blank: 0n, invalid: 0n, votes, rankings: [] },
  ...more,
});

/** A club of seven with a total weight of 14. Four of its members are young, and weigh 8 together. */
class Club extends World {
  constructor(change: Partial<Definition> = OPEN, terms: Partial<Terms> = {}) {
    super(definitionOf({ contests: [MOTION, SEAT], ...change }));
    const shortCeremony = this.definition.sealing !== undefined;
    this.terms = { ...SHORT_CEREMONY, shortCeremony, audiences: ['Youth'], questions: QUESTIONS, paper: 'paper-wins', ...terms };
  }

  /** Voters 1 to 3 are young. They and voter 4 weigh 2 each, and the others are not certified. */
  override async enrol(): Promise<void> {
    await this.act({ do: 'weigh roll', roll: { size: 7n, weight: 14n } });
    await this.act(sizes(4n, 8n));
    await this.append(this.certification([1, 2, 3], YOUNG + 2n), this.certification([4], 2n));
  }

  paper(step: PaperStep): Promise<void> {
    return this.act({ do: 'paper', step });
  }

  async agree(contest: number, counted: PaperFigures): Promise<void> {
    for (const teller of ['Ann', 'Ben']) await this.paper({ contest, teller, figures: counted });
  }

  /** All four vote online. Voter 3 also votes on paper, and so does voter 5, who weighs 4. */
  async settled(step: PaperStep = 'settle'): Promise<this> {
    await this.open();
    await this.append(...[1, 2, 3].map((voter) => this.vote(voter, mark(0), mark(voter % 2))), this.vote(4, mark(1), absent()));
    await this.paper(marks([3, YOUNG + 2n], [5, 4n]));
    await this.close();
    await this.paper(step);
    return this;
  }
}

describe('an open election with an audience and paper', () => {
  async function counted(): Promise<Club> {
    const club = await new Club().settled();
    await club.paper({ contest: 0, teller: 'Cem', figures: figures(6n, [4n, 2n]) });
    await club.agree(0, figures(4n, [4n, 0n], { invalid: 1n }));
    await club.agree(1, figures(1n, [0n, 1n, 0n]));
    return club;
  }

  it('adds both channels, and names the tellers', async () => {
    const club = await counted();
    await club.tally();
    expect(await club.ledgerSummary()).toMatchObject({
      ballots: 4,
      counted: 3,
      audiences: [{ contest: 1, name: 'Youth', voters: 4, answered: 2, isWithheld: false }],
      paper: {
        ...{ marked: 2, counted: 2, replaced: 1, setAside: 0 },
        contests: [
          { contest: 0, ballots: 2, tellers: ['Ann', 'Ben'] },
          { contest: 1, ballots: 1, tellers: ['Ann', 'Ben'] },
        ],
      },
      totals: [
        { options: [8, 2], invalid: 2 },
        { options: [1, 2, 0], invalid: 0 },
      ],
    });
    expect(club.report?.contests[0]).toMatchObject({ verdict: { needed: 8n }, options: [{ seats: 1 }, { seats: 0 }] });
  });

  it.each<Precedence>(['online-wins', 'first-wins'])('sets paper aside under %s', async (paper) => {
    const club = await new Club(OPEN, { paper }).settled();
    const contests = [{ contest: 0, ballots: 1, tellers: null }];
    expect(await club.ledgerSummary()).toMatchObject({ counted: 4, paper: { counted: 1, replaced: 0, setAside: 1, contests } });
  });

  it.each<[string, (report: ContestReport) => void]>([
    ['other_winner', ({ options }) => Object.assign(options[0] ?? {}, { seats: 0 })],
    ['other_verdict', ({ verdict }) => Object.assign(verdict ?? {}, { needed: 6n })],
    ['other_sum', ({ options }) => Object.assign(options[0] ?? {}, { votes: 4n })],
    ['other_counts', ({ counts }) => Object.assign(counts, { overvotes: 0n })],
  ])('finds %s in a certified report', async (code, forge) => {
    const club = await counted();
    await club.tally(({ contests }) => forge(contests[0] ?? expect.unreachable()));
    await expect(club.ledgerSummary()).rejects.toThrow(code);
  });

  it.each<Precedence>(['paper-wins', 'online-wins'])('warns of a restore after the close only if paper wins: %s', async (paper) => {
    const club = await new Club(OPEN, { paper }).settled();
    await club.act({ do: 'restore', from: { copiedAt: 0n, waited: true, until: null } });
    expect(club.replay.wasRestoredBeforeClose).toBe(paper === 'paper-wins');
  });

  it('must be shown with the terms that the ledger has', async () => {
    const club = await new Club().open();
    const request = { ...club.request(), statutes: undefined };
    const contests = [
      { ...MOTION, motion: true, required_majority: THREE_QUARTERS },
      { ...SEAT, audience: { name: 'Youth' }, by_head: true, reopen: 2 },
    ];
    const definition = { ...club.definition, contests, paper: 'paper-wins' as const };
    expect(await club.ledgerSummary({ ...request, definition })).toMatchObject({ paper: { isSettled: false } });
    await expect(club.ledgerSummary({ ...request, definition: { ...definition, paper: null } })).rejects.toThrow(
      'other_definition',
    );
    await expect(club.ledgerSummary(request)).rejects.toThrow('other_definition');
  });
});

describe('forgeries', () => {
  type Forgery = [code: string, forge: (club: Club) => Promise<unknown>];
  const after = async (first: Promise<unknown>, then: () => Promise<unknown>) => first.then(then);
  const tell = (club: Club, teller: string, counted: PaperFigures) => club.paper({ contest: 0, teller, figures: counted });

  it.each<[string, Partial<Terms>, DefinedContest?]>([
    ['a question too few', { questions: QUESTIONS.slice(1) }],
    ['only empty questions', { audiences: [], questions: [PLAIN_QUESTION, PLAIN_QUESTION] }],
    ['an unused audience', { audiences: ['Youth', 'Seniors'] }],
    ['a missing audience', { audiences: [] }],
    ['a motion whose ties are drawn', {}, PLAIN],
    ['two majorities', {}, { ...MOTION, thresholds: { ...MOTION.thresholds, majority: 'simple' } }],
    ...Object.entries<Partial<Question>>({
      'a motion that re-opens nominations': { motion: true, reopen: 1 },
      'a missing option to re-open nominations': { reopen: 2 },
      'a fraction that is not in lowest terms': { required_majority: { ...THREE_QUARTERS, numerator: 6, denominator: 8 } },
      'a majority that the thresholds have': { required_majority: { ...THREE_QUARTERS, numerator: 2, denominator: 3 } },
      'more than all': { required_majority: { ...THREE_QUARTERS, numerator: 1, denominator: 1, comparison: 'more-than' } },
      'an empty presentation': { presentations: [{ option: 0, photo: null, statement: null }] },
    }).map(([name, first]): [string, Partial<Terms>] => [name, { questions: [asked(first), ...QUESTIONS.slice(1)] }]),
  ])('a charter with %s', async (_, terms, first = MOTION) => {
    await expect(new Club({ ...OPEN, contests: [first, SEAT] }, terms).define()).rejects.toThrow('invalid_definition');
  });

  it.each<Forgery>([
    ['audience_sizes', (club) => club.act({ do: 'count audiences', sizes: [] })],
    ['audience_sizes', (club) => club.act(sizes(8n, 14n))],
    ['audience_sizes', (club) => club.act(sizes(4n, 6n))],
    ['invalid_weight', (club) => club.append(club.certification([5], 2n * YOUNG + 1n))],
    ['audience_full', (club) => club.append(club.certification([5, 6], YOUNG + 1n))],
    ['audience_full', (club) => club.append(club.certification([5], YOUNG + 3n))],
    ['wrong_phase', (club) => club.paper(marks([5, 1n]))],
    ['wrong_phase', (club) => Object.assign(club, { terms: { ...club.terms, audiences: ['Seniors'] } }).define()],
    ['roll_frozen', (club) => after(club.act({ do: 'freeze roll' }), () => club.act(sizes(3n, 6n)))],
  ])('%s in a draft', async (code, forge) => {
    const club = new Club();
    await club.define();
    await club.enrol();
    await expect(forge(club)).rejects.toThrow(code);
  });

  it('an audience that is too small to stay secret', async () => {
    const club = new Club({});
    await club.define();
    await club.act({ do: 'roll', size: 7n });
    await club.act(sizes(2n, 2n));
    await expect(club.act({ do: 'advance', to: 'ready' })).rejects.toThrow('audience_too_small');
  });

  it('paper in an election without it', async () => {
    await expect((await new Club(OPEN, { paper: null }).open()).paper(marks([5, 1n]))).rejects.toThrow('no_paper');
  });

  it.each<Forgery>([
    ['not_entitled', (club) => club.append(club.vote(4, mark(0), 'blank'))],
    ['unanswered', (club) => club.append(club.vote(1, mark(0), absent()))],
    ['undervote', (club) => club.append(club.vote(4, absent(), absent()))],
    ['voted_on_paper', (club) => after(club.paper(marks([4, 2n])), () => club.append(club.vote(4, mark(0), absent())))],
    ['audience_sizes', (club) => club.act(sizes(5n, 9n))],
    ['audience_sizes', (club) => club.act(sizes(4n, 7n))],
    ['paper_size', (club) => club.paper(marks())],
    ['invalid_weight', (club) => club.paper(marks([5, 0n]))],
    ['paper_marked', (club) => club.paper(marks([5, 1n], [5, 1n]))],
    ['paper_mismatch', (club) => club.paper(marks([4, 3n]))],
    ['paper_mismatch', (club) => after(club.paper(marks([5, 1n])), () => club.append(club.certification([5], 2n)))],
    ['paper_unmarked', (club) => club.paper({ unmark: pseudonymOf(4) })],
    ['roll_full', (club) => club.paper(marks([5, 5n]))],
    ['roll_full', (club) => after(club.paper(marks([5, 1n], [6, 1n], [7, 1n])), () => club.append(club.certification([8])))],
    ['audience_full', (club) => club.paper(marks([5, YOUNG + 1n], [6, YOUNG + 1n]))],
    ['wrong_phase', (club) => club.paper('settle')],
    ['paper_unsettled', (club) => after(club.close(), () => tell(club, 'Ann', figures(0n, [0n, 0n])))],
    ['paper_unfinished', (club) => after(club.close(), () => club.act({ do: 'tally', report: '00'.repeat(32) }))],
  ])('%s before the settlement', async (code, forge) => {
    await expect(forge(await new Club().open())).rejects.toThrow(code);
  });

  it.each<Forgery>([
    ['paper_settled', (club) => club.paper('settle')],
    ['paper_settled', (club) => club.paper(marks([6, 1n]))],
    ['paper_settled', (club) => club.paper({ unmark: pseudonymOf(5) })],
    ['paper_contest', (club) => club.paper({ contest: 2, teller: 'Ann', figures: figures(0n, []) })],
    ['paper_contest', (club) => after(club.agree(0, figures(1n, [1n, 0n])), () => tell(club, 'Cem', figures(1n, [0n, 1n])))],
    ['paper_teller', (club) => tell(club, 'Ann ', figures(1n, [1n, 0n]))],
    ['paper_exceeds', (club) => tell(club, 'Ann', figures(6n, [6n, 0n], { blank: 1n }))],
    ['paper_figures', (club) => tell(club, 'Ann', figures(6n, [6n, 1n]))],
    ['paper_figures', (club) => tell(club, 'Ann', figures(6n, [6n]))],
    ['paper_figures', (club) => tell(club, 'Ann', figures(6n, [5n, 0n]))],
    ['paper_unfinished', (club) => after(club.agree(0, figures(1n, [1n, 0n])), () => club.tally())],
  ])('%s after the settlement', async (code, forge) => {
    await expect(forge(await new Club().settled())).rejects.toThrow(code);
  });

  it('a teller who agrees with themselves, and an eleventh teller', async () => {
    const club = await new Club().settled();
    for (const teller of ['علی', 'عل\u200cی']) await tell(club, teller, figures(6n, [6n, 0n]));
    expect(club.replay.paper?.contests?.[0]?.agreed).toBeNull();
    const enter = (number: bigint) =>
      tell(club, `Teller ${number}`, figures(0n, [0n, 0n], { blank: number % 4n, invalid: number / 4n }));
    for (let number = 0n; number < 9n; number += 1n) await enter(number);
    await expect(enter(9n)).rejects.toThrow('paper_teller');
  });
});

describe('a sealed election with an audience and paper', () => {
  it('withholds a question that too few have answered, and decrypts nothing before the paper is complete', async () => {
    const club = await new Club({}).settled();
    await expect(club.decryptBy(1)).rejects.toThrow('paper_unfinished');
    await club.agree(0, figures(6n, [6n, 0n]));
    expect((await club.sums()).sums.map((sums) => sums.length)).toEqual([3, 0]);
    await club.decryptBy(1, 3);
    await club.tally();
    expect(await club.ledgerSummary()).toMatchObject({
      audiences: [{ answered: 2, isWithheld: true }],
      paper: { contests: [{ contest: 0 }], uncounted: [{ contest: 1, ballots: 1 }] },
      totals: [{ options: [10, 2] }, { options: [0, 0, 0], invalid: 2 }],
    });
  });

  it('counts a group’s paper alone, and elects nobody whom the sealed ballots could have beaten', async () => {
    const club = await new Club({}).settled('settle alone');
    await club.agree(0, figures(6n, [6n, 0n]));
    await club.agree(1, figures(1n, [0n, 1n, 0n]));
    await club.decryptBy(1, 3);
    await club.tally();
    expect(club.report?.contests[1]?.options.map(({ seats }) => seats)).toEqual([0, 0, 0]);
    expect(await club.ledgerSummary()).toMatchObject({
      paper: { unopened: [{ contest: 1, ballots: 2 }] },
      totals: [{ options: [10, 2] }, { options: [0, 1, 0], invalid: 0 }],
    });
  });

  it('needs no decryption where one votes online and the others on paper', async () => {
    const club = new Club({});
    await club.open();
    await club.append(club.vote(4, mark(1), absent()));
    await club.paper(marks([1, YOUNG + 2n], [2, YOUNG + 2n], [3, YOUNG + 2n], [5, 4n]));
    await club.close();
    await club.paper('settle alone');
    await club.agree(0, figures(10n, [10n, 0n]));
    await club.agree(1, figures(3n, [2n, 1n, 0n]));
    await club.tally();
    expect(club.report?.contests.map(({ options }) => options[0]?.seats)).toEqual([1, 1]);
    expect(await club.ledgerSummary()).toMatchObject({
      parts: 0,
      paper: { isAlone: true, unopened: [{ contest: 0, ballots: 1 }] },
    });
    await expect(club.paper('settle alone')).rejects.toThrow();
  });

  it('lets the paper reject a motion that the sealed ballots could not have carried', async () => {
    const club = new Club({});
    await club.open();
    await club.append(club.vote(4, mark(0), absent()));
    await club.paper(marks([5, 4n]));
    await club.close();
    await club.paper('settle alone');
    await club.agree(0, figures(4n, [0n, 4n]));
    await club.tally();
    expect(club.report?.contests[0]?.options).toMatchObject([
      { option: 1, seats: 1 },
      { option: 0, seats: 0 },
    ]);
  });

  it('mixes the rankings of its audience by head, and adds those on paper', async () => {
    const club = await new Club({ contests: [MOTION, CHAIR] }).open();
    const ranks = (...options: number[]) => options.map((option) => [option]);
    await club.append(club.challengeEntry(4, [mark(0), absent()]), club.vote(4, mark(1), absent()));
    await club.append(...[1, 2, 3].map((voter) => club.vote(voter, mark(0), { ranking: ranks(voter % 2, 2) })));
    await expect(club.append(club.vote(4, mark(1), 'blank'))).rejects.toThrow('not_entitled');
    await club.paper(marks([5, YOUNG + 2n]));
    await club.close();
    await club.paper('settle');
    await club.agree(0, figures(0n, [0n, 0n], { blank: 2n }));
    await expect(club.agree(1, figures(1n, [], { rankings: [{ ranking: [[0, 1]], weight: 1n }] }))).rejects.toThrow(
      'paper_figures',
    );
    await club.agree(1, figures(1n, [], { rankings: [{ ranking: ranks(2, 0), weight: 1n }] }));
    for (const trustee of [1, 3]) await club.send(trustee, club.shuffleBy(trustee));
    for (const trustee of [1, 3]) await club.send(trustee, club.sharesBy(trustee));
    await club.decryptBy(1, 3);
    await club.tally();
    expect(await club.ledgerSummary()).toMatchObject({
      mixes: [{ contest: 1, rows: 3 }],
      totals: [{ options: [6, 2], blank: 2 }, { options: [1, 2, 1] }],
    });
  });
});

describe('a decision', () => {
  /** Returns each option's seats. Ten voters are entitled. */
  function seats(contest: DefinedContest & Partial<Question>, votes: number[], blank = 0n, weight = 8n): number[] | undefined {
    const { motion = false, reopen = null, required_majority = null } = contest;
    const terms = { ...NO_TERMS, questions: [{ ...PLAIN_QUESTION, motion, reopen, required_majority }] };
    const sums = { options: votes.map(BigInt), ballots: weight, weight, blank };
    return countOf({ definition: definitionOf({ contests: [contest] }), terms }, [sums]).counts[0]?.seats;
  }
  const needing = (fields: Partial<RequiredMajority>) => ({
    ...MOTION,
    motion: true,
    required_majority: { ...THREE_QUARTERS, ...fields },
  });

  it('points out a motion that lists No first', () => {
    const sidesOf = (...names: string[]) => {
      const definition = definitionOf({ contests: [{ ...MOTION, options: names.map((name) => ({ name })) }] });
      const terms = { ...NO_TERMS, questions: [asked({ motion: true })] };
      const sums = { options: [3n, 1n], ballots: 4n, weight: 4n, blank: 0n };
      return countOf({ definition, terms }, [sums]).summary.questions[0]?.misleadingSides;
    };
    expect(sidesOf('No', 'Yes')).toEqual({ first: 'No', second: 'Yes' });
    expect(sidesOf('Yes', 'No')).toBeUndefined();
  });

  it('meets a majority at its exact boundary', () => {
    expect(seats(needing({}), [6, 2])).toEqual([1, 0]);
    expect(seats(needing({ comparison: 'more-than' }), [6, 2])).toEqual([0, 0]);
    expect(seats(needing({}), [3, 1], 4n)).toEqual([1, 0]);
    expect(seats(needing({ base: 'with-abstentions' }), [5, 0], 3n)).toEqual([0, 0]);
    expect(seats(needing({ base: 'entitled' }), [7, 1])).toEqual([0, 0]);
    expect(seats(needing({ base: 'entitled' }), [8, 0])).toEqual([1, 0]);
  });

  it('carries a motion that needs only a minority, but none without a vote', () => {
    expect(seats(needing({ numerator: 1 }), [2, 6])).toEqual([1, 0]);
    expect(seats(needing({ numerator: 1 }), [0, 0], 8n)).toEqual([0, 0]);
  });

  it('leaves the seats vacant that come after re-open nominations', () => {
    const board = { ...SEAT, method: 'approval' as const, seats: 3, max: 3, reopen: 2 };
    expect(seats(board, [7, 2, 5])).toEqual([1, 0, 2]);
    expect(seats(board, [7, 2, 0])).toEqual([1, 1, 0]);
  });
});
