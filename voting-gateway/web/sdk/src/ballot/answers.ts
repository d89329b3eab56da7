/** What the name of an option says (docs/SPEC.md, 25.1). */
import { ABSTAINING, NAMES, NONE_OF_THESE } from '../api/words.js';

const WORDS = NAMES.map((words) => words.split('|'));

export const ANSWERS = /* @__PURE__ */ WORDS.flat();

/** Returns what a name says, if it is a word such as "Yes". */
export function meaningOfWord(name: string): 'yes' | 'no' | 'abstention' | undefined {
  const word = name
    .trim()
    .replace(/[.!]+$/, '')
    .replaceAll('’', "'")
    .toLowerCase();
  return (['yes', 'no', 'abstention'] as const)[WORDS.findIndex((words) => words.includes(word))];
}

/** Returns what a name says, if it begins like "None of the above" or "Abstain". */
export const meaningOfBeginning = (name: string): 'none' | 'abstention' | undefined =>
  NONE_OF_THESE.test(name) ? 'none' : ABSTAINING.test(name) ? 'abstention' : undefined;
