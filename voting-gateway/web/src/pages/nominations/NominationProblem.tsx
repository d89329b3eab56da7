import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import type { MessageKey } from '../../i18n/messages';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';

/** Says why a step was refused, in the words for nominations if there are any. */
export function NominationProblem({ error }: { error: unknown }): ReactNode {
  const t = useTranslations();
  if (!error) return null;
  const problem = problemFrom(error);
  const key = `nominate.problems.${problem.code}` as MessageKey;
  if (!t.has(key)) return <ProblemNotice error={problem} urgent />;
  return (
    <Notice tone="danger" title={t('common.failed')} urgent>
      <p>{t(key)}</p>
    </Notice>
  );
}
