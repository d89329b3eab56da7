/**
 * A question's rules document, between the draft and the API. The API's document names candidates. In a draft each option holds its own
 * labels and people, so that they follow it. What rules mean is left to the gateway.
 */
import type { Method } from 'voting-sdk/api/types';
import { isPartyList, transfersVotes, usesScores } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists, isYesNo } from 'voting-sdk/bylaws/cells';
import type { Bylaws, Condition, Labelled, Limit, TieStep } from 'voting-sdk/bylaws/types';
import { newKey } from '../keys';
import type { Labels, OptionDraft, QuestionDraft, RulesDraft } from '../model';

type Ruled = Pick<QuestionDraft, 'method' | 'rules'>;

/** Whether the options are lists, and each of them has people. */
export const hasPeople = ({ method, rules }: Ruled): boolean => isPartyList(method) && rules.lists !== undefined;

export const MORE_YES_THAN_NO: Condition = { measure: 'votes', needs: 'more than 1/2', of: 'for-and-against' };

export const isMoreYesThanNo = ({ measure, needs, of, among, by, only, except }: Condition): boolean =>
  measure === 'votes' &&
  of === 'for-and-against' &&
  /^more than (1\/2|50\/100|50%)$/.test(needs) &&
  !(among ?? by ?? only ?? except);

export const listLabel = ({ lists }: RulesDraft): string => lists?.label ?? 'list';

/** Returns the names of the groups that conditions mention, in the order in which the API lists them. */
export const groupNames = ({ conditions = [] }: RulesDraft): string[] => [
  ...new Set(conditions.flatMap(({ among }) => among ?? [])),
];

/** Returns the labels that the rules mention or that somebody has. All of them are public, so none may be out of sight. */
export function labelNames(question: Ruled & Pick<QuestionDraft, 'options'>): string[] {
  const { rules, options } = question;
  const selectors = (rules.conditions ?? []).flatMap(({ only = [], except = [] }) => [...only, ...except]);
  const holders = hasPeople(question) ? options.flatMap(({ people = [] }) => people) : options;
  const names = [
    ...(isForPeopleOnLists(rules) ? [listLabel(rules)] : []),
    ...(rules.limits ?? []).map(({ label }) => label.trim()),
    ...(rules.ties ?? []).flatMap((step) => (typeof step === 'string' ? [] : step.lowest)),
    ...selectors.flatMap((item) => /^([^=]+)=/.exec(item)?.[1] ?? []),
    ...holders.flatMap(({ labels = {} }) => Object.keys(labels)),
  ];
  return [...new Set(names)].filter((name) => name !== '' && name !== 'name');
}

/** Whether a limit only keeps seats for those with one value. That is still empty in a new one. */
export const isReservation = ({ value, at_least: least, at_most: most }: Limit): boolean =>
  value !== undefined && Boolean(least) && most === undefined;

/** Returns the reserved seats whose label serves nothing else, so that it is enough to ask who stands for them. */
export function reservedSeats({ method, rules }: Ruled): { label: string; value: string }[] {
  const seats = (rules.limits ?? []).filter((limit) => isReservation(limit) && limit.value?.trim());
  const others = rules.limits?.filter((limit) => !seats.includes(limit));
  const needed = labelNames({ method, rules: { ...rules, limits: others }, options: [] });
  return seats
    .map(({ label, value = '' }) => ({ label: label.trim(), value: value.trim() }))
    .filter(({ label }) => !needed.includes(label));
}

/** Gives options other names, wherever the rules mention them. */
export function renamed(rules: Bylaws, method: Method, rename: (name: string) => string): Bylaws {
  const label = hasPeople({ method, rules }) ? listLabel(rules) : 'name';
  const inCondition = (condition: Condition): Condition => ({
    ...condition,
    only: condition.only?.map(rename),
    except: condition.except?.map(rename),
  });
  return {
    ...rules,
    default_option: rules.default_option && rename(rules.default_option),
    conditions: rules.conditions?.map(inCondition),
    candidates: rules.candidates?.map((row) => ({ ...row, [label]: rename(row[label] ?? '') })),
  };
}

const loosely = (name: string): string => name.trim().replace(/\s+/g, ' ').toLowerCase();

/** What a document gives a question. */
export interface Adopted extends Pick<QuestionDraft, 'rules' | 'options'> {
  /** The candidates whose labels were left out, because neither they nor their list are on the ballot. */
  strangers: string[];
}

