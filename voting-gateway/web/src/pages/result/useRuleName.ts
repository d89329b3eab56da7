import { useTranslations } from 'use-intl';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { useMethodTitle } from '../../i18n/methods';
import { type Rule, useMajorityWords } from '../elections/majority';
import { hasTrueTitle } from '../elections/RuleLines';

/** Returns a function that names the rule by which a question is decided. */
export function useRuleName(): (contest: Rule) => string {
  const t = useTranslations('result');
  const titleOf = useMethodTitle();
  const majorityWords = useMajorityWords();
  return (contest) => {
    const share = majorityWords(contest);
    const needs = share ? t('needs', { share }) : contest.motion && t('needsMoreFor');
    const { method = contest.method, ballot, total_points: total } = rulesOf(contest);
    const ofBallot =
      ballot === 'yes-no' || ballot === 'yes-no-by-share' ? t(`own.${ballot}`) : total !== undefined && t('own.total', { total });
    return [hasTrueTitle(contest) && titleOf(method), ofBallot, needs, contest.rules && t('own.apply')].filter(Boolean).join(' · ');
  };
}
