import { useTranslations } from 'use-intl';
import { useMethodTitle } from '../../i18n/methods';
import { type Rule, useMajorityWords } from '../elections/majority';
import { needsMoreThanMost } from '../elections/RuleLines';

/** Returns a function that names the rule by which a question is decided. */
export function useRuleName(): (contest: Rule) => string {
  const t = useTranslations('result');
  const titleOf = useMethodTitle();
  const majorityWords = useMajorityWords();
  return (contest) => {
    const share = majorityWords(contest);
    const needs = share ? t('needs', { share }) : contest.motion && t('needsMoreFor');
    return [!needsMoreThanMost(contest) && titleOf(contest.method), needs].filter(Boolean).join(' · ');
  };
}
