import type { ReactNode } from 'react';
import type { QuestionDraft } from '../model';

/** One line in a question's list of rules, or an offer under "Add a rule". */
export interface Rule {
  key: string;
  name: string;
  /** What it says. Undefined unless the question has it. */
  sentence?: string;
  /** Whether it can be added to this question. */
  isOffered?: boolean;
  error?: string;
  /** The API's paths that it holds, within the question. */
  paths?: string[];
  /** Absent if there is nothing to say but yes or no. */
  fields?: ReactNode;
  /** Whether it waits for the first tick, so that it is too early for warnings while its fields are open. */
  isWaiting?: boolean;
  /** For a rule that is set elsewhere, it leads there. */
  onGo?: () => void;
  /** What adding it changes at once. */
  added?: Partial<QuestionDraft>;
  /** The key of the line that adding it makes, if that is not its own. */
  becomes?: string;
  /** What removing it changes. Absent if every question has such a rule. */
  removed?: Partial<QuestionDraft>;
}

/** Whether a path is one of a rule's, or lies within one. */
export const holds = ({ paths = [] }: Rule, path: string): boolean =>
  paths.some((own) => path === own || path.startsWith(`${own}.`) || path.startsWith(`${own}[`));
