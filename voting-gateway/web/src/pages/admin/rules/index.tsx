/** The doors to the editor for a question's own rules. Its code and texts load only when one of them opens. */
import { lazy, type ReactNode, Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { withTexts } from '../../../i18n/sections';
import { hasRules } from '../draft';
import { contestField } from '../fieldPath';
import { Fold } from '../fields';
import type { OptionDraft, QuestionDraft } from '../model';
import type { QuestionFieldsProps, QuestionUpdate } from '../steps/questionFields';
import { hasPeople, labelNames } from './document';

const Editor = lazy(() => withTexts('ownRules', () => import('./Editor')));
const Labels = lazy(() => withTexts('ownRules', () => import('./Labels')));
const ReadBack = lazy(() => withTexts('ownRules', () => import('./ReadBack')));

export function OwnRules(props: QuestionFieldsProps & { onUpdate: QuestionUpdate }): ReactNode {
  const t = useTranslations('admin.statutes');
  return (
    <Fold id={contestField(props.place, 'rules')} title={t('ownRules')} isUsed={hasRules(props.question)}>
      <Suspense>
        <Editor {...props} />
      </Suspense>
    </Fold>
  );
}

export type OptionFields = (option: OptionDraft, name: string, onChange: (changes: Partial<OptionDraft>) => void) => ReactNode;

/** Returns what to show beside each option, if the rules need labels or people. */
export function labelFields(question: QuestionDraft): OptionFields | undefined {
  const [labels, isList] = [labelNames(question), hasPeople(question)];
  if (labels.length === 0 && !isList) return undefined;
  return (option, name, onChange) => (
    <Suspense>
      <Labels option={option} name={name} labels={labels} isList={isList} onChange={onChange} />
    </Suspense>
  );
}

export function RulesInWords({ question }: { question: QuestionDraft }): ReactNode {
  return (
    <Suspense>
      <ReadBack question={question} />
    </Suspense>
  );
}
