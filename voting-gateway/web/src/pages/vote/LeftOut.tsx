import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Withdrawal } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';

interface LeftOutProps {
  withdrawals: readonly Withdrawal[];
  /** Whether the ballot is recorded and counts. The page does not know its choices then, so every voter gets the same words. */
  isCounted?: boolean;
}

/** Names those who can no longer be elected. */
export function LeftOut({ withdrawals, isCounted }: LeftOutProps): ReactNode {
  const t = useTranslations('vote');
  return withdrawals.map(({ contest, option, name, reason }) => (
    <Notice key={`${contest}-${option}`} tone="warning" title={name} urgent>
      <p>{t('leftOut', { reason })}</p>
      {isCounted && <p>{t('notCounted', { name })}</p>}
    </Notice>
  ));
}
