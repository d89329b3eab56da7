/** Puts into words by which rule a question was decided, and among whom. */
import { useTranslations } from 'use-intl';
import { formatList, formatNumber, formatShare } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { shareOf } from '../../ui/share';
import type { Account } from './account';
import { useRuleName } from './useRuleName';

interface Terms {
  rule: string;
  /** The rule with its weighting, for a place that has no room for the remarks. */
  ruleInFull: string;
  /** Who could answer and how many did, where that differs from the election's turnout or rests on paper. */
  remarks: string[];
}

export function useTerms(): (account: Account) => Terms {
  const t = useTranslations('result');
  const locale = useRegion();
  const ruleName = useRuleName();
  return ({ method, kind, majority, audience, ballots, entitled: { voters }, paper, by_head: isByHead, rules, struck }) => {
    const rule = ruleName({ method, motion: kind === 'motion', required_majority: majority?.rule, rules });
    const remarks = [
      audience !== undefined &&
        t('group', { name: audience, count: ballots, roll: voters, share: formatShare(shareOf(ballots, voters), locale) }),
      isByHead && t('byHead'),
      struck !== undefined && t('own.struck', { voters: formatNumber(struck, locale) }),
      // Only their number: the votes of a few paper ballots, shown apart, could give voters away.
      paper !== undefined && t('paper', { count: formatNumber(paper.ballots, locale), tellers: formatList(paper.tellers, locale) }),
    ];
    return {
      rule,
      ruleInFull: isByHead ? `${rule} · ${t('columns.byHead')}` : rule,
      remarks: remarks.filter((line) => line !== false),
    };
  };
}
