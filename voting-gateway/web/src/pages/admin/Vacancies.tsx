import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { meaningOfWord } from 'voting-sdk/ballot/answers';
import { isPartyList } from 'voting-sdk/ballot/form';
import { Notice } from '../../ui/Notice';
import { type Role, rolesOf } from '../elections/roles';
import { abstainOptionsToWarnOf } from './AbstainWarning';
import { contestOf, hasRules, optionsOf } from './draft';
import type { OptionDraft, QuestionDraft } from './model';
import { hasPeople } from './rules/document';

/** Returns the options that stand and have one of these roles, apart from the one that re-opens nominations. */
function standingAs(question: QuestionDraft, wanted: Role[]): OptionDraft[] {
  const options = optionsOf(question);
  const roles = rolesOf({ method: question.method, options });
  return options.filter(
    ({ withdrawn, isReopen }, place) => !withdrawn && !isReopen && wanted.some((role) => role === roles[place]),
  );
}

/** Returns how many people stand, or null if that is not known. */
function candidatesIn(question: QuestionDraft): number | null {
  const standing = standingAs(question, ['person', 'list']);
  if (question.isNominated || standing.length === 0) return null;
  if (hasPeople(question)) return standing.flatMap(({ people = [] }) => people).filter(({ name }) => name.trim() !== '').length;
  return isPartyList(question.method) ? null : standing.length;
}

interface VacanciesProps {
  questions: readonly QuestionDraft[];
}

/** Points out what leaves seats vacant, or does not keep them from anybody. All of it is allowed, but may be a slip. */
export function Vacancies({ questions }: VacanciesProps): ReactNode {
  const t = useTranslations('admin.check');
  const lines = questions.flatMap((question, place) => {
    const { seats } = contestOf(question);
    const count = candidatesIn(question);
    const issues: string[] = [];
    if (count !== null && seats > count) issues.push(t('vacancies', { seats, count, vacant: seats - count }));
    // The reading of a question's own rules has this caution already.
    if (seats > 1 && !hasRules(question)) {
      for (const { name } of standingAs(question, ['none-of-these'])) issues.push(t('noneOfThese', { name }));
    }
    // Beside a sole candidate, "No" is surely meant as an answer. Among several, it may be somebody's name.
    if (standingAs(question, ['person']).length > 1 && !hasRules(question)) {
      const words = standingAs(question, ['none-of-these']).filter(({ name }) => meaningOfWord(name));
      for (const { name } of words) issues.push(t('notAName', { name }));
    }
    for (const name of abstainOptionsToWarnOf(question)) issues.push(t('abstention', { name }));
    return issues.map((issue) => t('questionIs', { number: place + 1, issue }));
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
