/** The labels and lists of a question's candidates, for a question that may be translated. */
import type { Correction } from 'voting-sdk/api/elections';
import type { Contest } from 'voting-sdk/api/types';
import { labelOf, labelsOf, listIndexes, listNames, listOf, rulesOf } from 'voting-sdk/bylaws/cells';
import type { Bylaws, Labelled } from 'voting-sdk/bylaws/types';

/** `useTranslated` keeps the `listed` options, because the rules know them by those names. `shown` is a voter's drawn order. */
export type ShownContest = Contest & { listed?: Contest['options']; shown?: number[] | null; corrections?: Correction[] };

/** Whether a label only says which values it does not have, because its own is not published. */
export const isOmitted = (value: string): boolean => value.startsWith('≠ ');

const asListed = (contest: ShownContest): Contest => ({ ...contest, options: contest.listed ?? contest.options });

const listedName = (contest: ShownContest, option: number): string => asListed(contest).options[option]?.name ?? '';

/** Returns the labels that do nothing but break ties, such as a date of birth. They are no help in choosing. */
function onlyForTies({ ties = [], limits = [], conditions = [] }: Bylaws): string[] {
  const selectors = conditions.flatMap(({ only = [], except = [] }) => [...only, ...except]);
  const isUsed = (label: string): boolean =>
    limits.some((limit) => limit.label === label) || selectors.some((one) => one.startsWith(`${label}=`));
  return ties.flatMap((step) => (typeof step === 'string' || isUsed(step.lowest) ? [] : step.lowest));
}

/** Writes out a candidate's labels, but for the one that names their list and those that only break ties. */
function describe(contest: Contest, candidate: Labelled | undefined): string {
  const { lists } = rulesOf(contest);
  const skipped = ['name', lists && (lists.label ?? 'list'), ...onlyForTies(rulesOf(contest))];
  const labels = Object.entries(candidate ?? {}).filter(([label, value]) => !skipped.includes(label) && !isOmitted(value));
  return labels.map(([label, value]) => `${label}: ${value}`).join(' · ');
}

export const labelsIn = (contest: ShownContest, option: number): string =>
  describe(contest, labelsOf(rulesOf(contest), listedName(contest, option)));

export const valueIn = (contest: ShownContest, option: number, label: string): string | undefined =>
  labelOf(labelsOf(rulesOf(contest), listedName(contest, option)), label);

/** Returns the name of an option's list, if the options are people on lists. */
export const listIn = (contest: ShownContest, option: number): string | undefined =>
  rulesOf(contest).ballot && listOf(rulesOf(contest), labelsOf(rulesOf(contest), listedName(contest, option)));

export interface Person {
  name: string;
  labels: string;
  /** The name that was announced, if it has been corrected. */
  was?: string | undefined;
  /** The reason, if they have withdrawn. */
  gone?: string | undefined;
}

/** Returns the people on a list that is itself an option, in their order. */
export function peopleOn(contest: ShownContest, option: number): Person[] {
  const rules = rulesOf(contest);
  if (rules.ballot) return [];
  return (rules.candidates ?? []).flatMap((candidate, index) => {
    if (listOf(rules, candidate) !== listedName(contest, option)) return [];
    const name = contest.corrections?.filter(({ person }) => person === index).at(-1)?.corrected ?? candidate.name;
    const gone = contest.withdrawn_people?.find((one) => one.option === contest.options.length + index)?.reason;
    return [{ name, labels: describe(contest, candidate), was: name === candidate.name ? undefined : candidate.name, gone }];
  });
}

export interface List {
  name: string;
  /** The cell that chooses it on a ballot with strike-outs. */
  cell: number;
  /** Its people, in the voter's drawn order or else in the list's own. */
  options: number[];
}

/** Groups the options into their lists, where the options are people. */
export function listsIn(contest: ShownContest): List[] {
  const listed = asListed(contest);
  const ranks = new Map(rulesOf(contest).candidates?.map(({ name }, rank) => [name, rank]));
  const rankOf = (option: number): number => ranks.get(listedName(contest, option)) ?? 0;
  const order = contest.shown ?? [...listed.options.keys()].sort((one, other) => rankOf(one) - rankOf(other));
  const lists = listIndexes(listed);
  return listNames(listed).map((name, list) => ({
    name,
    cell: listed.options.length + list,
    options: order.filter((option) => lists[option] === list),
  }));
}
