/** Reminders of a partner that is not in use yet. They need the texts `admin`, and render nothing on a server without pairings. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { useAccount } from '../../session';
import { Notice } from '../../ui/Notice';
import { offerQuery } from './service';
import { isComparing, isGuarding, type Pairing, pairingsQuery } from './settings/service';

const SLOW_POLL_MS = 30_000;

/** Returns the pairings, in either role, whose words somebody has yet to confirm. Only administrators get any. */
export function usePendingPairings(): Pairing[] {
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  const { data } = useQuery({ ...pairingsQuery, enabled: isAdmin, staleTime: 0, refetchInterval: SLOW_POLL_MS });
  return data?.pairings.filter(isComparing) ?? [];
}

export function PendingPairing({ pairing: { name, state } }: { pairing: Pairing }): ReactNode {
  const t = useTranslations('admin.partner.pending');
  return (
    <Notice title={t('title', { name })}>
      <p>{state === 'unconfirmed' ? <Link href="/app/admin/partners">{t('compare')}</Link> : t('theirs')}</p>
    </Notice>
  );
}

/** For a secret draft whose key only this server would hold. */
export function UnusedPartner(): ReactNode {
  const t = useTranslations('admin.partner');
  const name = useQuery(offerQuery).data?.partner?.name;
  const pending = usePendingPairings().find((pairing) => !isGuarding(pairing));
  if (name !== undefined) return <p>{t('unused', { name })}</p>;
  return pending && <p>{t('notYet', { name: pending.name })}</p>;
}
