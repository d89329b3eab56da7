/**
 * A contest's own rules, and what a count under them found, as the API's JSON has them (docs/SPEC.md, section 30). In the rules, a key
 * that has its default is left out.
 */
import type { CARRIERS } from '../api/counting.js';

/** *More than* or *at least* a number or a fraction, such as `at least 25` or `more than 1/2`. */
export type Bar = string;

export type BallotKind = 'usual' | 'yes-no' | 'yes-no-by-share' | 'people' | 'strike-outs';
export type FurtherMethod = keyof typeof CARRIERS;
export type Measure = 'turnout' | 'valid-ballots' | 'attendance' | 'votes' | 'above-default';
export type Base = 'cast' | 'with-abstentions' | 'entitled' | 'present' | 'for-and-against' | 'root-of-entitled';
export type TiePurpose = 'election' | 'exclusion' | 'surplus' | 'order';

export type TieStep =
  | 'earlier-stages'
  | 'first-stages'
  | 'more-votes'
  | 'beats-more'
  | { lowest: string }
  | 'listed'
  | 'lot'
  | 'fail'
  | 'person'
  | 'drawn-order';

/** A figure, and the bar that it must clear. */
export interface Condition {
  measure: Measure;
  needs: Bar;
  of?: Base;
  /** The group of voters in which it must hold. */
  among?: string;
  by?: 'heads' | 'weight';
  /** Each item is a name, or `label=value`. */
  only?: string[];
  except?: string[];
}

/** The fewest and the most seats for those who share the value of a label. */
export interface Limit {
  label: string;
  value?: string;
  at_least?: number;
  at_most?: number;
  /** The seats that sitting members already hold, by value. */
  held?: Record<string, number>;
  if_too_few?: 'lapse' | 'vacant';
}

/** The rules for people on lists. */
export interface Lists {
  /** The label that names a candidate's list. The default is `list`. */
  label?: string;
  average?: boolean;
  order?: 'listed' | 'votes' | 'promote' | 'demote';
  bar?: Bar;
  if_exhausted?: 'pass-on' | 'vacant';
}

/** A candidate's public labels, which stand beside the name. */
export interface Labelled {
  name: string;
  [label: string]: string;
}

export interface Bylaws {
  ballot?: BallotKind;
  /** The most points that one ballot of scores gives altogether. */
  total_points?: number;
  conditions?: Condition[];
  default_option?: string;
  /** The method that counts in place of the contest's, which then only says how a ballot is filled in. */
  method?: FurtherMethod;
  quota?: 'hare' | 'droop' | 'hagenbach-bischoff';
  lists?: Lists;
  limits?: Limit[];
  stv_limits?: 'move-up' | 'recount';
  one_office?: boolean;
  named_seats?: { name: string; seats: number }[];
  substitutes?: number;
  allows_vacancies?: boolean;
  ties?: TieStep[];
  candidates?: Labelled[];
}

/** A person's decision on a tie. The numbers are indices of options, or of lists if seats go to lists. */
export interface TieDecision {
  purpose: TiePurpose;
  among: number[];
  picked: number[];
  by: string;
}

/** An option, a person on a list, or a list. */
export interface Who {
  name: string;
  option: number | null;
}

/** A figure against its bar. `who` is null for a figure of the whole contest. */
export interface Checked {
  who: Who | null;
  figure: number;
  base: number | null;
  needed: number | null;
  holds: boolean;
}

/** A winner or a substitute. */
export interface Seated {
  who: Who;
  seat: string | null;
  list: string | null;
}

/** The numbers are indices into the findings' conditions, or into the limits of the rules. */
export type Reason =
  | { kind: 'condition'; condition: number }
  | { kind: 'maximum' | 'minimum'; limit: number; value: string }
  | { kind: 'other-office'; question: string };

export interface BrokenTie {
  round: number;
  purpose: TiePurpose;
  between: number[];
  narrowed_to: number[];
  picked: number[];
  ended_by: TieStep;
  decided_in: number | null;
  decided_by: string | null;
}

/** A tie that a person must decide before the count can go on. */
export interface OpenTie {
  purpose: TiePurpose;
  among: number[];
  places: number;
}

export interface Findings {
  /** First the contest's quorum and majority, then the conditions of the rules. */
  conditions: { condition: Condition; checks: Checked[] }[];
  seated: Seated[];
  substitutes: Seated[];
  passed_over: { who: Who; reason: Reason; caused_recount: boolean }[];
  shortfalls: { limit: number; value: string; missing: number; leaves_vacant: boolean }[];
  /** An average is a decimal number in text, like the quota. */
  lists: { who: Who; votes: number; average: string | null; seats: number }[];
  quota: string | null;
  /** Each option's no votes, if the ballot has yes and no. */
  against: number[];
  ties: BrokenTie[];
  open_tie: OpenTie | null;
  vacant: number;
}
