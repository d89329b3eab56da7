/** Helpers for the messages between the page and the WebAssembly counter. The `counter/` crate declares their types. */
import { MAJORITIES, TIE_RULES } from 'voting-sdk/api/enums';
import type { Decision, Method } from 'voting-sdk/api/types';
import { STATUTES } from 'voting-sdk/api/counting';
import { formOf, hasThresholds, isPartyList } from 'voting-sdk/ballot/form';
import { applicableSettings } from '../admin/settings';
import type { CountOptions as CounterOptions, FileSummary, Refusal } from './program/counter';

export type { Answer, FileSummary, PageAdvice, Refusal, Remark, Report, SampleBallot } from './program/counter';

/** The counter's options as the form holds them. `optionsToRead` and `optionsToSend` remove `usual`. */
export type CountOptions = Omit<CounterOptions, 'ties' | 'best'> & { ties?: CounterOptions['ties'] | 'usual'; best?: CounterOptions['best'] | 'usual' };

/** The fields of the JSON report that the page uses (`voting count --help`). */
export interface JsonReport {
  title: string;
  method: Method;
  seats: number;
  decision: Decision;
  elected: string[];
  carried?: boolean;
  write_ins?: string[];
  list_ties?: { options: number[]; picked: number[]; decides_a_seat: boolean }[];
  ballots: { heads?: string; total: string; valid: string; blank: string; invalid: string };
  options: { name: string; seats: number }[];
  outcome: { ties: { purpose: string; options: number[]; by: { kind: string } }[] };
  command: string;
}

/** In a ranked count, a lot among losers can change who wins. With sums, it has decided something only if the tied have different seats. */
export function hasDecidingLot({ method, options, outcome }: Pick<JsonReport, 'method' | 'options' | 'outcome'>): boolean {
  const lots = outcome.ties.filter(({ by, purpose }) => by.kind === 'lot' && purpose !== 'order');
  return lots.some((tie) => formOf(method) === 'ranking' || new Set(tie.options.map((place) => options[place]?.seats)).size > 1);
}

/** A rule with a fixed set of values. */
interface Choice {
  /** The option's name. Its texts are in `count.choices`. */
  name: keyof CountOptions;
  /** The default comes first and is not sent. A rule with only that value is hidden. */
  values: (method: Method) => readonly string[];
  /** Hides the rule for files that it cannot affect. */
  concerns?: (summary: FileSummary) => boolean;
}

/** Which number beside a candidate is the best. */
export const BEST = ['lowest', 'highest'] as const;

const statutes = (method: Method): string[] => Object.entries(STATUTES).flatMap(([name, carriesOut]) => (carriesOut === method ? [name] : []));

/** Rules other than the method's settings. A new one needs a line here, its texts, and a field in the `counter/` crate. */
export const CHOICES: readonly Choice[] = [
  { name: 'rules', values: (method) => ['none', ...statutes(method)] },
  { name: 'subject', values: (method) => ['election', ...(method === 'plurality' ? ['motion'] : [])] },
  { name: 'majority', values: (method) => (hasThresholds(method) ? MAJORITIES : ['most-votes']) },
  { name: 'ties', values: (method) => ['usual', ...(isPartyList(method) ? [] : TIE_RULES)] },
  { name: 'best', values: (method) => ['usual', ...(formOf(method) === 'scores' ? [] : BEST)], concerns: ({ format }) => ['csv-candidates', 'csv-lines'].includes(format) },
  { name: 'write_ins', values: () => ['exclude', 'keep'], concerns: (summary) => summary.has_write_ins },
  { name: 'repeated', values: (method) => ['ignore', ...(formOf(method) === 'ranking' ? ['exhaust'] : [])] },
];

/** Returns the default method. Rankings for several seats get a proportional one. */
export function defaultMethod(summary: FileSummary, seats: number): Method {
  if (formOf(summary.method) !== 'ranking') return summary.method;
  return seats > 1 ? 'scottish-stv' : 'instant-runoff';
}

/** Returns the options for a preview, which may come before there is a method. */
export function optionsToRead(options: CountOptions): CountOptions {
  if (options.method) return optionsToSend(options, options.method);
  return Object.fromEntries(Object.entries(options).filter(([name, value]) => value !== 'usual' || !CHOICES.some((choice) => choice.name === name)));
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
  for (const name of Object.keys(result) as (keyof CountOptions)[]) if (result[name] === '' || result[name] === undefined) delete result[name];
  return result;
}

/** Identifies a column by its heading, or by its number if the heading is ambiguous. */
export function columnName(headings: readonly string[], place: number): string {
  const heading = headings[place] ?? '';
  const isClear = heading !== '' && !heading.includes(',') && !/^\d+$/.test(heading) && headings.indexOf(heading) === headings.lastIndexOf(heading);
  return isClear ? heading : String(place + 1);
}

/** Says what a question is about. That on weights comes before the file's own. */
export const subjectOf = ({ setting, weights }: Refusal): Refusal['setting'] => (weights.length > 0 ? 'weight-column' : setting);

/** Returns a file name without its extension. */
export const stemOf = (name: string): string => name.replace(/\.[^.]*$/, '') || 'ballots';
