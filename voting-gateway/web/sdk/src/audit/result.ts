/** Compares the locally computed sums with the certified report and the published result. */
import type { ElectionResult } from '../api/types.js';
import type { Definition } from '../ballot/definition.js';
import { hasStatutes } from '../ballot/statutes.js';
import { asked } from '../bylaws/asked.js';
import { cells } from '../bylaws/cells.js';
import type { Findings } from '../bylaws/types.js';
import { type Decision, FORMER_QUORUM, orderOf, seatsOf } from './decide.js';
import { decisionsOf } from './decisions.js';
import type { ContestReport, Report } from './report.js';
import { reportDigest } from './report.js';
import type { ElectionReplay } from './election.js';
import { require } from './fault.js';
import { type Sums, undervotesIn } from './selection.js';

/** The part of `GET /elections/ID/results` that is compared. */
export type PublishedResult = Pick<ElectionResult, 'report' | 'contests' | 'accounts'>;

/** Checks that the certified report belongs to this election and has the locally computed sums. */
export function compareReport(report: Report, replay: ElectionReplay, definition: Definition, sums: readonly Sums[]): void {
  require(reportDigest(report) === replay.report, 'result', 'other_report');
  const sameElection = report.election === definition.id && report.seed === replay.seed && report.contests.length === definition.contests.length;
  require(sameElection, 'result', 'other_election');
  const isFormer = !hasStatutes({ ...replay.terms, languages: undefined, nominations: undefined }) && report.contests.some(({ verdict }) => verdict?.quorum === FORMER_QUORUM);
  const decisions = decisionsOf(replay, sums, { report, isFormer });
  for (const [at, { title, method, seats, options }] of definition.contests.entries()) {
    const [claimed, computed] = [report.contests[at], sums[at]];
    require(claimed !== undefined && computed !== undefined && claimed.title === title && claimed.method === method && claimed.seats === seats, 'result', 'other_contest');
    require(claimed.options.length === options.length && new Set(claimed.options.map(({ option }) => option)).size === options.length, 'result', 'other_options');
    for (const { option, name, votes } of claimed.options) {
      require(options[option]?.name === name, 'result', 'other_options');
      require(votes === computed.options[option], 'result', 'other_sum', { detail: `${name}: ${votes}, ${computed.options[option]}` });
    }
    const { ballots, weight, blank, overvotes } = claimed.counts;
    require(ballots === computed.ballots && weight === computed.weight && blank === computed.blank && overvotes === (computed.invalid ?? 0n), 'result', 'other_counts');
    const decision = decisions[at];
    if (decision) compareDecision(claimed, decision);
  }
}

/** Computes a report, because a bundle has only the digests of its votes' reports. Returns null if a method needs more than sums. */
export function reportOf(replay: ElectionReplay, tally: readonly Sums[]): Report | null {
  const [seed, decisions] = [replay.seed ?? '', decisionsOf(replay, tally)];
  const contests: ContestReport[] = [];
  for (const [at, sums] of tally.entries()) {
    const [defined, decision] = [replay.rules?.contests[at], decisions[at]];
    if (!defined || !decision) return null;
    const contest = asked(defined, replay.terms, at);
    const { title, method, seats, withdrawn } = contest;
    const options = orderOf(contest, sums, decision, seed, at).map((option) => {
      const votes = sums.options[option] ?? 0n;
      const total = { units: sums.isWithheld || withdrawn.includes(option) ? 0n : votes, decimals: 0 };
      return { option, name: contest.options[option]?.name ?? '', votes, total, seats: seatsOf(decision, option) };
    });
    const { ballots, weight, blank, invalid: overvotes = 0n } = sums;
    const counts = { ballots, weight, blank, undervotes: undervotesIn(cells(contest), replay.answersTo(at)), overvotes, rankings: 0n };
    contests.push({ title, method, seats, options, counts, decidedByLot: decision.decidedByLot, verdict: decision.verdict });
  }
  return { election: replay.id, seed, contests };
}

/** Checks the reported winners, lots and thresholds against the local decision. */
export function compareDecision(claimed: ContestReport, computed: Decision): void {
  for (const { option, name, seats } of claimed.options) require(seats === seatsOf(computed, option), 'result', 'other_winner', { detail: name });
  const { verdict, decidedByLot: lots } = claimed;
  const sameLots = lots.length === computed.decidedByLot.length && lots.every((option, at) => option === computed.decidedByLot[at]);
  const sameVerdict = verdict?.needed === computed.verdict?.needed && verdict?.quorum === computed.verdict?.quorum && verdict?.ballots === computed.verdict?.ballots;
  require(sameLots && sameVerdict, 'result', 'other_verdict');
}

/** Checks that the gateway publishes the locally computed sums. */
export function comparePublished(published: PublishedResult, replay: ElectionReplay, definition: Definition, sums: readonly Sums[]): void {
  require(published.report === replay.report && published.contests.length === sums.length, 'result', 'shown_report');
  for (const [contest, computed] of sums.entries()) {
    const names = definition.contests[contest]?.options.map(({ name }) => name) ?? [];
    const claimed = published.contests[contest];
    compareShown(claimed, (option) => claimed?.options.find(({ id }) => id === `${contest}-${option}`)?.votes, computed, names);
    // Pages show the accounts, which older gateways omit. That of a withheld contest need not list its options.
    for (const account of published.accounts?.filter((one) => one.contest === contest) ?? []) {
      const unlisted = computed.isWithheld ? 0 : undefined;
      compareShown(account, (option) => account.options.find((line) => line.option === option)?.votes ?? unlisted, computed, names);
    }
  }
}

/** Checks what the gateway publishes beyond the report under a contest's own rules: the no votes, and the people who are elected. */
export function compareFindings({ accounts = [] }: PublishedResult, decisions: readonly (Decision | null)[]): void {
  const seatedIn = ({ seated }: Findings): string => JSON.stringify(seated.map(({ who, seat, list }) => [who.name, seat ?? null, list ?? null]));
  for (const account of accounts) {
    const computed = decisions[account.contest]?.findings;
    if (!computed) continue;
    const { findings, options } = account as { findings?: unknown; options: { option: number; against?: number | null }[] };
    const shown = findings as Findings | undefined;
    const hasSameNoVotes = options.every(({ option, against }) => (against ?? computed.against[option]) === computed.against[option]);
    require(hasSameNoVotes && (!shown || seatedIn(shown) === seatedIn(computed)), 'result', 'shown_report');
  }
}

function compareShown(
  claimed: Record<'ballots' | 'weight' | 'blank', number> | undefined,
  votesOf: (option: number) => number | undefined,
  computed: Sums,
  names: readonly string[],
): void {
  for (const [option, votes] of computed.options.slice(0, names.length).entries()) {
    const shown = votesOf(option);
    require(shown !== undefined && BigInt(shown) === votes, 'result', 'shown_sum', { detail: `${names[option] ?? ''}: ${shown}, ${votes}` });
  }
  const same = claimed && BigInt(claimed.ballots) === computed.ballots && BigInt(claimed.weight) === computed.weight && BigInt(claimed.blank) === computed.blank;
  require(same === true, 'result', 'shown_counts');
}
