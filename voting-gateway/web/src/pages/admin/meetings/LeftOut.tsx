/** Tells the chair who can no longer be elected in a vote, such as somebody whom the meeting has elected to another office. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import type { MeetingVote } from '../../meeting/api';

export function LeftOut({ vote: { withdrawals = [] } }: { vote: MeetingVote }): ReactNode {
  const t = useTranslations('election');
  if (withdrawals.length === 0) return null;
  return (
    <Notice title={t('leftOut')}>
      {withdrawals.map(({ contest, option, name, reason }) => (
        <p key={`${contest}-${option}`}>
          {name}: {reason}
        </p>
      ))}
    </Notice>
  );
}
