/** Measures each condition, and notes who drops out. */
import { type AskedContest, majorityOf } from '../asked.js';
import { needed, neededOfRoot } from '../bar.js';
import { apportions, isYesNo, labelOf, labelsOf } from '../cells.js';
import type { Bylaws, Condition, Findings, Who } from '../types.js';
import { areAlike, baseOf, countsHeads, isPerOption, needsBallots, viewOf, viewsOf } from '../views.js';
import { type CountInput, type Figures, isSame, standingIn, sumOf, whoIs } from './input.js';
import { listVotes, total } from './slates.js';

/** A figure against its bar. The findings have it in plain numbers, which a report's figures can exceed. */
export interface ExactCheck {
  who: Who | null;
  figure: bigint;
  base: bigint | null;
  needed: bigint | null;
  holds: boolean;
}

/** Somebody's figure, with that of those against them, and with all the votes that were cast. */
interface Support {
  who: Who | null;
  figure: bigint;
  against?: bigint;
  cast?: bigint;
}

/** Fills in the conditions and those who miss one. Returns the first missed condition on the whole contest. */
export function checkConditions(input: CountInput, findings: Findings): ExactCheck | undefined {
  const conditions = [...ownConditions(input.contest), ...(input.contest.rules.conditions ?? [])];
  const results = conditions.map((condition) => ({ condition, checks: check(input, condition) }));
  const plain = (number: bigint | null) => (number === null ? null : Number(number));
  findings.conditions = results.map(({ condition, checks }) => ({
    condition,
    checks: checks.map((one) => ({ ...one, figure: Number(one.figure), base: plain(one.base), needed: plain(one.needed) })),
  }));
  const missed = results.flatMap(({ checks }) => checks).find(({ who, holds }) => !who && !holds);
  if (missed) return missed;
  for (const [condition, { checks }] of results.entries()) {
    for (const { who, holds } of checks) {
      if (!who || holds || findings.passed_over.some((known) => isSame(known.who, who))) continue;
      findings.passed_over.push({ who, reason: { kind: 'condition', condition }, caused_recount: false });
    }
  }
  return undefined;
}

/** States the contest's quorum and majority as conditions, in that order. */
function ownConditions(contest: AskedContest): Condition[] {
  const [{ quorum_percent: percent, quorum_of: of }, majority] = [contest.thresholds, majorityOf(contest)];
  const conditions: Condition[] = [];
  if (percent > 0) {
    conditions.push({
      measure: 'turnout',
      needs: `at least ${percent}/100`,
      ...(of === 'weight' && !contest.by_head && { by: 'weight' }),
    });
  }
  if (majority) {
    const { comparison, numerator, denominator, base } = majority;
    conditions.push({ measure: 'votes', needs: `${comparison.replace('-', ' ')} ${numerator}/${denominator}`, of: base });
  }
  return conditions;
}

function check({ contest, figures: own, views }: CountInput, condition: Condition): ExactCheck[] {
  const { rules, by_head: isByHead } = contest;
  const view = viewOf(condition, isByHead);
  const figures = (view && views[viewsOf(rules, isByHead).findIndex((other) => areAlike(other, view))]) ?? own;
  const crowd = countsHeads(condition, isByHead) && !needsBallots(condition) ? figures.heads : figures.weight;
  const perBallot = BigInt(condition.measure === 'votes' ? Math.max(contest.max_score, 1) : 1);
  const most = (ballots: bigint | null) => (ballots === null ? null : ballots * perBallot);
  const of = baseOf(condition);

  const judge = ({ who, figure, against = 0n, cast = 0n }: Support): ExactCheck => {
    const bases = {
      cast,
      'with-abstentions': most(crowd.voted - figures.invalid),
      entitled: most(crowd.entitled),
      present: most(crowd.present),
      'for-and-against': figure + against,
      'root-of-entitled': crowd.entitled,
    };
    const base = of && bases[of];
    if (of && base === null) return { who, figure, base, needed: null, holds: false };
    // A share of nothing is no support.
    const least = (of === 'root-of-entitled' ? neededOfRoot : needed)(condition.needs, base ?? 1n) || (who ? 1n : 0n);
    return { who, figure, base, needed: least, holds: figure >= least };
  };

  if (!isPerOption(condition)) {
    const { measure } = condition;
    return [
      judge({
        who: null,
        figure: measure === 'turnout' ? crowd.voted : measure === 'attendance' ? (crowd.present ?? 0n) : figures.valid,
      }),
    ];
  }
  const supports = apportions(contest)
    ? votesOfLists(contest, figures)
    : votesOfOptions(contest, figures, figures.valid * perBallot);
  return supports.filter(({ who }) => appliesTo(condition, who, rules)).map(judge);
}

/** The option that re-opens nominations cannot drop out, and in a motion only *for* can. */
function votesOfOptions(contest: AskedContest, figures: Figures, cast: bigint) {
  const tested = standingIn(contest).filter((option) => option !== contest.reopen && (option === 0 || !contest.motion));
  return tested.map((option) => {
    const against = isYesNo(contest.rules) ? sumOf(figures, contest.options.length + option) : 0n;
    return { who: whoIs(contest, option), figure: sumOf(figures, option), against, cast };
  });
}

function votesOfLists(contest: AskedContest, figures: Figures) {
  const lists = listVotes(contest, figures);
  const cast = total(lists);
  return lists
    .filter(({ who }) => !contest.withdrawn.includes(who.option ?? -1))
    .map(({ who, votes }) => ({ who, figure: votes, cast }));
}

function appliesTo({ only, except = [] }: Condition, { name, option }: Who, rules: Bylaws): boolean {
  const labels = option === null ? undefined : labelsOf(rules, name);
  const selects = (item: string): boolean => {
    const at = item.indexOf('=');
    return item === name || (at >= 0 && labelOf(labels, item.slice(0, at)) === item.slice(at + 1));
  };
  return (!only || only.some(selects)) && !except.some(selects);
}
