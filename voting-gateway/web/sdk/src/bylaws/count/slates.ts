/** Each list's votes, and the order in which its people get its seats. */
import type { AskedContest } from '../asked.js';
import { needed } from '../bar.js';
import { isForPeopleOnLists, listNames, listOf } from '../cells.js';
import type { Findings, Labelled, Lists, Who } from '../types.js';
import { type CountInput, type Figures, isSame, otherOffice, sortedBy, sumOf } from './input.js';

/** Somebody on a list. */
export interface Person {
  who: Who;
  labels: Labelled;
  votes: bigint;
}

/** A list as it competes. */
export interface Slate {
  who: Who;
  /** Its own marks, or else its people's votes. */
  votes: bigint;
  /** What it competes with, as a numerator and a denominator. */
  strength: [bigint, bigint];
  /** Those who have no seat yet, in order. */
  waiting: Person[];
  /** Whether it has votes, and has met the conditions. */
  competes: boolean;
  won: bigint;
}

export const total = (voted: readonly { votes: bigint }[]): bigint => voted.reduce((sum, { votes }) => sum + votes, 0n);

/** Returns each list with its own marks, or with its people's votes if ballots do not mark lists. */
export const listVotes = (contest: AskedContest, figures: Figures): Pick<Slate, 'who' | 'votes'>[] =>
  listNames(contest).map((name, list) => {
    if (!isForPeopleOnLists(contest.rules)) return { who: { name, option: list }, votes: sumOf(figures, list) };
    const votes =
      contest.rules.ballot === 'people' ? total(peopleOn(name, contest, figures)) : sumOf(figures, contest.options.length + list);
    return { who: { name, option: null }, votes };
  });

/** Returns a list's people as they are listed, without the withdrawn. */
function peopleOn(list: string, { options, withdrawn, rules }: AskedContest, figures: Figures): Person[] {
  return (rules.candidates ?? []).flatMap((labels) => {
    if (listOf(rules, labels) !== list) return [];
    const option = isForPeopleOnLists(rules) ? options.findIndex(({ name }) => name === labels.name) : -1;
    const who = { name: labels.name, option: option < 0 ? null : option };
    return withdrawn.includes(option) ? [] : { who, labels, votes: sumOf(figures, option) };
  });
}

/** Returns the lists, and notes those of their people who hold another office. */
export function slatesOf(input: CountInput, findings: Findings, isQuorate: boolean): Slate[] {
  const { contest, figures } = input;
  const [lists = {}, dropped] = [contest.rules.lists, [...findings.passed_over]];
  return listVotes(contest, figures).map(({ who, votes }) => {
    const people = peopleOn(who.name, contest, figures);
    const strength: Slate['strength'] = lists.average ? [total(people), BigInt(people.length || 1)] : [votes, 1n];
    const waiting = arranged(people, lists, votes).filter((person) => {
      const barred = isQuorate && otherOffice(input, person.who);
      if (barred) findings.passed_over.push(barred);
      return !barred;
    });
    const competes = isQuorate && strength[0] > 0n && !dropped.some((passed) => isSame(passed.who, who));
    return { who, votes, strength, waiting, competes, won: 0n };
  });
}

/** The listed order decides what the votes do not. */
function arranged(people: Person[], { order, bar = '' }: Lists, listVotes: bigint): Person[] {
  const byVotes = sortedBy(people, ({ votes }) => -votes);
  if (order !== 'promote' && order !== 'demote') return order === 'votes' ? byVotes : people;
  const average = total(people) / BigInt(people.length || 1);
  const moves = ({ votes }: Person): boolean =>
    order === 'promote' ? votes >= needed(bar, average) : (listVotes > votes ? listVotes - votes : 0n) >= needed(bar, listVotes);
  const [moved, others] = [byVotes.filter(moves), people.filter((person) => !moves(person))];
  return order === 'promote' ? [...moved, ...others] : [...others, ...moved];
}
