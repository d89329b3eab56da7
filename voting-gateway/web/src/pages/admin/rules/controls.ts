/** The small controls read and change parts of the rules. Whatever else a file has said stays as it is. */
import { isPartyList, transfersVotes } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists } from 'voting-sdk/bylaws/cells';
import type { Bar, Condition, TieStep } from 'voting-sdk/bylaws/types';
import type { Labels, OptionDraft, QuestionDraft, RulesDraft } from '../model';
import { COMPARISONS, type Comparison, readBar } from './bars';
import { labelNames, reservedSeats } from './document';

type Ruled = Pick<QuestionDraft, 'method' | 'rules'>;

/** Splits a bar into its English comparison and the figure as it was typed. */
export function partsOf(bar: Bar = ''): [Comparison, string] {
  const comparison = COMPARISONS.find((words) => bar.startsWith(`${words} `));
  return comparison ? [comparison, bar.slice(comparison.length + 1)] : ['at least', bar];
}

/** Joins the two again. A comparison that was typed with the figure replaces the chosen one. */
export function barOf(chosen: Comparison, typed: string): Bar {
  const read = readBar(typed);
  return read?.comparison ? `${read.comparison} ${read.figure}` : `${chosen} ${typed}`;
}

export type ConditionKind = (condition: Condition) => boolean;

export const isQuorum: ConditionKind = ({ measure, among, of }) =>
  (measure === 'turnout' || measure === 'attendance') && among === undefined && (of ?? 'entitled') === 'entitled';

export const isThreshold: ConditionKind = ({ measure, among, of, only }) =>
  measure === 'votes' && among === undefined && only === undefined && (of ?? 'cast') === 'cast';

/** Replaces the first condition of a kind, adds it, or removes it for null. */
export function withCondition({ conditions = [] }: RulesDraft, kind: ConditionKind, condition: Condition | null): RulesDraft {
  const found = conditions.findIndex(kind);
  const place = found < 0 ? conditions.length : found;
  return {
    conditions: [...conditions.slice(0, place), ...(condition ? [condition] : []), ...conditions.slice(place + 1)],
  };
}

/** A count by head states the unit of its quorum. Without one, it looks like a quorum of weight that an older program has saved. */
export function withQuorumUnits(rules: RulesDraft): RulesDraft {
  if (!rules.conditions) return rules;
  const withUnit = (condition: Condition): Condition =>
    isQuorum(condition) ? { ...condition, by: condition.by ?? 'heads' } : condition;
  return { ...rules, conditions: rules.conditions.map(withUnit) };
}

export const countedByHead = ({ rules }: QuestionDraft): Partial<QuestionDraft> => ({
  isByHead: true,
  rules: withQuorumUnits(rules),
});

/** Removes a limit, and everybody's label for it unless another rule needs that. Other reserved seats need only their own ticks. */
export function withoutLimit({ method, rules: before, options }: QuestionDraft, at: number): Partial<QuestionDraft> {
  const label = before.limits?.[at]?.label.trim() ?? '';
  const rules = { ...before, limits: before.limits?.filter((_, place) => place !== at) };
  const isNeeded = labelNames({ method, rules, options: [] }).includes(label);
  const seats = reservedSeats({ method, rules }).filter((seat) => seat.label === label);
  if (isNeeded && seats.length === 0) return { rules };
  const isTick = (given: string): boolean => seats.some(({ value }) => value.toLowerCase() === given.trim().toLowerCase());
  const others = (labels: Labels = {}): Labels =>
    Object.fromEntries(Object.entries(labels).filter(([name, given]) => name !== label || isTick(given)));
  return {
    rules,
    options: options.map((option) => ({
      ...option,
      labels: others(option.labels),
      people: option.people?.map((person) => ({ ...person, labels: others(person.labels) })),
    })),
  };
}