/** Hands a document's labels and people to the options, in place of those that they had. */
export function adopted(document: Bylaws, method: Method, options: readonly OptionDraft[]): Adopted {
  // The gateway sets `allows_vacancies` from the seats.
  const { candidates = [], allows_vacancies: _, ...rules } = document;
  const label = hasPeople({ method, rules }) ? listLabel(rules) : 'name';
  const places = (spell: (name: string) => string) => new Map(options.map(({ name }, place) => [spell(name), place]));
  const [exact, loose] = [places((name) => name.trim()), places(loosely)];
  const placeOf = (name = ''): number => (name === '' ? -1 : (exact.get(name) ?? loose.get(loosely(name)) ?? -1));
  const owners = candidates.map((row) => placeOf(row[label]));
  const isInOrder = owners.filter((place) => place >= 0).every((place, at, all) => place >= (all[at - 1] ?? 0));
  const labelsIn = (row: Labelled): Labels =>
    Object.fromEntries(Object.entries(row).filter(([key]) => key !== 'name' && key !== label));
  const adopt = ({ labels: _labels, people: _people, row: _row, ...option }: OptionDraft, place: number): OptionDraft => {
    const rows = candidates.filter((_, at) => owners[at] === place);
    const known = { ...option, knownAs: option.name.trim() || undefined };
    if (rows[0] === undefined) return known;
    if (label !== 'name')
      return { ...known, people: rows.map((row) => ({ key: newKey(), name: row.name, labels: labelsIn(row) })) };
    return { ...known, labels: labelsIn(rows[0]), row: isInOrder ? undefined : owners.indexOf(place) };
  };
  return {
    rules: tidy(renamed(rules, method, (name) => options[placeOf(name)]?.name.trim() ?? name)),
    options: options.map(adopt),
    strangers: candidates.filter((_, at) => owners[at] === -1).map(({ name }) => name),
  };
}

function rowOf({ name, labels = {} }: Pick<OptionDraft, 'name' | 'labels'>): Labelled {
  const filled = Object.entries(labels).flatMap(([label, value]) => (value.trim() === '' ? [] : [[label, value.trim()]]));
  return { ...Object.fromEntries(filled), name: name.trim() };
}

function candidatesOf(question: Ruled, options: readonly OptionDraft[]): Labelled[] {
  if (hasPeople(question)) {
    const rows = options.flatMap(({ name, people = [] }) =>
      people.map((person) => ({ ...rowOf(person), [listLabel(question.rules)]: name.trim() })),
    );
    return rows.filter(({ name }) => name !== '');
  }
  const inOrder = [...options].sort(({ row: one = options.length }, { row: other = options.length }) => one - other);
  return inOrder.map(rowOf).filter((row) => Object.keys(row).length > 1);
}

const isStages = (step: TieStep): boolean => step === 'earlier-stages' || step === 'first-stages';

/** Leaves out what the form does not show for this method, and limits that are still blank. */
function applicable({ method, rules }: Ruled): RulesDraft {
  const limits = rules.limits
    ?.map((limit) => ({ ...limit, label: limit.label.trim(), value: limit.value?.trim() || undefined }))
    .filter(({ label, value, at_least: least, at_most: most }) => label || value || least || most !== undefined);
  const transfers = transfersVotes(method);
  const hasNoVotes = isYesNo(rules) && method === 'approval';
  return {
    ...rules,
    conditions: rules.conditions?.filter((condition) => hasNoVotes || !isMoreYesThanNo(condition)),
    limits,
    stv_limits: transfers && limits?.length ? rules.stv_limits : undefined,
    ties: rules.ties?.filter((step) => transfers || !isStages(step)),
    ballot: isYesNo(rules) && method !== 'approval' ? undefined : rules.ballot,
    total_points: usesScores(method) ? rules.total_points : undefined,
  };
}

/** Drops what is unset and sorts the keys, so that equal rules give equal requests. */
function tidy<T>(value: T): T {
  if (Array.isArray(value)) return value.map(tidy) as T;
  if (typeof value !== 'object' || value === null) return value;
  const isSet = (inner: unknown): boolean =>
    inner !== undefined && inner !== false && !(Array.isArray(inner) && inner.length === 0);
  const entries = Object.entries(value).filter(([, inner]) => isSet(inner));
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, inner]) => [key, tidy(inner)])) as T;
}

/** Returns the API's document for the options that stand on the ballot, or undefined if it would say nothing. */
export function documentOf(question: Ruled, options: readonly OptionDraft[]): Bylaws | undefined {
  const rename = (name: string): string => options.find(({ knownAs }) => knownAs === name)?.name.trim() ?? name;
  const rules = renamed(applicable(question), question.method, rename);
  const document = tidy({ ...rules, candidates: candidatesOf(question, options) });
  return Object.keys(document).length > 0 ? document : undefined;
}
