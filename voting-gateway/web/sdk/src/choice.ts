/** Answers by the names of the options. */
import { type CurrentContest, currentContests } from './api/elections.js';
import { Problem } from './api/problem.js';
import type { Contest, Election } from './api/types.js';
import { absent } from './ballot/absent.js';
import type { Selection } from './ballot/ballot.js';
import { isPartyList } from './ballot/form.js';
import { isYesNo, listIndexes, listNames, rulesOf } from './bylaws/cells.js';
import { checkUnderRules } from './bylaws/check.js';

/** The answer to one question. */
export type Choice =
  | 'blank'
  | { marks: string[] }
  | { ranking: string[][] }
  | { scores: Record<string, number> }
  | { motion: 'for' | 'against' }
  | { yes: string[]; no: string[] }
  | { list: string; struck: string[] };

export const Choice = {
  blank: 'blank' as const,
  one: (name: string): Choice => ({ marks: [name] }),
  several: (names: string[]): Choice => ({ marks: names }),
  /** Best first. Options in an inner array share a rank. */
  ranking: (ranks: (string | string[])[]): Choice => ({ ranking: ranks.map((rank) => [rank].flat()) }),
  scores: (scores: Record<string, number>): Choice => ({ scores }),
  /** For a ballot with yes and no. The voter abstains on everyone else. */
  yesNo: ({ yes = [], no = [] }: { yes?: string[]; no?: string[] }): Choice => ({ yes, no }),
  /** Chooses a list. If the ballot has strike-outs, the voter may strike some of its people out. */
  list: (name: string, struck: string[] = []): Choice => ({ list: name, struck }),
  /** These three answer a motion, whatever its options are called. */
  for: { motion: 'for' } as Choice,
  against: { motion: 'against' } as Choice,
  abstain: 'blank' as Choice,
};

const refusal = (code: string, detail: string): Problem => new Problem({ code, status: 422, detail });

type Contests = Pick<Election, 'contests' | 'withdrawals'>;

/** Returns the contests that a voter may answer, with later withdrawals applied. */
export const questionsOf = (election: Contests, mayAnswer: readonly boolean[]): CurrentContest[] =>
  currentContests(election).filter((_, at) => mayAnswer[at]);

/**
 * Converts one choice for each of the voter's questions into selections for all contests. Throws `Problem`, with the code that
 * the ledger has for the fault. The ledger itself cannot see a withdrawn option in a sealed ballot.
 */
export function selectionsOf(
  election: Contests,
  choices: readonly Choice[],
  mayAnswer = election.contests.map(() => true),
): Selection[] {
  const expected = questionsOf(election, mayAnswer).length;
  if (choices.length !== expected)
    throw refusal('wrong_number_of_choices', `expected ${expected} choices, one for each question, but got ${choices.length}`);
  const left = [...choices];
  return currentContests(election).map((contest, at) => {
    if (!mayAnswer[at]) return absent();
    const selection = selectionOf(contest, left.shift() as Choice);
    const fault = checkUnderRules(selection, contest);
    if (fault) throw refusal(fault, `"${contest.title}" does not accept this choice: ${fault.replaceAll('_', ' ')}`);
    return selection;
  });
}

function selectionOf(contest: Contest, choice: Choice): Selection {
  const { title, options, motion, withdrawn } = contest;
  const indexOf = (name: string): number => {
    const index = options.findIndex((option) => option.name === name.normalize());
    if (index < 0) throw refusal('unknown_option', `"${title}" has no option "${name}"`);
    return index;
  };
  const indicesOf = (names: string[]): number[] => names.map(indexOf).sort((one, other) => one - other);
  const scoreOf = ([name, points]: [string, number]): [number, number] => {
    if (!Number.isInteger(points) || points < 0)
      throw refusal('invalid_selection', `the score for "${name}" must be a whole number from 0`);
    return [indexOf(name), points];
  };
  if (choice === 'blank') return choice;
  if ('motion' in choice) {
    if (!motion) throw refusal('wrong_form', `"${title}" is not a motion`);
    return { marks: [choice.motion === 'for' ? 0 : 1] };
  }
  if ('yes' in choice) {
    if (!isYesNo(rulesOf(contest))) throw refusal('wrong_form', `"${title}" does not ask for yes or no`);
    const marks = [...indicesOf(choice.yes), ...indicesOf(choice.no).map((option) => options.length + option)];
    return marks.length > 0 ? { marks } : 'blank';
  }
  if ('list' in choice) {
    const hasStrikeOuts = rulesOf(contest).ballot === 'strike-outs';
    if (!hasStrikeOuts && (choice.struck.length > 0 || !isPartyList(contest.method)))
      throw refusal('wrong_form', `"${title}" has no lists${choice.struck.length > 0 ? ' with strike-outs' : ' to choose from'}`);
    const [list, lists, struck] = [
      listNames(contest).indexOf(choice.list.normalize()),
      listIndexes(contest),
      indicesOf(choice.struck),
    ];
    if (list < 0) throw refusal('unknown_option', `"${title}" has no list "${choice.list}"`);
    if (!hasStrikeOuts) return { marks: [list] };
    const stranger = struck.find((option) => lists[option] !== list);
    if (stranger !== undefined) throw refusal('unknown_option', `"${options[stranger]?.name}" is not on the list "${choice.list}"`);
    const kept = [...options.keys()].filter(
      (option) => lists[option] === list && !struck.includes(option) && !withdrawn.includes(option),
    );
    return { marks: [...kept, options.length + list] };
  }
  if ('marks' in choice) return { marks: indicesOf(choice.marks) };
  if ('ranking' in choice) return { ranking: choice.ranking.map(indicesOf) };
  return {
    scores: Object.entries(choice.scores)
      .map(scoreOf)
      .sort(([one], [other]) => one - other),
  };
}
