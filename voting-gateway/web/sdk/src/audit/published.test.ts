/** A gateway that publishes the true report and sums, but shows other winners in the accounts that pages read. */
import { describe, expect, it } from 'vitest';

import type { DefinedContest } from '../ballot/definition.js';
import { questionOf } from '../ballot/statutes.js';
import type { Bylaws, Findings } from '../bylaws/types.js';
import { NO_TERMS, type Terms } from '../sealing/charter.js';
import { comparePublished, compareWinners, type PublishedResult } from './published.js';
import { countOf, definitionOf, PLAIN } from './testing.js';

const named = (...names: string[]) => names.map((name) => ({ name }));
const under = (rules: Bylaws): Terms => ({ ...NO_TERMS, bylaws: [rules] });
const WON = { seats: 1, mark: 'won' };

interface Shown {
  verdict: string;
  title: string;
  options: Record<string, unknown>[];
  findings?: Findings;
}

/** Counts these sums, and returns a function that compares their true account after a change. */
function published(change: Partial<DefinedContest>, terms: Terms, cells: bigint[], verdict: string, marks: object[]) {
  const contest = { ...PLAIN, ...change };
  const definition = definitionOf({ contests: [contest] });
  const tally = [{ options: cells, ballots: 9n, weight: 9n, blank: 0n }];
  const { replay, counts } = countOf({ definition, terms }, tally);
  const turnout = { ballots: 9, weight: 9, blank: 0 };
  const lines = contest.options.map(({ name }, option) => ({ option, name, votes: Number(cells[option]) }));
  const contests = [
    { ...turnout, options: lines.map((line) => ({ ...line, id: `0-${line.option}`, seats: counts[0]?.seats[line.option] })) },
  ];
  return (alter?: (account: Shown) => unknown) => () => {
    const options = lines.map((line) => ({ ...line, seats: 0, ...marks[line.option] }));
    const findings = structuredClone(counts[0]?.findings ?? undefined);
    const account = { ...turnout, contest: 0, title: contest.title, verdict, options, findings };
    alter?.(account);
    const result = { report: replay.report, contests, accounts: [account] } as unknown as PublishedResult;
    comparePublished(result, replay, definition, tally);
    compareWinners(result, replay, counts);
  };
}

const line = (at: number, change: object) => (account: Shown) => Object.assign(account.options[at] ?? {}, change);
const whole = (change: Partial<Shown>) => (account: Shown) => Object.assign(account, change);

describe('an election of people', () => {
  const compare = published({ options: named('Ada', 'Bob') }, NO_TERMS, [6n, 3n], 'elected', [WON]);

  it('holds as it was counted', () => expect(compare()).not.toThrow());

  it.each<[string, (account: Shown) => unknown, string]>([
    ['marks a loser as elected', line(1, { mark: 'won' }), 'shown_winner'],
    ['gives a loser a seat', line(1, { seats: 1 }), 'shown_winner'],
    ['does not mark the winner', line(0, { mark: undefined }), 'shown_winner'],
    ['calls the winner’s seat vacant', line(0, { mark: 'vacant' }), 'shown_winner'],
    ['gives the winner another name', line(0, { name: 'Bob' }), 'shown_report'],
    ['gives the winner another office', line(0, { seat: 'Chair' }), 'shown_report'],
    ['lists an option twice', ({ options }) => options.push({ ...options[1], votes: 99 }), 'shown_report'],
    ['says that nobody is elected', whole({ verdict: 'no-quorum' }), 'shown_report'],
    ['has another title', whole({ title: 'Treasurer' }), 'shown_report'],
    ['has findings that no count made', whole({ findings: { seated: [], lists: [] } as unknown as Findings }), 'shown_report'],
  ])('fails if its account %s', (_, alter, code) => expect(compare(alter)).toThrow(code));
});

it('holds if seats stay vacant, and only as such', () => {
  const compare = published({ options: named('Ada', 'None of the above') }, NO_TERMS, [3n, 6n], 'vacant', [
    {},
    { seats: 1, mark: 'vacant' },
  ]);
  expect(compare()).not.toThrow();
  expect(compare(whole({ verdict: 'elected' }))).toThrow('shown_report');
});

it('lets an answer leave a seat vacant, but only beside other winners', () => {
  const options = named('Ada', 'Abstain', 'Bob');
  const vacant = { seats: 1, mark: 'vacant' };
  expect(published({ options, seats: 2 }, NO_TERMS, [5n, 3n, 1n], 'elected', [WON, vacant])()).not.toThrow();
  expect(published({ options }, NO_TERMS, [3n, 5n, 1n], 'vacant', [{}, vacant])()).toThrow('shown_winner');
});

it.each([
  ['carried', [6n, 3n], 'rejected'],
  ['rejected', [3n, 6n], 'carried'],
])('shows a motion that is %s only as such', (verdict, cells, other) => {
  const terms = { ...NO_TERMS, questions: [{ ...questionOf(NO_TERMS, 0), motion: true }] };
  const compare = published({ options: named('For', 'Against') }, terms, cells, verdict, []);
  expect(compare()).not.toThrow();
  expect(compare(whole({ verdict: other }))).toThrow('shown_report');
  expect(compare(({ options }) => options.reverse())).toThrow('shown_report');
});

it('shows the no votes', () => {
  const marks = [{ ...WON, against: 2 }, { against: 5 }];
  const compare = published(
    { method: 'approval', options: named('Ada', 'Bob') },
    under({ ballot: 'yes-no' }),
    [6n, 3n, 2n, 5n],
    'elected',
    marks,
  );
  expect(compare()).not.toThrow();
  for (const against of [1, undefined]) expect(compare(line(0, { against }))).toThrow('shown_sum');
});

it('shows the people on closed lists, and their lists’ seats', () => {
  const candidates = [
    { name: 'Ada', list: 'Red' },
    { name: 'Dan', list: 'Blue' },
  ];
  const compare = published(
    { method: 'dhondt', options: named('Red', 'Blue') },
    under({ lists: { label: 'list' }, candidates }),
    [6n, 3n],
    'elected',
    [WON],
  );
  expect(compare()).not.toThrow();
  expect(compare(whole({ findings: undefined }))).toThrow('shown_report');
  expect(compare(({ findings }) => Object.assign(findings?.seated[0]?.who ?? {}, { name: 'Dan' }))).toThrow('shown_report');
  expect(compare(({ findings }) => Object.assign(findings?.lists[1] ?? {}, { seats: 1 }))).toThrow('shown_report');
});