/** Gives those who stand for a reserved seat its new label. They keep the old one only where another rule needs it. */
export function relabelled(question: QuestionDraft, at: number, label: string): OptionDraft[] {
  const limit = question.rules.limits?.[at];
  const from = limit?.label.trim() ?? '';
  const to = label.trim();
  if (from === '' || to === '' || from === to) return question.options;
  const seat = limit?.value?.trim().toLowerCase();
  const others = { ...question.rules, limits: question.rules.limits?.filter((_, place) => place !== at) };
  const isNeeded = labelNames({ method: question.method, rules: others, options: [] }).includes(from);
  const seats = reservedSeats({ method: question.method, rules: others }).filter((other) => other.label === from);
  const follow = (labels: Labels = {}): Labels => {
    // A label may be called "constructor".
    const own = new Map(Object.entries(labels));
    const given = own.get(from) ?? '';
    const value = given.trim().toLowerCase();
    const isMoved = value !== '' && (value === seat || !isNeeded);
    // Another value is never overwritten. Both then stay in sight.
    if (isMoved && own.get(to)?.trim() && own.get(to)?.trim().toLowerCase() !== value) return labels;
    if (isMoved) own.set(to, given);
    const isKept = seats.length > 0 ? !isMoved || seats.some((other) => other.value.toLowerCase() === value) : isNeeded;
    if (!isKept) own.delete(from);
    return Object.fromEntries(own);
  };
  return question.options.map((option) => ({
    ...option,
    labels: follow(option.labels),
    people: option.people?.map((person) => ({ ...person, labels: follow(person.labels) })),
  }));
}

export const givesSeatsToLists = ({ method, rules }: Ruled): boolean => isPartyList(method) || isForPeopleOnLists(rules);

export const LAST_STEPS = ['lot', 'fail', 'listed', 'person'] as const satisfies readonly TieStep[];
export type LastStep = (typeof LAST_STEPS)[number];

/** The steps with which a new chain begins, so that choosing who has the last word changes nothing before it. */
export function firstSteps(question: Ruled & Pick<QuestionDraft, 'settings'>): TieStep[] {
  const { method, rules, settings } = question;
  if (givesSeatsToLists(question)) return ['more-votes'];
  if (!transfersVotes(method) || settings['earlier-stages'] === 'ignore') return [];
  return [rules.method === 'ers97' ? 'first-stages' : 'earlier-stages'];
}

/**
 * Returns what keeps ties in favour of whoever is listed first, once a question has come to transfer votes. The plain rule is an order
 * for ties, which would pick them for exclusion too.
 */
export function favouringFirst(before: QuestionDraft, next: QuestionDraft): Partial<QuestionDraft> | undefined {
  if (next.ties !== 'listed' || transfersVotes(before.method) || !transfersVotes(next.method)) return undefined;
  if (next.rules.ties?.length) return { ties: null };
  return { ties: null, rules: { ...next.rules, ...withLastStep(next, 'listed') } };
}

/** Adds to the changes of a question. If they choose another method, its usual steps for ties replace those of the earlier one. */
export function withUsualSteps(question: QuestionDraft, changes: Partial<QuestionDraft>): Partial<QuestionDraft> {
  const next = { ...question, ...changes };
  const { ties = [] } = next.rules;
  const isSameMethod = next.method === question.method && next.rules.method === question.rules.method;
  if (isSameMethod || ties.length === 0 || JSON.stringify(ties.slice(0, -1)) !== JSON.stringify(firstSteps(question)))
    return { ...changes, ...favouringFirst(question, next) };
  // Without transfers the plain rule says the same, and ranked pairs takes no other.
  if (ties.at(-1) === 'listed' && transfersVotes(question.method) && !transfersVotes(next.method) && !next.isNominated)
    return { ...changes, ties: 'listed', rules: { ...next.rules, ties: undefined } };
  const rules = { ...next.rules, ties: [...firstSteps(next), ...ties.slice(-1)] };
  return { ...changes, ...favouringFirst(question, next), rules };
}

/** Sets the step that settles a tie at last. */
export function withLastStep(question: Ruled & Pick<QuestionDraft, 'settings'>, last: LastStep): RulesDraft {
  const { ties } = question.rules;
  return { ties: [...(ties?.length ? ties.slice(0, -1) : firstSteps(question)), last] };
}
