/** What came of an attempt to deliver. */
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';
import { AdminProblem } from '../admin/AdminProblem';
import { type Attempt, type Delivery, sendAgain, sendTest } from './service';

export function Outcome({ attempt: { delivered, status, error } }: { attempt: Attempt }): ReactNode {
  const t = useTranslations('webhooks.outcome');
  if (status !== undefined) return t(delivered ? 'accepted' : 'refused', { status: String(status) });
  return t('unanswered', { cause: error ?? '' });
}

export type Sending = UseMutationResult<Delivery, Error, number | 'test'>;

/** Sends a test or a numbered delivery, and then brings the webhooks and their deliveries up to date. */
export function useSending(id: string): Sending {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (what: number | 'test') => (what === 'test' ? sendTest(id) : sendAgain(id, what)),
    onSettled: () => queries.invalidateQueries({ queryKey: ['webhooks'] }),
  });
}

export function SendResult({ sending: { data, error } }: { sending: Sending }): ReactNode {
  const t = useTranslations('webhooks.outcome');
  if (error) return <AdminProblem error={error} />;
  const attempt = data?.last_attempt;
  return (
    attempt && (
      <Notice tone={attempt.delivered ? 'success' : 'danger'} title={t(attempt.delivered ? 'arrived' : 'failed')} urgent>
        <p>
          <Outcome attempt={attempt} />
        </p>
      </Notice>
    )
  );
}
