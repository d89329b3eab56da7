import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { WithdrawalRequest } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';
import { withdrawalsQuery } from './service';

/** Whether a request may still change who can be elected. */
export function isPending({ pending, state, contest, option }: WithdrawalRequest, all: WithdrawalRequest[]): boolean {
  if (pending !== undefined) return pending;
  // An older gateway gives only the states. An approval that was interrupted stays `agreed`.
  const isOut = all.some((other) => other.state === 'left-out' && other.contest === contest && other.option === option);
  return (state === 'asked' || state === 'agreed') && !isOut;
}

export function useWaitingWithdrawals(id: string): WithdrawalRequest[] {
  const { data } = useQuery(withdrawalsQuery(id));
  return data?.requests.filter((request) => isPending(request, data.requests)) ?? [];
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
