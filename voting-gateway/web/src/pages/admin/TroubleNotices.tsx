import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { Notice } from '../../ui/Notice';

const POLL_MS = 30_000;
/** The copy and the clock have notices of their own. */
const KINDS = ['outdated', 'redis', 'disk', 'backup', 'old-backups', 'certificate', 'webhook', 'partner', 'guarding'] as const;

/** Warns an administrator of what the server cannot put right by itself, such as a full disk or failing backups. */
export function TroubleNotices(): ReactNode {
  const t = useTranslations('admin.troubles');
  const { data } = useQuery({
    queryKey: ['troubles'],
    queryFn: () => responseBody(api.GET('/network/troubles')),
    refetchInterval: POLL_MS,
  });
  return KINDS.map((kind) => {
    const trouble = data?.troubles.find((one) => one.kind === kind);
    return (
      trouble && (
        <Notice key={kind} tone="warning" title={t(`${kind}.title`)} urgent>
          <p>{t(`${kind}.text`)}</p>
          <p className="small">{t('cause', { detail: trouble.detail })}</p>
        </Notice>
      )
    );
  });
}
