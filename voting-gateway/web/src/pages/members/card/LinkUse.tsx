import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import type { CardVoter } from '../service';

/** What was done in a voter's name and outlasts their link, and what helps if somebody else did it. */
export function LinkUse({ voter: { link_use: used } }: { voter: CardVoter }): ReactNode {
  const t = useTranslations('members.card.used');
  if (!used) return null;
  const remedy = t(`remedies.${used.remedy ?? 'none'}`);
  return (
    <Notice tone="warning" title={t('title')}>
      {used.has_voted && <p>{t('voted', { remedy })}</p>}
      {used.has_voted_on_paper && <p>{t('votedOnPaper')}</p>}
      {used.is_tied_to_device && <p>{used.has_voted ? t('tied') : `${t('tied')} ${t('otherDevice', { remedy })}`}</p>}
      {used.has_given_proxy && <p>{t('gaveProxy')}</p>}
      {used.holds_proxies && <p>{t('holdsProxies')}</p>}
      {used.has_attended && <p>{t('attended')}</p>}
      {used.has_voted_as_proxy && <p>{t('votedAsProxy')}</p>}
    </Notice>
  );
}
