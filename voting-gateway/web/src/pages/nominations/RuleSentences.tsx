/** The rules of a call, in plain sentences. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import type { NominationRules } from './service';

const DEFAULT_WORD_LIMIT = { candidate: 300, motion: 1_000 };

export const defaultWordLimit = (kind: 'motion' | 'candidate'): number => DEFAULT_WORD_LIMIT[kind];

interface RuleSentencesProps {
  kind: 'motion' | 'candidate';
  rules?: NominationRules;
  /** The number of supporters, if the gateway has worked it out. */
  needed?: number;
}

export function RuleSentences({ kind, rules = {}, needed }: RuleSentencesProps): ReactNode {
  const t = useTranslations('nominate.rules');
  const region = useRegion();
  const { supporter_share: share, supporters_differ_in: column } = rules;
  const count = needed ?? (share ? undefined : (rules.supporters ?? 0));
  const [isPost, needsSupport] = [kind === 'candidate', count !== 0];
  const named = (groups: NominationRules['may_propose']): string =>
    formatList(groups?.map(({ column, value }) => `${column}: ${value || '–'}`) ?? [], region);
  const [proposers, standers, supporters] = [named(rules.may_propose), named(rules.may_stand), named(rules.may_support)];
  const sentences = [
    proposers ? t('groupsPropose', { kind, groups: proposers }) : t('allPropose', { kind }),
    isPost && standers && t('groupsStand', { groups: standers }),
    isPost && rules.outsiders && t('outsiders'),
    isPost && t('consent'),
    count === undefined
      ? share && t('share', { kind, share: `${share.numerator}/${share.denominator}` })
      : t('supporters', { kind, count }),
    count === undefined && share?.at_least && t('atLeast', { count: share.at_least }),
    count === undefined && share?.at_most && t('atMost', { count: share.at_most }),
    needsSupport && t('whoCounts', { kind }),
    needsSupport && supporters && t('groupsSupport', { groups: supporters }),
    needsSupport && column && t('differ', { column }),
    needsSupport && isPost && rules.candidates_may_support === false && t('noCandidates'),
    needsSupport && rules.exclusive_support && t('exclusive', { kind }),
    t('words', { kind, count: rules.word_limit ?? defaultWordLimit(kind) }),
    isPost && t(`tooFew.${rules.too_few ?? 'vote'}`),
  ];
  return <p>{sentences.filter(Boolean).join(' ')}</p>;
}
