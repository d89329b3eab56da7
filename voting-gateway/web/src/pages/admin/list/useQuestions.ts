/** Leads through the questions about a list, one at a time. */
import { useRef, useState } from 'react';
import { type Choices, withoutChange } from './choices';
import { type Question, questionsOf, statusQuestion } from './questions';
import type { Reading } from './upload';

/** A question that has been answered. If the choices stayed as they were, the user left the matter as it is. */
interface Answer {
  id: string;
  before: Choices;
  after: Choices;
  /** The status column, if an earlier answer was changed. */
  reopened?: string;
}

interface Progress {
  /** The file or text that the answers are about. */
  source: File | string;
  answers: Answer[];
  /** The answer that the user has just gone back to. */
  undone?: Answer;
  /** A status column whose answer the user wants to change. */
  reopened?: string;
}

/** What is on the screen. Without a question, that is the summary. */
interface Step {
  question: Question | undefined;
  number: number;
  of: number;
}

export interface Asking {
  /** Undefined until the list has been read. */
  step: Step | undefined;
  /** Whether the step is out of date, because the list is being read again. */
  isWaiting: boolean;
  /** The choices that the question's controls start from. */
  earlier: Choices;
  answer: (choices: Choices) => void;
  /** Undefined at the first step. */
  back: (() => void) | undefined;
  reopen: (column: string) => void;
}

function stepOf(reading: Reading, { answers, reopened }: Progress): Step {
  if (reopened !== undefined) return { question: statusQuestion(reading, reopened), number: 1, of: 1 };
  const isLeft = ({ id }: Question): boolean => answers.some((answer) => answer.id === id && answer.before === answer.after);
  const open = questionsOf(reading).filter((question) => !isLeft(question));
  const done = new Set(answers.map(({ id }) => id).filter((id) => open.every((question) => question.id !== id))).size;
  return { question: open[0], number: done + 1, of: done + open.length };
}

/** `reading` is undefined while it does not reflect the choices. The questions begin again when `source` changes. */
export function useQuestions(
  reading: Reading | undefined,
  choices: Choices,
  onChoices: (choices: Choices) => void,
  source: File | string,
): Asking {
  const [stored, store] = useState<Progress>({ source, answers: [] });
  const progress: Progress = stored.source === source ? stored : { source, answers: [] };
  if (progress !== stored) store(progress);
  const setProgress = (changed: Omit<Progress, 'source'>): void => store({ source, ...changed });
  // The next question depends on the last answer, so the old step stays until the gateway has replied. It also stays during typing.
  const shown = useRef<Step>(undefined);
  if (reading !== undefined) shown.current = stepOf(reading, progress);
  else if (progress !== stored && (typeof source !== 'string' || source === '')) shown.current = undefined;
  const { answers, undone, reopened } = progress;
  const id = shown.current?.question?.id;
  const last = answers.at(-1);
  const back = (): void => {
    if (reopened !== undefined || last === undefined) {
      setProgress({ answers });
      return;
    }
    setProgress({ answers: answers.slice(0, -1), undone: last, reopened: last.reopened });
    onChoices(withoutChange(choices, last.before, last.after));
  };
  return {
    step: shown.current,
    isWaiting: reading === undefined,
    earlier: undone !== undefined && undone.id === id ? undone.after : choices,
    answer: (after) => {
      setProgress({ answers: id === undefined ? answers : [...answers, { id, before: choices, after, reopened }] });
      onChoices(after);
    },
    back: reopened !== undefined || last !== undefined ? back : undefined,
    reopen: (column) => setProgress({ answers, reopened: column }),
  };
}
