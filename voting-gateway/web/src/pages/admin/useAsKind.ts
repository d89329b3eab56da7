import { useTranslations } from 'use-intl';
import { asKind } from './draft';
import type { Kind, QuestionDraft } from './model';

/** Returns a function that applies a preset, with a motion's answers in the organiser's language. */
export function useAsKind(): (question: QuestionDraft, kind: Kind) => QuestionDraft {
  const t = useTranslations('admin');
  const [formal, plain] = [
    [t('statutes.motion.for'), t('statutes.motion.against')],
    [t('questions.yes'), t('questions.no')],
  ];
  return (question, kind) => asKind(question, kind, kind === 'formalMotion' ? formal : plain);
}
