/** What a verification says about the count of each question (docs/SPEC.md, sections 30 and 32). */
import type { Method } from '../api/types.js';
import { isPartyList } from '../ballot/form.js';
import { type AskedContest, asked, hasRules } from '../bylaws/asked.js';
import { isForPeopleOnLists, peopleOnClosedLists } from '../bylaws/cells.js';
import type { FurtherMethod, Seated } from '../bylaws/types.js';
import { type Count, type Counter, describeRules } from './counter.js';
import { type Edition, LATEST_EDITION } from './determinations.js';
import type { ElectionReplay } from './election.js';
import { type Counts, recount } from './recount.js';
import type { Sums } from './selection.js';
import { isCertain, type UnopenedEffect } from './unopened.js';

export interface CountSummary {
  edition: Edition;
  /** The digest of the certified report, which the minutes call the result's fingerprint. Null before the count. */
  report: string | null;
  /** Whether every question was counted again here, and gave that very report. Otherwise the seats are not checked. */
  isRecounted: boolean;
  /** Present if the recount has shown that every edition gives these questions the same report. */
  isSameInAllEditions?: true;
  questions: QuestionOutcome[];
}

export interface QuestionOutcome {
  contest: number;
  title: string;
  /** The method that really counts, or the kind of ballot if it has yes and no. */
  method: Method | FurtherMethod | 'yes-no' | 'yes-no-by-share';
  /** Present if it has rules of its own: what they say, in English. Empty without a counter. */
  rules?: string[];
  /** Whether nothing was decrypted, or the sealed ballots could have changed what the paper decides. */
  isWithheld: boolean;
  /** Null unless the certified count was repeated here. */
  recount: Recount | null;
  /** What the latest edition makes of it, if that has other winners. */
  today?: Recount;
  /** Present if its paper is counted alone, and the count was repeated here. */
  unopened?: UnopenedEffect;
  /** Present for a recounted motion whose options count against what they say. The first counts in favour. */
  misleadingSides?: { first: string; second: string };
}

export interface Recount {
  /** Present for a motion. */
  isCarried?: boolean;
  missesQuorum: boolean;
  /** The people who have a seat. Null if there are only answers, or lists without people. */
  elected: Seated[] | null;
  /** The answers that have won, such as Yes or None of the above. */
  answers: string[];
  /** The lists that have won seats. */
  lists: { name: string; seats: number }[];
  /** The seats that no person or list holds. Absent if nothing has won, or only answers such as Yes. */
  vacant?: number;
  /** The lists between which a lot decided, if the report cannot name them because they are no options. */
  drawn: string[];
  /** Whether a person would have to decide a tie. The winners are then those who win however it ends. */
  awaitsTie: boolean;
}

/** A certified tally. `counts` is null without a counter. */
export interface Certified {
  tally: Sums[];
  counts: Counts | null;
}

export function countSummary(replay: ElectionReplay, certified: Certified | null, counter: Counter | null): CountSummary {
  const { edition } = replay.determinations;
  const counts = certified?.counts;
  // A contest without a result may have one under another edition.
  const dependsOnEdition = counts?.some((count, at) => (count ? count.dependsOnEdition : !replay.isWithheld(at)));
  const isOutdated = counter && certified && dependsOnEdition && edition !== LATEST_EDITION;
  const latest = isOutdated ? recount(counter, replay, certified.tally, { edition: LATEST_EDITION }) : null;

  const questions = (replay.rules ?? replay.defined).contests.map((defined, at): QuestionOutcome => {
    const contest = asked(defined, replay.terms, at);
    const { title, method, rules } = contest;
    const count = counts?.[at] ?? null;
    const outcome: QuestionOutcome = {
      contest: at,
      title,
      method: rules.ballot === 'yes-no' || rules.ballot === 'yes-no-by-share' ? rules.ballot : (rules.method ?? method),
      isWithheld: counts ? count === null : replay.isWithheld(at),
      recount: count && recountOf(contest, count),
    };
    if (hasRules(contest)) outcome.rules = counter ? describeRules(counter, contest) : [];
    const [first, second] = contest.options;
    if (count?.hasMisleadingSides && first && second) outcome.misleadingSides = { first: first.name, second: second.name };
    const today = latest?.[at] ?? null;
    if (latest && winnersOf(contest, today) !== winnersOf(contest, count))
      outcome.today = today ? recountOf(contest, today) : NOBODY;
    const sums = certified?.tally[at];
    const weight = replay.unopenedIn(at)?.weight;
    if (counts && sums && weight !== undefined) {
      outcome.unopened = !count ? 'decisive' : isCertain({ contest, sums, count, weight }) ? 'harmless' : 'not-ruled-out';
    }
    return outcome;
  });
  return {
    edition,
    report: replay.report,
    isRecounted: !!counts,
    ...(dependsOnEdition === false && { isSameInAllEditions: true }),
    questions,
  };
}

