/** Turns the text of a motion from the floor into a question. */
import { MAX_TITLE_BYTES } from 'voting-sdk/api/limits';
import { asKind, newQuestion } from '../draft';
import type { QuestionDraft, RequiredMajority } from '../model';

/** The majorities that the chair can choose without the full form, in display order. */
export const FLOOR_MAJORITIES = {
  simple: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'cast' },
  twoThirds: { numerator: 2, denominator: 3, comparison: 'at-least', base: 'cast' },
  threeQuarters: { numerator: 3, denominator: 4, comparison: 'at-least', base: 'cast' },
  halfPresent: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'present' },
  twoThirdsPresent: { numerator: 2, denominator: 3, comparison: 'at-least', base: 'present' },
  threeQuartersPresent: { numerator: 3, denominator: 4, comparison: 'at-least', base: 'present' },
  halfAll: { numerator: 1, denominator: 2, comparison: 'more-than', base: 'entitled' },
} as const satisfies Record<string, RequiredMajority>;

export type FloorMajority = keyof typeof FLOOR_MAJORITIES;

const bytes = (text: string): number => new TextEncoder().encode(text).length;

/** Returns the line, or as many of its first words as fit in a title. */
function titleOf(line: string): string {
  if (bytes(line) <= MAX_TITLE_BYTES) return line;
  const letters = [...line].slice(0, MAX_TITLE_BYTES);
  while (bytes(`${letters.join('')}…`) > MAX_TITLE_BYTES) letters.pop();
  return `${letters.join('').replace(/\s+\S*$/, '')}…`;
}

/** The first line becomes the title. If there is more than the title can hold, the wording goes on the ballot too. */
export function motionOf(typed: string, majority: FloorMajority, answers: readonly string[]): QuestionDraft {
  const wording = typed.trim();
  const [first = '', ...rest] = wording.split('\n');
  const line = first.replace(/\s+/g, ' ').trim();
  const title = titleOf(line);
  const text = title === line ? rest.join('\n').trim() : wording;
  return {
    ...asKind(newQuestion(), 'formalMotion', answers),
    title,
    text,
    majority: 'other',
    fraction: FLOOR_MAJORITIES[majority],
  };
}
