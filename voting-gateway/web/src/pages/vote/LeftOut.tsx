import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Withdrawal } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';

interface LeftOutProps {
  withdrawals: readonly Withdrawal[];
  /** Further words about each of them. */
  note?: (name: string) => ReactNode;
}

/** Names those who can no longer be elected. */
export function LeftOut({ withdrawals, note }: LeftOutProps): ReactNode {
  const t = useTranslations('vote');
  return withdrawals.map(({ contest, option, name, reason }) => (
    <Notice key={`${contest}-${option}`} tone="warning" title={name} urgent>
      <p>{t('leftOut', { reason })}</p>
      {note?.(name)}
    </Notice>
  ));
}