const NOBODY: Recount = { missesQuorum: false, elected: null, answers: [], lists: [], drawn: [], awaitsTie: false };

/** Returns a text that is the same for the same winners. A rejection and Against are no winners. */
function winnersOf({ rules }: AskedContest, count: Count | null): string {
  if (!count) return '';
  if (peopleOnClosedLists(rules).length > 0) {
    const people = count.findings?.seated.map(({ who }) => who.name) ?? [];
    return people.sort().join('\n');
  }
  const wins = (option: number): boolean => count.roles[option] !== 'none-of-these' && count.roles[option] !== 'against';
  return count.seats.flatMap((seats, option) => (seats > 0 && wins(option) ? `${option} ${seats}` : [])).join();
}

function recountOf(contest: AskedContest, { order, seats, roles, verdict, findings }: Count): Recount {
  const { motion, method, options, rules } = contest;
  const isAnswer = (option: number): boolean => roles[option] !== 'person' && roles[option] !== 'list';
  const nameOf = (option: number): string => options[option]?.name ?? '';
  const winners = order.filter((option) => seats[option]);
  const plainly = winners.map((option): Seated => ({ who: { name: nameOf(option), option }, seat: null, list: null }));
  const people = (findings?.seated ?? plainly).filter(({ who }) => who.option === null || roles[who.option] === 'person');
  const lists = findings?.lists.map(({ who, seats: won }) => ({ name: who.name, seats: won })) ?? [];
  if (!findings && isPartyList(method))
    lists.push(...winners.map((option) => ({ name: nameOf(option), seats: seats[option] ?? 0 })));
  // The findings seat an answer like a person, and under the earlier counting rules "None of the above" too.
  const vacant = findings
    ? findings.vacant + findings.seated.filter(({ who }) => who.option !== null && isAnswer(who.option)).length
    : seats.reduce((left, won, option) => (isAnswer(option) ? left : left - won), contest.seats);
  const wasDrawn = (list: number): boolean =>
    !!findings?.ties.some((tie) => tie.ended_by === 'lot' && tie.narrowed_to.includes(list));
  return {
    ...(motion && { isCarried: !!seats[0] }),
    missesQuorum: findings
      ? findings.conditions.some(({ checks }) => checks.some(({ who, holds }) => !who && !holds))
      : verdict !== null && verdict.ballots < verdict.quorum,
    elected: roles.includes('person') || rules.lists ? people : null,
    answers: motion ? [] : winners.filter(isAnswer).map(nameOf),
    lists: lists.filter((list) => list.seats > 0),
    ...(winners.some((option) => !isAnswer(option) || roles[option] === 'none-of-these') && { vacant }),
    drawn: isForPeopleOnLists(rules) ? lists.filter((_, list) => wasDrawn(list)).map(({ name }) => name) : [],
    awaitsTie: !!findings?.open_tie,
  };
}
