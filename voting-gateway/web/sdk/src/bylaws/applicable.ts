/** What a ledger demands of a contest's own rules (docs/SPEC.md, section 30), except for the limits on texts, which do not affect the count. */
import { CARRIERS } from '../api/counting.js';
import { formOf, isPartyList } from '../ballot/form.js';
import { type AskedContest, majorityOf } from './asked.js';
import { termsOfBar } from './bar.js';
import { apportions, isForPeopleOnLists, isYesNo, labelsOf, listNames, listOf } from './cells.js';
import type { Bar, Condition, TieStep } from './types.js';
import { baseOf, isPerOption, needsBallots } from './views.js';

const MAX_ITEMS = 16;
const MAX_OPTIONS = 1_000;
/** The most seats of a ranking, and the most options beside a minimum. */
const MAX_RANKED_OPTIONS = 200;
const MAX_TERM = 1_000_000;

export function isApplicable(contest: AskedContest): boolean {
  const { conditions = [], limits, named_seats: named, ties } = contest.rules;
  return (
    [conditions, limits, named, ties].every((items = []) => items.length <= MAX_ITEMS) &&
    [fitCandidates, fitsBallot, fitsMethod, fitLists, fitLimits, fitSeats, fitTies].every((fits) => fits(contest)) &&
    conditions.every((condition) => fitsCondition(condition, contest))
  );
}

const transfersVotes = (method: string): boolean => method === 'instant-runoff' || method.endsWith('-stv');

function isInRange(bar: Bar): boolean {
  const { numerator, denominator } = termsOfBar(bar);
  return denominator === null || (denominator >= 1 && Math.max(numerator, denominator) <= MAX_TERM);
}

function fitCandidates({ method, options, rules: { candidates = [], lists, default_option: usual } }: AskedContest): boolean {
  const names = candidates.map(({ name }) => name);
  const onTheBallot = [...(isPartyList(method) && lists ? [] : names), ...(usual === undefined ? [] : [usual])];
  return (
    names.length <= MAX_OPTIONS &&
    new Set(names).size === names.length &&
    onTheBallot.every((name) => options.some((option) => option.name === name))
  );
}

function fitsBallot({ method, options, rules }: AskedContest): boolean {
  const hasMoreCells = isYesNo(rules) || rules.ballot === 'strike-outs';
  return (
    (!hasMoreCells || (method === 'approval' && 2 * options.length <= MAX_OPTIONS)) &&
    (!isForPeopleOnLists(rules) || (rules.lists !== undefined && formOf(method) !== 'ranking' && !isPartyList(method))) &&
    (rules.total_points === undefined || (formOf(method) === 'scores' && rules.total_points > 0))
  );
}

function fitsMethod(contest: AskedContest): boolean {
  const { method, quota } = contest.rules;
  const fits = isForPeopleOnLists(contest.rules)
    ? method !== undefined && isPartyList(CARRIERS[method])
    : !method || (method !== contest.method && CARRIERS[method] === contest.method);
  const isPlain = !majorityOf(contest) && contest.thresholds.quorum_percent === 0 && contest.reopen === null;
  return fits && (!quota || method === 'largest-remainder') && (isPlain || !apportions(contest));
}

function fitLists(contest: AskedContest): boolean {
  const { method, options, rules } = contest;
  if (!rules.lists) return true;
  const { average, order, bar } = rules.lists;
  const [lists, people] = [listNames(contest), [...(rules.candidates ?? []), ...(isPartyList(method) ? [] : options)]];
  return (
    apportions(contest) &&
    people.every(({ name }) => lists.includes(listOf(rules, labelsOf(rules, name)) ?? '')) &&
    (isForPeopleOnLists(rules) || !(average || order)) &&
    !(average && rules.method === 'largest-remainder') &&
    (order !== 'demote' || rules.ballot === 'strike-outs') &&
    (order === 'promote' || order === 'demote' ? bar?.includes('/') === true && isInRange(bar) : bar === undefined)
  );
}

function fitsCondition(condition: Condition, contest: AskedContest): boolean {
  const { measure, needs, of, only = [], except = [] } = condition;
  const { method, options, rules } = contest;
  const names = apportions(contest) ? listNames(contest) : options.map(({ name }) => name);
  const fitsBase = (): boolean => {
    const base = baseOf(condition);
    if (base === null) return of === undefined;
    if (base === 'for-and-against') return measure === 'above-default' || (measure === 'votes' && isYesNo(rules));
    if (base === 'cast') return isPerOption(condition);
    return measure === 'votes' ? !isForPeopleOnLists(rules) : base !== 'with-abstentions' || needsBallots(condition);
  };
  return (
    isInRange(needs) &&
    fitsBase() &&
    (measure !== 'above-default' || formOf(method) === 'ranking') &&
    [...only, ...except].every((item) => isPerOption(condition) && (names.includes(item) || item.includes('=')))
  );
}

function fitLimits(contest: AskedContest): boolean {
  const { limits = [], stv_limits: forTransfers, lists } = contest.rules;
  const areSound = limits.every(
    ({ at_least: least = 0, at_most: most }) =>
      least <= Math.min(most ?? MAX_OPTIONS, MAX_OPTIONS) && (least > 0 || most !== undefined),
  );
  if (!areSound || (forTransfers !== undefined) !== (transfersVotes(contest.method) && limits.length > 0)) return false;
  if (apportions(contest)) {
    return limits.every(({ value, at_most: most }, at) => at === 0 && lists && value !== undefined && most === undefined);
  }
  const labels = new Set(limits.map(({ label }) => label));
  return limits.every(({ at_least: least }) => !least) || (labels.size <= 2 && contest.options.length <= MAX_RANKED_OPTIONS);
}

function fitSeats(contest: AskedContest): boolean {
  const { named_seats: named, one_office: hasOneOffice, substitutes, limits, lists } = contest.rules;
  const hasPeople = !contest.motion && (lists !== undefined || !isPartyList(contest.method));
  const total = named?.reduce((sum, { seats }) => sum + seats, 0);
  return (
    (formOf(contest.method) !== 'ranking' || contest.seats <= MAX_RANKED_OPTIONS) &&
    (!named || (named.every(({ seats }) => seats > 0) && total === contest.seats && !apportions(contest))) &&
    (hasPeople || !(hasOneOffice || substitutes || limits))
  );
}

function fitTies({ method, motion, thresholds, tie_order: order, rules }: AskedContest): boolean {
  const { ties = [] } = rules;
  const [steps, last] = [ties.slice(0, -1), ties.at(-1)];
  const endsOpenly = last ? last === 'fail' || last === 'person' : thresholds.ties === 'fail';
  if ((method === 'ranked-pairs' && endsOpenly) || (order && isForPeopleOnLists(rules))) return false;
  if (!last) return true;
  const mayLead = (step: TieStep): boolean => {
    if (step === 'earlier-stages' || step === 'first-stages') return transfersVotes(method);
    return step === 'beats-more' ? formOf(method) === 'ranking' : step === 'more-votes' || typeof step !== 'string';
  };
  if (order || !(endsOpenly || last === 'listed' || last === 'lot')) return false;
  return motion ? steps.length === 0 && endsOpenly : thresholds.ties !== 'fail' && steps.every(mayLead);
}
