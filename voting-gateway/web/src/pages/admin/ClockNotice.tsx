import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';
import { AdminProblem } from './AdminProblem';

/** Often enough that an administrator sees a corrected clock take effect. */
const POLL_MS = 5_000;
const KEY = ['clock'];

/** Asks an administrator to confirm the server's date while it is in doubt. Shows nothing if all is well. */
export function ClockNotice(): ReactNode {
  const t = useTranslations('admin.clock');
  const queries = useQueryClient();
  const { data: status } = useQuery({
    queryKey: KEY,
    queryFn: () => responseBody(api.GET('/network/clock')),
    refetchInterval: ({ state }) => state.data?.state !== 'trusted' && POLL_MS,
  });
  // This device's time is a second opinion: a careless click cannot confirm a wrong year.
  const confirming = useMutation({
    mutationFn: () => responseBody(api.PUT('/network/clock', { body: { time: new Date().toISOString() } })),
    onSuccess: (confirmed) => queries.setQueryData(KEY, confirmed),
  });
  if (status === undefined || status.state === 'trusted') return null;
  const { state, needs_help: needsHelp, machine_time: machineTime, ledger_time: ledgerTime } = status;
  if (state === 'ledger_ahead') {
    return (
      <Notice tone={needsHelp ? 'warning' : 'info'} title={t('aheadTitle')}>
        <p>
          {t.rich('ahead', { time: () => <TimeText iso={ledgerTime} /> })} {t(needsHelp ? 'aheadFar' : 'aheadNear')}
        </p>
      </Notice>
    );
  }
  return (
    <Notice tone={needsHelp ? 'danger' : 'info'} title={t('title')} urgent={needsHelp}>
      <p>
        {t.rich('shows', { time: () => <TimeText iso={machineTime} /> })} {t(state)}
      </p>
      <p>{t('consequence')}</p>
      <Button busy={confirming.isPending} onClick={() => confirming.mutate()}>
        {t('confirm')}
      </Button>
      {confirming.error && <AdminProblem error={confirming.error} />}
    </Notice>
  );
}
