/** Compares the locally computed sums with the certified report and the published result. */
import type { ElectionResult } from '../api/types';
import type { Definition } from '../ballot/definition';
import { decide, type Decided, isDecidedBySums } from './decide';
import type { ContestReport, Report } from './report';
import { reportDigest } from './report';
import type { ElectionReplay } from './election';
import { require } from './fault';
import type { Sums } from './selection';

/** The part of `GET /elections/ID/results` that is compared. */
export type Published = Pick<ElectionResult, 'report' | 'contests'>;

/** Checks that the certified report belongs to this election and has the locally computed sums. */
export function compareReport(report: Report, replay: ElectionReplay, definition: Definition, sums: readonly Sums[]): void {
  require(reportDigest(report) === replay.report, 'result', 'other_report');
  const sameElection = report.election === definition.id && report.seed === replay.seed && report.contests.length === definition.contests.length;
  require(sameElection, 'result', 'other_election');
  for (const [at, { title, method, seats, options }] of definition.contests.entries()) {
    const [said, own] = [report.contests[at], sums[at]];
    require(said !== undefined && own !== undefined && said.title === title && said.method === method && said.seats === seats, 'result', 'other_contest');
    require(said.options.length === options.length && new Set(said.options.map(({ option }) => option)).size === options.length, 'result', 'other_options');
    for (const { option, name, votes } of said.options) {
      require(options[option]?.name === name, 'result', 'other_options');
      require(votes === own.options[option], 'result', 'other_sum', { detail: `${name}: ${votes}, ${own.options[option]}` });
    }
    const { ballots, weight, blank } = said.counts;
    require(ballots === own.ballots && weight === own.weight && blank === own.blank, 'result', 'other_counts');
    const contest = definition.contests[at];
    if (contest && isDecidedBySums(method)) compareDecision(said, decide(contest, own, { voters: replay.rollSize, weight: replay.rollWeight }, report.seed, at));
  }
}

/** Checks the reported winners, lots and thresholds against the local decision. */
export function compareDecision(said: ContestReport, own: Decided): void {
  for (const { option, name, seats } of said.options) require(seats === (own.elected.has(option) ? 1 : 0), 'result', 'other_winner', { detail: name });
  const { verdict, decidedByLot: lots } = said;
  const sameLots = lots.length === own.decidedByLot.length && lots.every((option, at) => option === own.decidedByLot[at]);
  const sameVerdict = verdict?.needed === own.verdict?.needed && verdict?.quorum === own.verdict?.quorum && verdict?.ballots === own.verdict?.ballots;
  require(sameLots && sameVerdict, 'result', 'other_verdict');
}

/** Checks that the gateway publishes the locally computed sums. */
export function comparePublished(published: Published, replay: ElectionReplay, definition: Definition, sums: readonly Sums[]): void {
  require(published.report === replay.report && published.contests.length === sums.length, 'result', 'shown_report');
  for (const [contest, own] of sums.entries()) {
    const said = published.contests[contest];
    const lines = new Map(said?.options.map(({ id, votes }) => [id, votes]));
    for (const [option, votes] of own.options.entries()) {
      const shown = lines.get(`${contest}-${option}`);
      const name = definition.contests[contest]?.options[option]?.name ?? '';
      require(shown !== undefined && BigInt(shown) === votes, 'result', 'shown_sum', { detail: `${name}: ${shown}, ${votes}` });
    }
    const same = said && BigInt(said.ballots) === own.ballots && BigInt(said.weight) === own.weight && BigInt(said.blank) === own.blank;
    require(same === true, 'result', 'shown_counts');
  }
}
