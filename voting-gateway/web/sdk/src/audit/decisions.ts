/** Decides the contests of an election in ballot order, each under its own rules if it has any (docs/SPEC.md, sections 30 and 31). */
import { formOf, isPartyList } from '../ballot/form.js';
import { type AskedContest, asked, hasRules } from '../bylaws/asked.js';
import { cells } from '../bylaws/cells.js';
import { isDecidedBy } from '../bylaws/count/chain.js';
import { type Figures, type OfficeHolder, personOf } from '../bylaws/count/input.js';
import { countUnderRules } from '../bylaws/count/pipeline.js';
import { type Headcount, headcountIn, type Roll } from './audiences.js';
import { type Decision, decide, isDecidedBySums, lotOf, UNDECIDED, withoutWithdrawn } from './decide.js';
import type { ElectionReplay } from './election.js';
import { require } from './fault.js';
import type { Report } from './report.js';
import type { Sums } from './selection.js';
import { furtherOf } from './tallied.js';

export interface Circumstances {
  /** The certified report. It names the winners of rankings, who may hold no second office. */
  report?: Report | null;
  /** Asks for the report of earlier versions. */
  isFormer?: boolean;
  /** Counts as the election stood before the decision on a tie with this index. */
  beforeTie?: number;
}

/** Returns the decision of each contest, or null where it needs more than sums, or the winners of a contest that does. */
export function decisionsOf(
  replay: ElectionReplay,
  tally: readonly Sums[],
  { report, isFormer, beforeTie }: Circumstances = {},
): (Decision | null)[] {
  const { ties } = replay.determinations;
  const { contests } = ties[beforeTie ?? -1]?.rules ?? replay.rules ?? replay.defined;
  const seed = replay.seed ?? '';
  /** Null once some of them are unknown. */
  let holders: OfficeHolder[] | null = [];

  const decideOne = (contest: AskedContest, sums: Sums | undefined, at: number): Decision | null => {
    if (!sums || sums.isWithheld) return UNDECIDED;
    if (!hasRules(contest))
      return isDecidedBySums(contest.method) ? decide(contest, sums, replay.rollOf(at), seed, at, isFormer) : null;
    if (formOf(contest.method) === 'ranking' || (contest.rules.one_office && !holders)) return null;
    const count = countUnderRules({
      contest,
      figures: figuresOf(replay, at, contest, sums, { voters: sums.ballots, weight: sums.weight }),
      views: furtherOf(replay.tallied, at).map((index, view) =>
        figuresOf(replay, index, contest, sums.further?.[view], turnoutWithPaper(replay, index)),
      ),
      holders: holders ?? [],
      decisions: ties.slice(0, beforeTie).flatMap((tie) => (tie.contest === at ? tie.decision : [])),
      lot: (contender) => lotOf(seed, at, contender),
    });
    return { ...count, elected: new Set(count.order.filter((option) => count.seats[option])) };
  };

  return contests.map((defined, at) => {
    const contest = asked(defined, replay.terms, at);
    const decision = decideOne(contest, tally[at], at);
    // The report is of the end, when an earlier tie may have had other winners.
    const certified = beforeTie === undefined ? report?.contests[at] : undefined;
    const names = peopleElected(
      contest,
      decision,
      certified?.options.flatMap(({ option, seats }) => (seats > 0 ? option : [])),
    );
    holders = holders &&
      names && [...holders, ...names.map((name) => ({ person: personOf(contest.rules, name), question: contest.title }))];
    return decision;
  });
}

/** Returns null if they are unknown. A motion, a list and re-opening nominations are no people. */
function peopleElected(
  { motion, method, reopen, options, rules }: AskedContest,
  decision: Decision | null,
  certified?: number[],
): string[] | null {
  if (motion || (isPartyList(method) && !rules.lists)) return [];
  if (decision?.findings) return decision.findings.seated.map(({ who }) => who.name);
  const elected = decision ? [...decision.elected] : isPartyList(method) ? undefined : certified;
  return elected?.flatMap((option) => (option === reopen ? [] : (options[option]?.name ?? []))) ?? null;
}

function turnoutWithPaper(replay: ElectionReplay, index: number): Headcount {
  return headcountIn(replay.sumAt(index), [
    ...replay.voted.map(({ entitlement }) => entitlement),
    ...(replay.paper?.counted ?? []),
  ]);
}

/** `tally` is missing for a sum that only counts who voted. */
function figuresOf(
  replay: ElectionReplay,
  index: number,
  contest: AskedContest,
  tally: Sums | undefined,
  turnout: Headcount,
): Figures {
  const [present, entitled] = [replay.entitledIn(index), replay.membersIn(index)];
  // Without a stated weight, assume weight 1 per voter, unless the ballots contradict that.
  const weightOf = (roll: Roll): bigint | null => roll.weight ?? (turnout.weight === turnout.voters ? roll.voters : null);
  const { options = [], weight = 0n, blank = 0n, invalid = 0n } = tally ? withoutWithdrawn(cells(contest), tally) : {};
  return {
    heads: { voted: turnout.voters, present: present.voters, entitled: entitled.voters },
    weight: { voted: turnout.weight, present: weightOf(present), entitled: weightOf(entitled) },
    valid: weight - blank - invalid,
    invalid,
    sums: options,
  };
}

/**
 * Checks, as far as sums can tell, that each decision of a person answered the first tie for which the count then waited, and that a
 * certified count waits for no other.
 */
export function checkDecidedTies(replay: ElectionReplay, tally: readonly Sums[], report: Report | null = null): void {
  for (const [beforeTie, { contest, decision }] of replay.determinations.ties.entries()) {
    const decisions = decisionsOf(replay, tally, { beforeTie });
    const [own, isFirst] = [decisions[contest], decisions.slice(0, contest).every((earlier) => !earlier?.findings?.open_tie)];
    const open = own?.findings?.open_tie;
    require(isFirst && (own === null || (!!open && isDecidedBy(open, decision))), 'result', 'no_such_tie');
  }
  require(replay.report === null ||
    !decisionsOf(replay, tally, { report }).some((one) => one?.findings?.open_tie), 'result', 'tie_open');
}
