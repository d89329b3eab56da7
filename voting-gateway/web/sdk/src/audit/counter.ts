/**
 * Talks to the counter: the library that every authority counts with, compiled to WebAssembly (web/recounter). It is not
 * part of this package, so callers bring their own, or go without a recount.
 */
import type { AskedContest } from '../bylaws/asked.js';
import type { Findings, TieDecision, TiePurpose } from '../bylaws/types.js';
import type { Edition } from './determinations.js';
import type { ContestReport } from './report.js';

/** The program's two functions. Each takes and returns JSON, and throws if it does not understand. */
export interface Counter {
  recount(request: string): string;
  describe(request: string): string;
}

/** Returns null if there is no counter. It is called at most once, and only if there is something to count or to describe. */
export type LoadCounter = () => Promise<Counter | null>;

/** The voters behind some ballots, in one unit. */
export interface Crowd {
  voted: bigint;
  present: bigint | null;
  entitled: bigint | null;
  /** Those of the present who had only voted ahead. */
  ahead: bigint;
}

/** The ballots of a contest, or of one of its further sums. */
export interface Figures {
  heads: Crowd;
  weight: Crowd;
  /** The weight of the ballots that are neither blank nor invalid. */
  cast: bigint;
  invalid: bigint;
  sums: readonly bigint[];
  rankings: [ranking: number[][], weight: bigint][];
}

/** Somebody who has won an earlier question. */
export interface OfficeHolder {
  person: string;
  question: string;
}

export interface CountRequest {
  edition: Edition;
  withdrawn_people: number[];
  figures: Figures;
  views: Figures[];
  office_holders: OfficeHolder[];
  decisions: TieDecision[];
  seed: string;
  index: number;
}

/** What an option stands for (docs/SPEC.md, 32.2). */
export type Role = 'person' | 'list' | 'answer' | 'for' | 'against' | 'none-of-these';

/** The count of one question. */
export interface Count {
  totals: { units: bigint; decimals: number }[];
  /** The standing options, best first. */
  order: number[];
  seats: number[];
  decidedByLot: number[];
  /** How many prefer option a to b, at a · n + b. Empty unless the method compares pairs. */
  preferences: bigint[];
  verdict: ContestReport['verdict'];
  /** Null without rules of its own. */
  findings: Findings | null;
  roles: Role[];
  newOfficeHolders: OfficeHolder[];
  /** Whether the editions can give this question different reports. */
  dependsOnEdition: boolean;
  /** Present for a motion whose options count against what they say. */
  hasMisleadingSides?: true;
}

interface Answer extends Pick<Count, 'order' | 'seats' | 'findings' | 'roles'> {
  totals: [units: string, decimals: number][];
  ties: { purpose: TiePurpose; options: number[]; by: { kind: string } }[];
  preferences: string[];
  verdict: { needed: string | null; quorum: string; ballots: string } | null;
  new_office_holders: OfficeHolder[];
  depends_on_edition: boolean;
  has_misleading_sides: boolean;
}

export function countQuestion(counter: Counter, contest: AskedContest, request: CountRequest): Count {
  const json = JSON.stringify({ asked: askedOf(contest), ...request }, (_, value) =>
    typeof value === 'bigint' ? String(value) : value,
  );
  const answer = JSON.parse(counter.recount(json)) as Answer;
  const { order, seats, verdict, findings, roles } = answer;
  const lots =
    contest.thresholds.ties === 'fail' ? [] : answer.ties.filter(({ by, purpose }) => by.kind === 'lot' && purpose !== 'order');
  return {
    totals: answer.totals.map(([units, decimals]) => ({ units: BigInt(units), decimals })),
    order,
    seats,
    decidedByLot: [...new Set(lots.flatMap(({ options }) => options))].sort((one, other) => one - other),
    preferences: answer.preferences.map(BigInt),
    verdict: verdict && {
      needed: verdict.needed === null ? null : BigInt(verdict.needed),
      quorum: BigInt(verdict.quorum),
      ballots: BigInt(verdict.ballots),
    },
    findings,
    roles,
    newOfficeHolders: answer.new_office_holders,
    dependsOnEdition: answer.depends_on_edition,
    ...(answer.has_misleading_sides && { hasMisleadingSides: true }),
  };
}

/** Reads a question's own rules back, in English. */
export function describeRules(counter: Counter, contest: AskedContest): string[] {
  return JSON.parse(counter.describe(JSON.stringify(askedOf(contest)))) as string[];
}

/** The library keeps a question's clauses among its thresholds. */
function askedOf(asked: AskedContest): object {
  const { title, method, seats, min, max, allow_blank, max_score, withdrawn, unranked, earlier_stages, tie_order } = asked;
  const thresholds = { ...asked.thresholds, required: asked.required_majority, reopen: asked.reopen, motion: asked.motion };
  const options = asked.options.map(({ name }) => ({ name, description: '' }));
  const settings = { unranked, earlier_stages, tie_order };
  const contest = { title, method, seats, min, max, allow_blank, max_score, thresholds, withdrawn, options, ...settings };
  return { contest, bylaws: asked.rules, is_by_head: asked.by_head };
}
