/** Exports a result as CSV. */
import { formOf } from 'voting-sdk/ballot/form';
import { type Account, decidingOf, hasDroppedOut, hasTotals, type OptionAccount, scaleOf } from './account';
import type { Cell } from './countSheets';
import { hasNoVotes } from './ownRules';

/** The kinds of figure, in the order of their columns. */
const FIGURES = ['votes', 'no-votes', 'first-preferences', 'final-round', 'points', 'victories'] as const;
type Figure = Account['figure'] | 'no-votes';

interface SheetWords {
  question: string;
  option: string;
  figures: Record<Figure, string>;
  share: string;
  outcome: string;
  blank: string;
  abstentions: string;
  invalid: string;
  withdrawn: string;
  /** Returns the label of a winner. */
  won: (seats: number, kind: Account['kind']) => string;
  /** Returns the label of re-open nominations or none of the above, if it won. */
  vacant: (seats: number) => string;
  /** Returns what a question's own rules made of an option. */
  standing: (option: OptionAccount, account: Account) => string;
  /** The posts that were filled, or stayed vacant, without a vote. Each gets a row that has only its outcome. */
  unvoted?: readonly { title: string; outcome: string }[];
}

/** Further columns, which describe a whole question. Every question has the same headings. */
export type QuestionFacts = readonly (readonly [heading: string, value: string | number | undefined])[];

/** Escapes a cell. A leading apostrophe prevents formula injection. */
export function cell(value: Cell, separator: string): string {
  if (typeof value === 'object') return value.figure;
  if (typeof value === 'number') return String(value);
  const plain = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value;
  return /["\r\n]/.test(plain) || plain.includes(separator) ? `"${plain.replaceAll('"', '""')}"` : plain;
}

/** Formats rows as CSV. Spreadsheets with a decimal comma expect semicolons as separators. */
export function csvOf(rows: readonly (readonly Cell[])[], decimal: string): string {
  const separator = decimal === ',' ? ';' : ',';
  // The byte order mark makes spreadsheets read UTF-8.
  return `\uFEFF${rows.map((row) => row.map((value) => cell(value, separator)).join(separator)).join('\r\n')}\r\n`;
}

/** The column of a question's sums from the ballots. */
const sumOf = ({ method }: Account): Figure => (formOf(method) === 'ranking' ? 'first-preferences' : 'votes');

/** The column of a question's deciding figures, if they are not those sums. */
const totalOf = (account: Account): Figure | undefined => (hasTotals(account) ? account.figure : undefined);

/** An option that is out of the last count has a 0 there, whatever votes it had. */
function finalFigureOf(account: Account, option: OptionAccount): string {
  return option.left_out || hasDroppedOut(account, option) ? '' : decidingOf(option);
}

/** Returns a question's rows, each with an option, its figures, its share and its outcome. */
function rowsOf(account: Account, columns: readonly Figure[], words: SheetWords, decimal: string): string[][] {
  const { verdict, kind, options, blank, invalid } = account;
  if (verdict === 'withheld') return [['', ...columns.map(() => ''), '', '']];
  const write = (units: number, total = '', against?: number): string[] =>
    columns.map((column) => {
      if (column === sumOf(account)) return scaleOf(account).text(units, decimal);
      if (column === 'no-votes') return against === undefined ? '' : scaleOf(account).text(against, decimal);
      return column === totalOf(account) ? total.replace('.', decimal) : '';
    });
  const rows = options.map((option) => {
    const { name, votes, share, mark, seats, against, list } = option;
    const won = mark === 'won' ? words.won(seats, verdict === 'answered' ? 'answers' : kind) : mark === 'vacant' ? words.vacant(seats) : '';
    const outcome = [won, mark === 'withdrawn' && words.withdrawn, words.standing(option, account)].filter(Boolean).join(' · ');
    return [list === undefined ? name : `${name} (${list})`, ...write(votes, finalFigureOf(account, option), against), share ? `${share.replace('.', decimal)} %` : '', outcome];
  });
  rows.push([kind === 'motion' ? words.abstentions : words.blank, ...write(blank), '', '']);
  if (invalid > 0) rows.push([words.invalid, ...write(invalid), '', '']);
  return rows;
}

/**
 * Formats a result as CSV, with the user's decimal separator. A question's facts are repeated on each of its rows, so that they
 * survive sorting and filtering. Figures and facts that no question has get no column. The rows of `countsOf` follow below.
 */
export function sheetOf(accounts: readonly Account[], words: SheetWords, decimal: string, factsOf: (account: Account) => QuestionFacts = () => [], countsOf: (account: Account) => Cell[][] = () => []): string {
  const facts = accounts.map(factsOf);
  const inUse = (of: QuestionFacts = []): QuestionFacts => of.filter((_, column) => facts.some((other) => other[column]?.[1] !== undefined));
  const has = (account: Account, figure: Figure): boolean => (figure === 'no-votes' ? hasNoVotes(account) : figure === sumOf(account) || figure === totalOf(account));
  const columns = FIGURES.filter((figure) => accounts.some((account) => has(account, figure)));
  const headings = [words.question, words.option, ...columns.map((figure) => words.figures[figure]), words.share, words.outcome, ...inUse(facts[0]).map(([heading]) => heading)];
  const rows = accounts.flatMap((account, place) => {
    const values = inUse(facts[place]).map(([, value = '']) => value);
    return rowsOf(account, columns, words, decimal).map((row) => [account.title, ...row, ...values]);
  });
  const noFigures = columns.map(() => '');
  const noFacts = inUse(facts[0]).map(() => '');
  const unvoted = words.unvoted?.map(({ title, outcome }) => [title, '', ...noFigures, '', outcome, ...noFacts]) ?? [];
  return csvOf([headings, ...unvoted, ...rows, ...accounts.flatMap(countsOf)], decimal);
}
