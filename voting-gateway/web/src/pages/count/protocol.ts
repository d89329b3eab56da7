/** The JSON messages between the page and the WebAssembly counter, with helpers to build them. */
import { MAJORITIES, TIE_RULES } from '../../api/enums';
import type { Decision, Method } from '../../api/types';
import { STATUTES } from '../../api/counting';
import { formOf, hasThresholds, isPartyList } from '../../ballot/form';
import { applicableSettings, type SettingValues } from '../admin/settings';

/** Options for parsing and counting a file; omitted ones have defaults. The `counter/` crate reads the same fields. */
export interface CountOptions {
  method?: Method;
  candidates?: string[];
  candidate_columns?: string[];
  rank_columns?: string[];
  weight_column?: string;
  sheet?: string;
  contest?: string;
  seats?: number;
  withdrawn?: string[];
  quorum_percent?: number;
  roll?: number;
  seed?: string;
  title?: string;
  settings?: SettingValues;
  /** Names, with commas between them. */
  tie_order?: string;
  /** The rules in `CHOICES`. */
  [choice: string]: unknown;
}

/** A group of identical ballots: names by rank, or scores. A null rank is an overvote among unknown candidates. */
export interface SampleBallot {
  count: string;
  says: { ranks: (string[] | null)[] } | { scores: [string, number][] };
}

/** The summary of a parsed file. */
export interface FileSummary {
  /** The detected method. */
  method: Method;
  taken_for: string;
  format: string;
  is_workbook: boolean;
  title: string;
  seats: number | null;
  candidates: string[];
  withdrawn: string[];
  ballots: string;
  lines: string;
  first: SampleBallot[];
  notes: string[];
}

export interface Report {
  notes: string[];
  text: string;
  page: string;
  json: string;
}

/** An option that resolves an ambiguity in a file. */
type Setting = 'method' | 'candidates' | 'candidate-columns' | 'rank-columns' | 'weight-column' | 'sheet' | 'contest';

/** Why a file was not read or counted. */
export interface Refusal {
  reason: 'wrong' | 'ambiguous' | 'unknown' | 'large' | 'rules';
  setting: Setting | null;
  choices: string[];
  usual: string[];
  format: string | null;
  line: number | null;
  what: string;
  next: string;
}

export type Answer<T> = { ok: T } | { refused: Refusal };

/** The fields of the JSON report that the page uses (docs/formats.md). */
export interface JsonReport {
  title: string;
  method: Method;
  seats: number;
  decision: Decision;
  elected: string[];
  ballots: { heads?: string; total: string; valid: string; blank: string; invalid: string };
  options: { name: string; seats: number }[];
  outcome: { ties: { purpose: string; by: { kind: string } }[] };
  command: string;
}

/** A rule with a fixed set of values. */
interface Choice {
  /** The option's name. Its texts are in `count.choices`. */
  name: string;
  /** The default comes first and is not sent. A rule with only that value is hidden. */
  values: (method: Method) => readonly string[];
}

const statutes = (method: Method): string[] => Object.entries(STATUTES).flatMap(([name, carriesOut]) => (carriesOut === method ? [name] : []));

/** Rules other than the method's settings. A new one needs a line here, its texts, and a field in the `counter/` crate. */
export const CHOICES: readonly Choice[] = [
  { name: 'rules', values: (method) => ['none', ...statutes(method)] },
  { name: 'majority', values: (method) => (hasThresholds(method) ? MAJORITIES : ['most-votes']) },
  { name: 'ties', values: (method) => ['usual', ...(isPartyList(method) ? [] : TIE_RULES)] },
];

/** Returns the default method. Rankings for several seats get a proportional one. */
export function defaultMethod(summary: FileSummary, seats: number): Method {
  if (formOf(summary.method) !== 'ranking') return summary.method;
  return seats > 1 ? 'scottish-stv' : 'instant-runoff';
}

/** Returns the options to send, without empty ones and those that the method does not support. */
export function optionsToSend(options: CountOptions, method: Method): CountOptions {
  const result: CountOptions = { ...options, method };
  for (const { name, values } of CHOICES) if (!values(method).slice(1).includes(String(result[name]))) delete result[name];
  result.settings = applicableSettings(method, options.settings ?? {}, true);
  if (Object.keys(result.settings).length === 0) delete result.settings;
  if (!hasThresholds(method)) {
    delete result.quorum_percent;
    delete result.roll;
  }
  for (const name of Object.keys(result)) if (result[name] === '' || result[name] === undefined) delete result[name];
  return result;
}

/** Identifies a column by its heading, or by its number if the heading is ambiguous. */
export function columnName(headings: readonly string[], place: number): string {
  const heading = headings[place] ?? '';
  const isClear = heading !== '' && !heading.includes(',') && !/^\d+$/.test(heading) && headings.indexOf(heading) === headings.lastIndexOf(heading);
  return isClear ? heading : String(place + 1);
}

/** Turns a library message into a sentence, and replaces command-line flags with this page's field labels. */
export function rewriteMessage(text: string, nameOf: (setting: string) => string | undefined): string {
  const result = text
    .replace(/--([a-z]+(?:-[a-z]+)*)/g, (option, name: string) => {
      const known = nameOf(name);
      return known ? `“${known}”` : option;
    })
    .replace(/`([^`]*)`/g, '“$1”');
  return result.charAt(0).toUpperCase() + result.slice(1) + (/[.?!…]$/.test(result) ? '' : '.');
}

/** Returns a file name without its extension. */
export const stemOf = (name: string): string => name.replace(/\.[^.]*$/, '') || 'ballots';
