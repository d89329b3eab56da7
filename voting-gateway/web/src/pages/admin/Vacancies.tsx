import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isPartyList } from 'voting-sdk/ballot/form';
import { Notice } from '../../ui/Notice';
import { contestOf, optionsOf } from './draft';
import type { QuestionDraft } from './model';
import { hasPeople } from './rules/document';

/** Returns how many people stand, or null if that is not known. */
function candidatesIn(question: QuestionDraft): number | null {
  const standing = optionsOf(question).filter(({ withdrawn, isReopen }) => !withdrawn && !isReopen);
  if (question.isNominated || standing.length === 0) return null;
  if (hasPeople(question)) return standing.flatMap(({ people = [] }) => people).filter(({ name }) => name.trim() !== '').length;
  return isPartyList(question.method) ? null : standing.length;
}

/** Points out the questions with more seats than candidates. That is allowed, but may be a slip. */
export function Vacancies({ questions }: { questions: readonly QuestionDraft[] }): ReactNode {
  const t = useTranslations('admin.check');
  const lines = questions.flatMap((question, place) => {
    const [{ seats }, count] = [contestOf(question), candidatesIn(question)];
    if (count === null || seats <= count) return [];
    return t('questionIs', { number: place + 1, issue: t('vacancies', { seats, count, vacant: seats - count }) });
  });
  return (
    lines.length > 0 && (
      <Notice>
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </Notice>
    )
  );
}
