/**
 * Recomputes the winners of contests that are decided by sums and thresholds (docs/SPEC.md, sections 15 and 22.3), and have no
 * rules of their own. Only `voting verify` recounts rankings, and party lists without such rules.
 */
import { encode, u16, unhex } from '../ballot/codec.js';
import type { DefinedContest } from '../ballot/definition.js';
import { usesScores } from '../ballot/form.js';
import type { Question, RequiredMajority } from '../ballot/statutes.js';
import { majorityOf } from '../bylaws/asked.js';
import type { Findings } from '../bylaws/types.js';
import type { Roll } from './audiences.js';
import { digestOfParts } from './hashing.js';
import type { ContestReport } from './report.js';
import type { Sums } from './selection.js';

/** A contest, with what its question adds to the count (22.3). */
type AskedContest = DefinedContest & Partial<Pick<Question, 'motion' | 'reopen' | 'required_majority'>>;

export interface Decision {
  elected: ReadonlySet<number>;
  /** The seats of re-open nominations, if it is among the elected. Every other option wins one. */
  vacant?: { option: number; seats: number };
  decidedByLot: number[];
  verdict: ContestReport['verdict'];
  /** Under a contest's own rules: each option's seats, the standing options in the report's order, and what else the count found. */
  seats?: number[];
  order?: number[];
  findings?: Findings;
}

/** The decision of a withheld contest. */
export const UNDECIDED: Decision = { elected: new Set(), decidedByLot: [], verdict: null };

export const seatsOf = ({ elected, vacant, seats }: Decision, option: number): number =>
  seats?.[option] ?? (!elected.has(option) ? 0 : option === vacant?.option ? vacant.seats : 1);

/** Returns an option's rank in the lots of a contest. The lowest wins. */
export const lotOf = (seed: string, place: number, option: number): string =>
  digestOfParts('voting/lot/v1', unhex(seed), encode(u16, place), encode(u16, option));

/** Whether `decide` implements a method. For any other, the browser verifies the sums but not the winners. */
export const isDecidedBySums = (method: string): boolean => ['plurality', 'approval', 'score'].includes(method);

/** Returns `whole * of / parts`, rounded up. */
const fractionCeil = (whole: bigint, of: bigint, parts: bigint): bigint => (whole * of + parts - 1n) / parts;

/** Removes the votes for withdrawn options. In a single-mark contest, those ballots become blank. */
export function withoutWithdrawn({ method, max, withdrawn }: DefinedContest, sums: Sums): Sums {
  const emptied = !usesScores(method) && max === 1 ? withdrawn.reduce((sum, option) => sum + (sums.options[option] ?? 0n), 0n) : 0n;
  return { ...sums, options: sums.options.map((votes, option) => (withdrawn.includes(option) ? 0n : votes)), blank: sums.blank + emptied };
}

/** The quorum by weight that earlier versions demanded if the roll's weight was unknown, even at 0 percent. */
export const FORMER_QUORUM = 2n ** 64n - 1n;

/** Decides a contest. `seed` is for drawing lots; `place` is the contest's index. `isFormer` asks for the former report. */
export function decide(contest: AskedContest, all: Sums, roll: Roll, seed: string, place: number, isFormer = false): Decision {
  const sums = withoutWithdrawn(contest, all);
  const { elected, decidedByLot } = mostVotes(contest, sums, seed, place);
  const verdict = thresholdVerdict(contest, sums, roll, isFormer);
  const reaches = (option: number): boolean => {
    if (verdict === null) return true;
    return verdict.ballots >= verdict.quorum && verdict.needed !== null && (sums.options[option] ?? 0n) >= verdict.needed;
  };
  const { motion, reopen, seats } = contest;
  // A motion with a majority of its own needs only that, even if more voted against it.
  if (motion && majorityOf(contest) && reaches(0) && sums.options[0]) return { elected: new Set([0]), decidedByLot, verdict };
  const before = elected.indexOf(reopen ?? -1);
  if (before < 0) return { elected: new Set(elected.filter(reaches)), decidedByLot, verdict };
  const vacant = { option: reopen ?? 0, seats: seats - before };
  return { elected: new Set(elected.slice(0, before + 1).filter(reaches)), vacant, decidedByLot, verdict };
}

