import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';

/** Says that the server has lost changes to the roll, and when that was repaired. */
export default function RollNotice({ election, forOrganiser }: { election: Election; forOrganiser: boolean }): ReactNode {
  const t = useTranslations('restore.roll');
  const region = useRegion();
  const hasEnded = isOver(election.phase) || isCancelled(election.phase);
  const command = `voting repair roll ${election.id.slice(0, 8)} FILE --reason TEXT`;
  return (
    <>
      {election.roll_outdated && (
        <Notice tone="warning" title={t('outdatedTitle')}>
          <p>{t(hasEnded ? 'outdatedOver' : 'outdated')}</p>
          {forOrganiser && (
            <p>
              {t('remedy')} <code>{command}</code>
            </p>
          )}
        </Notice>
      )}
      {election.roll_repairs && (
        <Notice tone="info" title={t('repairedTitle')}>
          {election.roll_repairs.map(({ repaired_at: at, reason }) => (
            <p key={at}>{t('repaired', { at: formatDateTime(at, region), reason })}</p>
          ))}
        </Notice>
      )}
    </>
  );
}
