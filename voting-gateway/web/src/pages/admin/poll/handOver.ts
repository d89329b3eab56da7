/** Takes a quick vote to the editor. It travels in the history's state, because names do not belong in an address. */
import { useEffect, useState } from 'react';
import { isMotion } from '../../elections/answers';
import { asKind, newOption, newQuestion } from '../draft';
import type { QuestionDraft } from '../model';
import { NEVER } from '../moment';
import type { DraftState } from '../useDraft';
import type { Voters } from './service';

export interface HandedOver {
  question: string;
  answers: string[];
  voters: Voters;
}

/** Returns the option of `navigate` that takes a quick vote along. */
export const carrying = (poll: HandedOver | undefined): { state?: { poll: HandedOver } } => (poll ? { state: { poll } } : {});

/** Returns the quick vote that the editor was opened with, and fills a new draft with it. */
export function useHandedOver({ saved, change }: DraftState): HandedOver | undefined {
  const [poll] = useState<HandedOver | undefined>(() => history.state?.poll);
  const [isPending, setPending] = useState(saved === null);
  useEffect(() => {
    if (!poll || !isPending) return;
    setPending(false);
    const { question: title, answers } = poll;
    const options = answers.map((name) => ({ ...newOption(), name }));
    while (options.length < 2) options.push(newOption());
    const question = { ...newQuestion(), title, options };
    // These settings mark a poll, whose result elects nobody.
    const asked: QuestionDraft = isMotion(answers)
      ? asKind(question, 'motion', answers)
      : { ...question, ties: 'fail', quorumOf: 'weight', isPoll: true };
    change({ title, timing: 'officer', opens: NEVER, closes: NEVER, questions: [asked] });
  }, [poll, isPending, change]);
  return poll;
}
