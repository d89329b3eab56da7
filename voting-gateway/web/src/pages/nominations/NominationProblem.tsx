import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { type Problem, problemFrom } from 'voting-sdk/api/problem';
import type { MessageKey } from '../../i18n/messages';
import { Notice } from '../../ui/Notice';
import { ProblemNotice, useProblemText } from '../../ui/problems';

const keyOf = ({ code }: Problem): MessageKey => `nominate.problems.${code}` as MessageKey;

/** Words a refusal, in the words for nominations if there are any. */
export function useRefusalText(): (problem: Problem) => string {
  const t = useTranslations();
  const usualText = useProblemText();
  return (problem) => (t.has(keyOf(problem)) ? t(keyOf(problem)) : usualText(problem));
}

/** Says why a request has failed. */
export function NominationProblem({ error }: { error: unknown }): ReactNode {
  const t = useTranslations();
  if (!error) return null;
  const problem = problemFrom(error);
  if (!t.has(keyOf(problem))) return <ProblemNotice error={problem} urgent />;
  return (
    <Notice tone="danger" title={t('common.failed')} urgent>
      <p>{t(keyOf(problem))}</p>
    </Notice>
  );
}
