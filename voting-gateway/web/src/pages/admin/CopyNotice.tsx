import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';

/** Often enough that an administrator sees their repair take effect. */
const POLL_MS = 5_000;

/** Warns an administrator while the server's continuous copy fails or lags. Shows nothing otherwise. */
export function CopyNotice(): ReactNode {
  const t = useTranslations('admin.copy');
  const { data: status } = useQuery({
    queryKey: ['copy'],
    queryFn: () => responseBody(api.GET('/network/copy')),
    refetchInterval: ({ state }) => state.data?.state !== 'off' && POLL_MS,
  });
  if (status?.state !== 'failing' && status?.state !== 'behind') return null;
  const { state, waits, complete_at: completeAt, error } = status;
  if (state === 'behind' && !completeAt) {
    return (
      <Notice tone="info">
        <p>{t('first')}</p>
      </Notice>
    );
  }
  return (
    <Notice tone={waits ? 'danger' : 'warning'} title={t(state)} urgent>
      <p>
        {t(waits ? 'pending' : 'atRisk')} {completeAt ? t.rich('since', { time: () => <TimeText iso={completeAt} /> }) : t('never')}
      </p>
      {error && <p className="small">{t('cause', { error })}</p>}
    </Notice>
  );
}
