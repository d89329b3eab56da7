import { createContext } from 'react';
import type { useErrorOf } from '../IssueList';
import type { QuestionDraft } from '../model';

/** Whether the question is for a meeting. A quorum is then in its rules document, and it may need a majority of the members present. */
export const InMeeting = createContext(false);

/** Whether the chair of that meeting decides a tie. */
export const HasCastingVote = createContext(false);

/** What every group of a question's fields gets. */
export interface QuestionFieldsProps {
  question: QuestionDraft;
  place: number;
  errorOf: ReturnType<typeof useErrorOf>;
  onChange: (changes: Partial<QuestionDraft>) => void;
}

/** Changes the question as it is by then, for changes that arrive late. */
export type QuestionUpdate = (changes: (question: QuestionDraft) => Partial<QuestionDraft>) => void;
