import { expect, it } from 'vitest';
import type { Round } from 'voting-sdk/api/types';
import type { Account } from './account';
import { type CountWords, countRows } from './countSheets';
import { cell, sheetOf } from './sheet';
import { accountOf } from './testing';

const figures = { votes: 'Votes', 'no-votes': 'No', 'first-preferences': 'First preferences', 'final-round': 'Final count', points: 'Points', victories: 'Wins' };
const WORDS = { question: 'Question', option: 'Option', figures, share: 'Share', outcome: 'Outcome', blank: 'Blank', abstentions: 'Abstentions', invalid: 'Invalid', withdrawn: 'Withdrawn', won: () => 'Elected', vacant: () => 'Vacant', standing: ({ seat = '' }) => seat };
const account = accountOf([{ name: '=HYPERLINK("x")', votes: 5, share: '62.5', mark: 'won', seats: 1 }, { name: 'Ann; Lee', votes: 3 }], { title: 'Who, or what?', blank: 2 });

it('keeps text text, whatever a spreadsheet makes of it', () => {
  expect(cell('=1+1', ',')).toBe("'=1+1");
  expect(cell('-2', ',')).toBe("'-2");
  expect(cell('a\n"b"', ',')).toBe('"a\n""b"""');
  expect(sheetOf([account], WORDS, '.').split('\r\n')).toEqual([
    '\uFEFFQuestion,Option,Votes,Share,Outcome',
    `"Who, or what?","'=HYPERLINK(""x"")",5,62.5 %,Elected`,
    '"Who, or what?",Ann; Lee,3,,',
    '"Who, or what?",Blank,2,,',
    '',
  ]);
});

it('has no votes and named seats', () => {
  const ruled = accountOf([{ name: 'Ada', votes: 5, against: 2, mark: 'won', seats: 1, seat: 'Treasurer' }]);
  expect(sheetOf([ruled], WORDS, '.')).toContain('Option,Votes,No,Share,Outcome\r\nChair,Ada,5,2,,Elected · Treasurer\r\nChair,Blank,0,,,');
});

it('has the figures that decide a ranking beside the first preferences', () => {
  const ranked = accountOf([{ name: 'Ada', votes: 3, deciding: '5.00000', mark: 'won', seats: 1 }, { name: 'Bob', votes: 3, deciding: '3.5' }], { method: 'instant-runoff', figure: 'final-round' });
  expect(sheetOf([ranked, accountOf([{ name: 'Cem', votes: 8 }], { title: 'Clerk' })], WORDS, ',').trim().split('\r\n')).toEqual([
    'Question;Option;Votes;First preferences;Final count;Share;Outcome',
    'Chair;Ada;;3;5;;Elected',
    'Chair;Bob;;3;3,5;;',
    'Chair;Blank;;0;;;',
    'Clerk;Cem;8;;;;',
    'Clerk;Blank;0;;;;',
  ]);
});

it('has a row for invalid ballots if there are any, in the question’s decimals', () => {
  expect(sheetOf([{ ...account, invalid: 4, decimals: 1 }], WORDS, '.')).toContain('"Who, or what?",Invalid,0.4,,');
});

it('is separated as spreadsheets of the reader expect it', () => {
  const [, first, second] = sheetOf([account], WORDS, ',').split('\r\n');
  expect(first).toBe(`Who, or what?;"'=HYPERLINK(""x"")";5;62,5 %;Elected`);
  expect(second).toBe('Who, or what?;"Ann; Lee";3;;');
});

it('names abstentions and vacant seats, has no figures for a withheld question, and adds the facts that any question has', () => {
  const option = { name: 'A', votes: 5 };
  const accounts = [
    accountOf([option], { title: 'Motion', kind: 'motion', blank: 2 }),
    accountOf([{ ...option, mark: 'vacant' }], { title: 'Seat' }),
    accountOf([option], { title: 'Youth', verdict: 'withheld', audience: '=Youth' }),
  ];
  const factsOf = ({ audience }: Account) => [['Group', audience], ['Tellers', undefined], ['Ballots', 7]] as const;
  expect(sheetOf(accounts, WORDS, '.', factsOf).trim().split('\r\n')).toEqual([
    'Question,Option,Votes,Share,Outcome,Group,Ballots',
    'Motion,A,5,,,,7',
    'Motion,Abstentions,2,,,,7',
    'Seat,A,5,,Vacant,,7',
    'Seat,Blank,0,,,,7',
    "Youth,,,,,'=Youth,7",
  ]);
});

const COUNT_WORDS: CountWords = { heading: (number, total, leftOut) => `${number}/${total} without ${leftOut}`, step: ({ step }, names) => `${step} ${names}`.trim(), transferred: 'Moved', exhausted: 'Exhausted', lost: 'Lost', quota: () => 'Quota', chosen: 'Chosen' };
const round = (step: string, options: number[], votes: string[], more: Partial<Round> = {}): Round => ({ step, options, votes, exhausted: '0.00', lost: '0.00', quota: '17.00', keep: [], elected: [], ...more });
const linesOf = (counted: Account, rounds: Round[]) => sheetOf([counted], WORDS, ',', undefined, (one) => countRows(one, rounds, COUNT_WORDS, ',')).trim().split('\r\n');

it('has a table for each count, with its quota and transfers, and no 0 for somebody who was left out', () => {
  const earlier = { left_out: [], elected: [1], rounds: [round('first', [], ['10.00', '20.00', '2.00'], { elected: [1] })] };
  const options = [{ name: 'Ada', votes: 10, deciding: '17.00' }, { name: 'Bob', votes: 20, deciding: '0.00', left_out: true }, { name: 'Cyd', votes: 2, deciding: '14.50' }];
  const recounted = accountOf(options, { method: 'scottish-stv', figure: 'final-round', earlier_counts: [earlier] });
  const rounds = [round('first', [], ['30.00', '0.00', '2.00'], { elected: [0] }), round('surplus', [0], ['17.00', '0.00', '14.50'], { lost: '0.50' })];
  expect(linesOf(recounted, rounds).slice(2)).toEqual([
    'Chair;Bob;20;;;',
    'Chair;Cyd;2;14,50;;',
    'Chair;Blank;0;;;',
    '',
    'Chair;1/2 without ;1. first',
    'Chair;Ada;10',
    'Chair;Bob;20',
    'Chair;Cyd;2',
    'Chair;Exhausted;0',
    'Chair;Quota;17',
    'Chair;Chosen;Bob',
    '',
    'Chair;2/2 without Bob;1. first;Moved;2. surplus Ada',
    'Chair;Ada;30;-13;17',
    'Chair;Cyd;2;12,5;14,5',
    'Chair;Exhausted;0;;0',
    'Chair;Lost;0;0,5;0,5',
    'Chair;Quota;17;;17',
    'Chair;Chosen;Ada;;',
  ]);
});

it('never turns a final tie into 16 to 0', () => {
  const tied = accountOf([{ name: 'Ada', votes: 16 }, { name: 'Bob', votes: 16, mark: 'excluded' }], { method: 'instant-runoff', figure: 'final-round' });
  const lines = linesOf(tied, [round('first', [], ['16', '16']), round('exclude', [1], ['16', '0'], { exhausted: '16' })]);
  expect(lines.filter((line) => line.startsWith('Chair;Bob'))).toEqual(['Chair;Bob;16;16;;', 'Chair;Bob;16;-16;']);
});
