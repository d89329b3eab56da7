/** What a count of sums under a contest's own rules starts from. */
import type { AskedContest } from '../asked.js';
import { labelOf, labelsOf } from '../cells.js';
import type { Bylaws, Findings, TieDecision, Who } from '../types.js';

/** The voters behind some ballots, in one unit. Null is unknown. */
export interface Crowd {
  voted: bigint;
  /** Outside a meeting they are the `entitled`. */
  present: bigint | null;
  entitled: bigint | null;
}

/** A contest's ballots, or one view of them. */
export interface Figures {
  heads: Crowd;
  /** The voters in the unit of all that follows. */
  weight: Crowd;
  valid: bigint;
  invalid: bigint;
  /** The sum of each cell, with 0 for withdrawn options. */
  sums: readonly bigint[];
}

/** Somebody who has won an earlier contest on the same ballot, and its title. */
export interface OfficeHolder {
  person: string;
  question: string;
}

export interface CountInput {
  /** With its withdrawals. Its rules must be applicable, and its ballot must not be a ranking. */
  contest: AskedContest;
  figures: Figures;
  /** The figures of each of the rules' views. */
  views: readonly Figures[];
  holders: readonly OfficeHolder[];
  decisions: readonly TieDecision[];
  /** Returns the rank of an option or a list in the lot. The lowest wins. */
  lot(contender: number): string;
}

/** Each option's seats, and the standing options in the order of the report. */
export interface Seating {
  seats: number[];
  order: number[];
}

export const sumOf = ({ sums }: Figures, cell: number): bigint => sums[cell] ?? 0n;

export const whoIs = ({ options }: AskedContest, option: number): Who => ({ name: options[option]?.name ?? '', option });

export const isSame = (one: Who, other: Who): boolean => one.name === other.name && one.option === other.option;

export const standingIn = ({ options, withdrawn }: AskedContest): number[] =>
  [...options.keys()].filter((option) => !withdrawn.includes(option));

/** Returns what identifies a candidate across contests. */
export const personOf = (rules: Bylaws, name: string): string => labelOf(labelsOf(rules, name), 'person') ?? name;

export const compare = <K extends bigint | number | string>(one: K, other: K): number => (one < other ? -1 : one > other ? 1 : 0);

/** Returns a copy in ascending order of a key. Those with equal keys keep their order. */
export const sortedBy = <T>(items: readonly T[], key: (item: T) => bigint | number | string): T[] =>
  [...items].sort((one, other) => compare(key(one), key(other)));

export const byVotes = ({ contest, figures }: CountInput): number[] =>
  sortedBy(standingIn(contest), (option) => -sumOf(figures, option));

/** Returns the note on somebody who is left out because of another office. */
export function otherOffice({ contest: { rules, reopen }, holders }: CountInput, who: Who): Findings['passed_over'][number] | null {
  if (!rules.one_office || (who.option !== null && who.option === reopen)) return null;
  const holder = holders.find(({ person }) => person === personOf(rules, who.name));
  return holder ? { who, reason: { kind: 'other-office', question: holder.question }, caused_recount: false } : null;
}
