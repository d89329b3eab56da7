import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { WithdrawalRequest } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';
import { withdrawalsQuery } from './service';

/** An older gateway gives only the state. */
export const isPending = ({ pending, state }: WithdrawalRequest): boolean => pending ?? state === 'asked';

export function useWaitingWithdrawals(id: string): WithdrawalRequest[] {
  const { data } = useQuery(withdrawalsQuery(id));
  return data?.requests.filter(isPending) ?? [];
}

interface UnansweredProps {
  /** The election, or a meeting's vote. */
  id: string;
  /** Whether the step leads to the count, cancels the vote, decides without ballots, or comes when it is too late to approve. */
  step?: 'counting' | 'cancelling' | 'deciding' | 'late';
}

/** Warns of open requests for withdrawals. It belongs before every step that ends the time for approving them. */
export function UnansweredWithdrawals({ id, step = 'counting' }: UnansweredProps): ReactNode {
  const t = useTranslations('admin.withdrawals.unanswered');
  return useWaitingWithdrawals(id).map(({ number, name }) => (
    <Notice key={number} tone="warning" title={t('title', { name })}>
      <p>{t(step, { name })}</p>
    </Notice>
  ));
}
