import type { QuestionDraft, RulesDraft } from '../model';
import type { QuestionFieldsProps, QuestionUpdate } from '../steps/questionFields';
import type { WantedField } from '../useOpenQuestion';

export interface EditorProps extends QuestionFieldsProps {
  /** The field that a link has led to. */
  wanted?: WantedField;
  onUpdate: QuestionUpdate;
  /** Leads to the step where the audience is chosen. */
  onAudience?: () => void;
}

/** What every group of controls gets. */
export interface ControlProps {
  /** The path of the question's rules. */
  id: string;
  question: QuestionDraft;
  onRules: (changes: RulesDraft) => void;
  onChange: (changes: Partial<QuestionDraft>) => void;
}
