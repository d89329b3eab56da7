import type { QuestionDraft, RulesDraft } from '../model';
import type { QuestionFieldsProps, QuestionUpdate } from '../steps/questionFields';

export interface EditorProps extends QuestionFieldsProps {
  onUpdate: QuestionUpdate;
  /** Says whether the editor is there, because its quorum then takes the place of the one in percent. */
  onShown: (isShown: boolean) => void;
}

/** What every group of controls gets. */
export interface ControlProps {
  /** The path of the question's rules. */
  id: string;
  question: QuestionDraft;
  onRules: (changes: RulesDraft) => void;
}
