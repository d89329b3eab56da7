import { Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import { hasWeakThreshold, isMixed, secrecyLevel } from 'voting-sdk/api/secrecy';
import type { Election } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';
import { Extra } from './Extras';

/** Whether `Secrecy` is a warning, which must come before the button that casts. */
export const mayExpose = (election: Election): boolean => !!election.weights_may_reveal || election.small_sums !== undefined;

/** Tells a voter who can learn their choice. `before` is a sentence that goes first. */
export function Secrecy({ election, before }: { election: Election; before?: string }) {
  const t = useTranslations('election');
  const name = partnerOf(election.sealing)?.name;
  const level = name ? 'secret' : secrecyLevel(election);
  const holder = name ? t('secrecy.partner', { name }) : t('secrecy.operator');
  if (!mayExpose(election)) {
    // The gateway warns of revealing weights only until voting ends. After that, its silence promises nothing.
    const hasEnded = isOver(election.phase) || isCancelled(election.phase);
    return (
      <p>
        {before && `${before} `}
        {!hasEnded && t(`secrecy.${level}`)}
        {level === 'secret' && ` ${holder}`}
        {hasWeakThreshold(election) && ` ${t('secrecy.weak')}`}
        {!isCancelled(election.phase) && isMixed(election) && ` ${t('secrecy.mixed')}`}
      </p>
    );
  }
  const groups = election.small_sums?.groups;
  return (
    <>
      <Notice tone="warning" title={t('weightsTitle')}>
        <p>{t('weightsBody')}</p>
        <Suspense>{groups && <Extra part="groupRisks" groups={groups} contests={election.contests} />}</Suspense>
        {level === 'secret' && <p>{holder}</p>}
        {hasWeakThreshold(election) && <p>{t('secrecy.weak')}</p>}
      </Notice>
      {before && <p>{before}</p>}
    </>
  );
}
