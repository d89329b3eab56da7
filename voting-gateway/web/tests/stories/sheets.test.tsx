// The spreadsheet of every result in `voting-gateway/tests/stories` states what the API does. Those stories check the other records.
// The expectations use none of the page's helpers or texts, so that a fault in them cannot cancel out.
import { existsSync, readFileSync } from 'node:fs';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { IntlProvider } from 'use-intl';
import { expect, it, vi } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { catalogueOf, sectionOf } from '../../src/i18n/catalogues';
import type { Account, OptionAccount } from '../../src/pages/result/account';
import { SheetButton } from '../../src/pages/result/SheetButton';

const base = await catalogueOf('en');
const result = await sectionOf('result', 'en');

const RESULTS = process.env.VOTING_STORY_RESULTS ?? '../../target/tmp/story-results.jsonl';

/** A line of that file. */
interface Round {
  seed: number;
  election: Election;
  accounts: Account[];
}

/** The cells of a row by their headings, without the empty ones. */
type Row = Record<string, string>;

const downloads = vi.hoisted((): Blob[] => []);
vi.mock('../../src/ui/saveFile', () => ({ saveFile: (content: Blob) => downloads.push(content) }));

const page = document.createElement('div');
const root = createRoot(page);
const messages = { ...base, result };
const queries = new QueryClient();

function fail(error: Error): never {
  throw error;
}

function download({ election, accounts }: Round): Promise<string> {
  flushSync(() =>
    root.render(
      <IntlProvider locale="en" messages={messages} timeZone="UTC" onError={fail}>
        <QueryClientProvider client={queries}>
          <SheetButton election={election} accounts={accounts} contests={[]} />
        </QueryClientProvider>
      </IntlProvider>,
    ),
  );
  page.querySelector('button')?.click();
  return (downloads.pop() ?? fail(new Error('The button saved no file.'))).text();
}

/** Reads RFC 4180. */
function parse(csv: string): string[][] {
  const rows: string[][] = [[]];
  for (const [, quoted, plain = '', end] of csv.replace(/^\uFEFF/, '').matchAll(/(?:"((?:[^"]|"")*)"|([^",\r\n]*))(,|\r\n)/gy)) {
    rows.at(-1)?.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end !== ',') rows.push([]);
  }
  return rows.slice(0, -1);
}

const filled = (cells: [string, string | undefined][]): Row => Object.fromEntries(cells.filter(([, text]) => text)) as Row;
const trimmed = (figure: string): string => (/^\d+\.\d+$/.test(figure) ? figure.replace(/\.?0+$/, '') : figure);
const inVotes = (units: number, { decimals }: Account): string => trimmed((units / 10 ** decimals).toFixed(decimals));
const counted = (count: number | string, noun: string): string => `${count} ${noun}${String(count) === '1' ? '' : 's'}`;

const FIGURES = {
  votes: 'Votes',
  points: 'Points',
  'first-preferences': 'First preferences',
  'final-round': 'Final count',
  victories: 'Options outranked',
};
const RANKED = /runoff|stv|schulze|ranked-pairs|borda/;
const NAMES = new Intl.ListFormat('en');

function verdictOf(account: Account): string {
  const { verdict, kind, options, vacant_seats: vacant, unfilled_seats: unfilled } = account;
  const winners = options.filter(({ mark }) => mark === 'won');
  const names = NAMES.format(winners.map(({ name, seats }) => (kind === 'lists' ? `${name} (${seats})` : name)));
  if (verdict === 'withheld') {
    return account.paper
      ? 'There is no result. The paper ballots alone do not decide it, and the online ballots were too few to be opened without revealing votes.'
      : 'There is no result. So few voted that counting could have revealed their votes.';
  }
  if (verdict === 'answered') return `Decision: ${names}.`;
  if (verdict === 'carried' || verdict === 'rejected') {
    const [inFavour, against] = options.map(({ votes }) => inVotes(votes, account));
    const abstentions = counted(account.blank === 0 ? 'no' : inVotes(account.blank, account), 'abstention');
    return `${verdict === 'carried' ? 'Carried' : 'Rejected'}. ${inFavour} for, ${against} against, ${abstentions}.`;
  }
  if (verdict === 'no-quorum') return 'Nothing is decided, because the quorum was not met.';
  if (verdict === 'no-votes') return 'Nothing is decided, because no valid votes were cast.';
  const isProposal = kind === 'motion' || kind === 'answers';
  const failure = isProposal ? 'The motion fails' : 'Nobody is elected';
  if (verdict === 'tied') return `${failure}, because the vote is tied.`;
  if (verdict === 'no-majority') return `${failure}, because ${isProposal ? 'no answer' : 'nobody'} reached the required majority.`;
  if (verdict === 'nobody-qualified') return `${isProposal ? 'No answer wins' : failure}, because of the rules for this question.`;
  if (kind === 'lists') return winners.length > 0 ? `Seats: ${names}.` : 'Nobody is elected.';
  const sentences = [verdict === 'vacant' ? 'Nobody is elected.' : `Elected: ${names}.`];
  if (vacant > 0) sentences.push(`${counted(vacant, 'seat')} ${vacant === 1 ? 'stays' : 'stay'} vacant, and nominations re-open.`);
  if (unfilled > 0) sentences.push(`${counted(unfilled, 'seat')} ${unfilled === 1 ? 'is' : 'are'} not filled.`);
  return sentences.join(' ');
}

