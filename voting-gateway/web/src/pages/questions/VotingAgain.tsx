import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Notice } from '../../ui/Notice';

/** Tells somebody who has voted that a new ballot replaces that one. `id` is the election's. */
export function VotingAgain({ id }: { id: string }): ReactNode {
  const t = useTranslations();
  return (
    <Notice>
      <p>
        <span>{t('questions.again')}</span> <Link href={`/app/elections/${id}/receipt`}>{t('election.receipt')}</Link>
      </p>
    </Notice>
  );
}
