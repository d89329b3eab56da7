/** Exports a result as CSV. */
import { Scale } from 'voting-sdk/api/scale';
import type { ContestResult, ElectionResult } from 'voting-sdk/api/types';
import { placeOf } from './explain';

interface SheetWords {
  question: string;
  option: string;
  votes: string;
  share: string;
  outcome: string;
  blank: string;
  abstentions: string;
  invalid: string;
  /** Returns the label of a winner. */
  won: (seats: number) => string;
  /** Returns the label of re-open nominations, if it won. */
  vacant: (seats: number) => string;
}

/** Further columns, which describe a whole question. Every question has the same headings. */
export type QuestionFacts = readonly (readonly [heading: string, value: string | number | undefined])[];

/** Escapes a cell. A leading apostrophe prevents formula injection. */
export function cell(value: string | number, separator: string): string {
  if (typeof value === 'number') return String(value);
  const plain = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value;
  return /["\r\n]/.test(plain) || plain.includes(separator) ? `"${plain.replaceAll('"', '""')}"` : plain;
}

/** Formats rows as CSV. Spreadsheets with a decimal comma expect semicolons as separators. */
export function csvOf(rows: readonly (readonly (string | number)[])[], decimal: string): string {
  const separator = decimal === ',' ? ';' : ',';
  // The byte order mark makes spreadsheets read UTF-8.
  return `\uFEFF${rows.map((row) => row.map((value) => cell(value, separator)).join(separator)).join('\r\n')}\r\n`;
}

/** Returns a question's rows, each with an option, its votes, its share and its outcome. */
function rowsOf(contest: ContestResult, words: SheetWords, decimal: string, scale: Scale, invalid = 0): (string | number)[][] {
  if (contest.withheld) return [['', '', '', '']];
  const rows = contest.options.map((option) => {
    const { name, votes, share, elected, seats } = option;
    const label = contest.reopen === placeOf(option) ? words.vacant : words.won;
    return [name, scale.text(votes, decimal), share ? `${share.replace('.', decimal)} %` : '', elected && !contest.motion ? label(seats) : ''];
  });
  rows.push([contest.motion ? words.abstentions : words.blank, scale.text(contest.blank, decimal), '', '']);
  if (invalid > 0) rows.push([words.invalid, scale.text(invalid, decimal), '', '']);
  return rows;
}

/**
 * Formats a result as CSV, with the user's decimal separator. `invalid` has each contest's invalid ballots. A question's facts are
 * repeated on each of its rows, so that they survive sorting and filtering. Facts that no question has get no column.
 */
export function sheetOf(
  result: ElectionResult,
  words: SheetWords,
  decimal: string,
  invalid: readonly number[] = [],
  factsOf: (place: number) => QuestionFacts = () => [],
): string {
  const facts = result.contests.map((_, place) => factsOf(place));
  const inUse = (of: QuestionFacts = []): QuestionFacts => of.filter((_, column) => facts.some((other) => other[column]?.[1] !== undefined));
  const headings = [words.question, words.option, words.votes, words.share, words.outcome, ...inUse(facts[0]).map(([heading]) => heading)];
  const rows = result.contests.flatMap((contest, place) => {
    const values = inUse(facts[place]).map(([, value = '']) => value);
    return rowsOf(contest, words, decimal, Scale.of(result, contest), invalid[place]).map((row) => [contest.title, ...row, ...values]);
  });
  return csvOf([headings, ...rows], decimal);
}