function outcomeOf({ mark, seats }: OptionAccount, { kind }: Account): string {
  if (mark === 'vacant') return `${counted(seats, 'seat')} vacant`;
  if (mark === 'withdrawn') return 'Withdrawn';
  if (mark !== 'won') return '';
  if (kind === 'lists') return counted(seats, 'seat');
  return kind === 'candidates' ? 'Elected' : 'Won';
}

function expectedRows(account: Account): Row[] {
  const question = { Result: verdictOf(account) };
  if (account.verdict === 'withheld') return [question];
  const isRanked = RANKED.test(account.method);
  const sum = (units: number): Row => ({ ...question, [isRanked ? 'First preferences' : 'Votes']: inVotes(units, account) });
  // Withdrawals can move first preferences before the count begins.
  const haveMoved = account.options.some(({ votes, deciding }) => inVotes(votes, account) !== trimmed(deciding));
  const decidedBy = FIGURES[account.figure === 'first-preferences' && haveMoved ? 'final-round' : account.figure];
  const hasNoFigure = ({ left_out: isLeftOut, deciding, votes, mark }: OptionAccount) =>
    isLeftOut || (account.figure === 'final-round' && Number(deciding) === 0 && (votes > 0 || mark === 'excluded'));
  const options = account.options.map((option) => ({
    ...sum(option.votes),
    ...filled([
      ['Option', option.name],
      [decidedBy, isRanked && !hasNoFigure(option) ? trimmed(option.deciding) : ''],
      ['Share', option.share && `${option.share} %`],
      ['Outcome', outcomeOf(option, account)],
    ]),
  }));
  const blank = { ...sum(account.blank), Option: account.kind === 'motion' ? 'Abstentions' : 'Blank' };
  return [...options, blank, ...(account.invalid > 0 ? [{ ...sum(account.invalid), Option: 'Invalid' }] : [])];
}

/** The first column is headed by the election's title, and has the question's. */
function statedRows(csv: string): Row[] {
  const [headings = [], ...rows] = parse(csv);
  return rows.map((row) => {
    const under = (heading: string): string | undefined => row[headings.indexOf(heading, 1)];
    const texts = ['Option', 'Share', 'Outcome'].map((heading): [string, string | undefined] => [heading, under(heading)]);
    const figures = Object.values(FIGURES).map((heading): [string, string] => [heading, trimmed(under(heading) ?? '')]);
    // A sentence separates thousands.
    return filled([['Question', row[0]], ['Result', under('Result')?.replace(/(?<=\d),(?=\d{3})/g, '')], ...texts, ...figures]);
  });
}

it('states the verdict, winners and figures of every story in its spreadsheet', async () => {
  expect(existsSync(RESULTS), `${RESULTS} is missing; run: make stories`).toBe(true);
  const lines = readFileSync(RESULTS, 'utf8').split('\n').filter(Boolean);
  expect(lines.length, `${RESULTS} is empty: no story has reached a result`).toBeGreaterThan(0);
  for (const line of lines) {
    const round: Round = JSON.parse(line);
    const replay = `Seed ${round.seed} (make stories STORY_SEEDS=${round.seed})`;
    const expected = round.accounts.flatMap((account) => expectedRows(account).map((row) => ({ Question: account.title, ...row })));
    expect(expected.length, `${replay} has no question`).toBeGreaterThan(0);
    try {
      expect(statedRows(await download(round))).toEqual(expected);
    } catch (cause) {
      throw new Error(`${replay} has a wrong spreadsheet, or none.`, { cause });
    }
  }
});