/** Returns the options in the order of the contest's report. */
export function orderOf(contest: AskedContest, all: Sums, { elected, order }: Decision, seed: string, place: number): number[] {
  if (order) return [...order, ...contest.withdrawn];
  const sums = withoutWithdrawn(contest, all);
  const standing = [...contest.options.keys()].filter((option) => !contest.withdrawn.includes(option));
  if (all.isWithheld || (contest.motion && elected.has(0))) return [...standing, ...contest.withdrawn];
  // An option that misses the thresholds keeps its position.
  const leading = mostVotes(contest, sums, seed, place).elected;
  return [...new Set([...leading, ...byVotes(standing, sums)]), ...contest.withdrawn];
}

/** Sorts ascending options by their votes, most first. */
const byVotes = (some: readonly number[], { options }: Sums): number[] =>
  [...some].sort((one, other) => Number((options[other] ?? 0n) - (options[one] ?? 0n)));

function mostVotes({ seats, withdrawn, thresholds, tie_order: order }: DefinedContest, sums: Sums, seed: string, place: number): { elected: number[]; decidedByLot: number[] } {
  const { options } = sums;
  const votes = (option: number | undefined): bigint => (option === undefined ? 0n : (options[option] ?? 0n));
  const candidates = [...options.keys()].filter((option) => votes(option) > 0n && !withdrawn.includes(option));
  const ranked = byVotes(candidates, sums);
  const line = votes(ranked[seats - 1]);
  if (ranked.length <= seats || votes(ranked[seats]) < line) return { elected: ranked.slice(0, seats), decidedByLot: [] };
  const above = ranked.filter((option) => votes(option) > line);
  if (thresholds.ties === 'fail') return { elected: above, decidedByLot: [] };
  const tied = candidates.filter((option) => votes(option) === line);
  if (order) return { elected: [...above, ...tied.slice(0, seats - above.length)], decidedByLot: [] };
  const rank = new Map(tied.map((option) => [option, lotOf(seed, place, option)]));
  const drawn = [...tied].sort((one, other) => ((rank.get(one) ?? '') < (rank.get(other) ?? '') ? -1 : 1));
  return { elected: [...above, ...drawn.slice(0, seats - above.length)], decidedByLot: tied };
}

export function votesNeeded({ numerator, denominator, comparison }: RequiredMajority, base: bigint): bigint {
  const [p, q] = [BigInt(numerator), BigInt(denominator)];
  return comparison === 'at-least' ? fractionCeil(base, p, q) : (base * p) / q + 1n;
}

function thresholdVerdict(contest: AskedContest, { ballots, weight, blank, invalid = 0n }: Sums, roll: Roll, isFormer: boolean): Decision['verdict'] {
  const { quorum_percent: percent, quorum_of: of } = contest.thresholds;
  const majority = majorityOf(contest);
  if (!majority && percent === 0) return null;
  // Without a stated weight, assume weight 1 per voter, unless the ballots contradict that.
  const rollWeight = roll.weight ?? (weight === ballots ? roll.voters : null);
  const base = { cast: weight - blank - invalid, 'with-abstentions': weight - invalid, entitled: rollWeight, present: rollWeight }[majority?.base ?? 'cast'];
  const needed = !majority ? 0n : base === null ? null : votesNeeded(majority, base * BigInt(Math.max(contest.max_score, 1)));
  const [whole, cast] = of === 'weight' ? [rollWeight, weight] : [roll.voters, ballots];
  const quorum = whole === null && isFormer ? FORMER_QUORUM : fractionCeil(whole ?? 0n, BigInt(percent), 100n);
  return { needed, quorum, ballots: cast };
}
