import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Withdrawal } from 'voting-sdk/api/types';
import { LeftOut } from './LeftOut';

interface Props {
  withdrawals: readonly Withdrawal[];
  /** Whether the recorded ballot counts. The page does not know its choices then, so every voter gets the same words. */
  isCounted: boolean;
}

/** Says what withdrawals mean for a ballot that has been cast. It is a module of its own, so that the ballot need not load it. */
export function LeftOutOfCount({ withdrawals, isCounted }: Props): ReactNode {
  const t = useTranslations('vote');
  return <LeftOut withdrawals={withdrawals} note={(name) => isCounted && <p>{t('notCounted', { name })}</p>} />;
}
