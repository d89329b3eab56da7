/** What the page Today shows of the server's set-up. For administrators. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { networkQuery } from '../../services/network';
import { useProgress } from './progress';

/** One line while steps are left. A demonstration needs no set-up. */
export function Reminder(): ReactNode {
  const network = useQuery(networkQuery).data;
  return network && network.demo === undefined ? <StepsLeft /> : null;
}

function StepsLeft(): ReactNode {
  const t = useTranslations('start.reminder');
  const { data } = useProgress();
  if (!data?.open.length) return null;
  return (
    <p className="muted">
      {t('left', { count: data.open.length })} <Link href="/app/start">{t('link')}</Link>
    </p>
  );
}
