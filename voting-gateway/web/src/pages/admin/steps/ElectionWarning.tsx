/** Other answers or a further rule can make an election of a question that was meant to elect nobody. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import { rolesOf } from '../../elections/roles';
import { contestOf, decidesMotion } from '../draft';
import { requiredOf } from '../majority';
import type { QuestionDraft } from '../model';

/** Whether a poll has a setting with which the gateway no longer takes it for one. */
function isFormerPoll(question: QuestionDraft): boolean {
  const contest = contestOf(question);
  const { method, seats, ties, quorum_percent: quorum, quorum_of: base, reopen, rules } = contest;
  const isMarked = method === 'plurality' && seats === 1 && ties === 'fail' && base === 'weight';
  const hasRules = quorum > 0 || requiredOf(question) !== null || reopen !== undefined || rules !== undefined;
  return question.isPoll === true && (!isMarked || hasRules) && rolesOf(contest).includes('person');
}

export function ElectionWarning({ question }: { question: QuestionDraft }): ReactNode {
  const t = useTranslations('admin.questions');
  const isReworded = question.kind === 'motion' && !decidesMotion(question);
  if (!isReworded && !isFormerPoll(question)) return null;
  return (
    <Notice tone="warning">
      <p>{t(isReworded ? 'reworded' : 'formerPoll')}</p>
    </Notice>
  );
}
