import type { QuestionDraft, RulesDraft } from '../model';

/** What every group of controls gets. */
export interface ControlProps {
  /** The path of the question's rules. */
  id: string;
  question: QuestionDraft;
  onRules: (changes: RulesDraft) => void;
}
