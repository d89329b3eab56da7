/** The doors to the editor for a question's rules. Its code and texts load only when one of them is shown. */
import { lazy, type ReactNode, Suspense } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../../i18n/sections';
import { rolesOfNames } from '../../elections/roles';
import type { OptionDraft, QuestionDraft } from '../model';
import { hasPeople, labelNames, reservedSeats } from './document';
import type { EditorProps } from './parts';

const Editor = lazy(() => withTexts('ownRules', () => import('./Editor')));
const Labels = lazy(() => withTexts('ownRules', () => import('./Labels')));
const ReadBack = lazy(() => withTexts('ownRules', () => import('./ReadBack')));
const UnseenLabels = lazy(() => withTexts('ownRules', () => import('./UnseenLabels')));

export function RuleList(props: EditorProps): ReactNode {
  return (
    <Suspense>
      <Editor {...props} />
    </Suspense>
  );
}

export type OptionFields = (option: OptionDraft, name: string, onChange: (changes: Partial<OptionDraft>) => void) => ReactNode;

/** Returns what to show beside each option, if the rules need labels or people. */
export function labelFields(question: QuestionDraft): OptionFields | undefined {
  const [labels, isList] = [labelNames(question), hasPeople(question)];
  if (labels.length === 0 && !isList) return undefined;
  // A cap on every value misses whoever has none. That looks like a slip once somebody else has one.
  const capped = (question.rules.limits ?? [])
    .flatMap(({ label, value, at_most: most }) => (most !== undefined && !value?.trim() ? label.trim() : []))
    .filter((label) =>
      question.options.some((one) => Object.entries(one.labels ?? {}).some(([key, value]) => key === label && value.trim())),
    );
  return (option, name, onChange) => (
    <Suspense>
      <Labels
        option={option}
        name={name}
        labels={labels}
        expected={option.name.trim() && !option.isReopen && rolesOfNames([option.name])[0] === 'person' ? capped : []}
        reserved={reservedSeats(question)}
        isList={isList}
        onChange={onChange}
      />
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

/** Compares a question's labels with what its nominees have agreed to. */
export function NomineesLabels({ question, saved }: { question: QuestionDraft; saved: Election }): ReactNode {
  if (labelNames(question).length === 0 || saved.nominations_hash === undefined) return null;
  return (
    <Suspense>
      <UnseenLabels question={question} id={saved.id} />
    </Suspense>
  );
}
