/**
 * Counts the sums of one contest under its own rules, as voting-count does (docs/SPEC.md, section 30). It cannot count rankings.
 *
 *   sums ──▶ conditions ──▶ order or apportionment ──▶ limits ──▶ seats          and one chain for ties
 */
import { isPartyList } from '../../ballot/form.js';
import { apportions, isForPeopleOnLists, isYesNo } from '../cells.js';
import type { Findings } from '../types.js';
import { apportion } from './apportion.js';
import { Chain } from './chain.js';
import { checkConditions } from './conditions.js';
import { byVotes, type CountInput, type Seating } from './input.js';
import { elect } from './walk.js';

/** The quorum in a report if its base is unknown. */
const UNREACHABLE = 2n ** 64n - 1n;

/** The findings, and what a certified report holds of them. */
export interface Count extends Seating {
  findings: Findings;
  decidedByLot: number[];
  verdict: { needed: bigint | null; quorum: bigint; ballots: bigint } | null;
}

export function countUnderRules(input: CountInput): Count {
  const { contest, figures } = input;
  const { options, rules } = contest;
  const chain = new Chain(input);
  const findings: Findings = {
    conditions: [],
    seated: [],
    substitutes: [],
    passed_over: [],
    shortfalls: [],
    lists: [],
    quota: null,
    against: isYesNo(rules) ? figures.sums.slice(options.length).map(Number) : [],
    ties: chain.ties,
    open_tie: null,
    vacant: 0,
  };
  const missed = checkConditions(input, findings);
  const seat = (): Seating => {
    if (apportions(contest)) return apportion(input, chain, findings, !missed);
    return missed ? { seats: options.map(() => 0), order: byVotes(input) } : elect(input, chain, findings);
  };
  const { seats, order } = seat();
  const won = seats.reduce((sum, own) => sum + own, 0);
  findings.open_tie = chain.open;
  findings.vacant = contest.seats - (isPartyList(contest.method) && !rules.lists ? won : findings.seated.length);

  // A tie between lists whose people are the options has no place among ties between options.
  const lots = isForPeopleOnLists(rules)
    ? []
    : chain.ties.flatMap(({ ended_by: step, between }) => (step === 'lot' ? between : []));
  const isBarred = findings.passed_over.length > 0 && !chain.hasStopped && won === 0;
  const barred = isBarred ? { needed: null, quorum: 0n, ballots: 0n } : null;
  const verdict = missed ? { needed: 0n, quorum: missed.needed ?? UNREACHABLE, ballots: missed.figure } : barred;
  return { seats, order, findings, decidedByLot: [...new Set(lots)].sort((one, other) => one - other), verdict };
}
