import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { mayHaveLostBallots } from '../../services/elections';
import { ButtonLink } from '../../ui/Button';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';

/** Says when the server was restored from a backup, and what that means for this election's ballots. */
export default function RestoreNotice({ election, forOrganiser }: { election: Election; forOrganiser: boolean }) {
  const t = useTranslations('restore');
  const region = useRegion();
  const at = (iso: string): string => formatDateTime(iso, region);
  const isLossy = mayHaveLostBallots(election);
  const canVoteAgain = isLossy && (election.phase === 'scheduled' || election.phase === 'open');
  const mayBeDecryptedTwice = election.sealing !== undefined && (election.phase === 'open' || election.phase === 'closed');
  return (
    <Notice tone={isLossy ? 'warning' : 'info'} title={t(isLossy ? 'lossyTitle' : 'title')}>
      {election.restores?.map(({ copied_at: copied, restored_at: restored, lost_from: lostFrom, until }) => (
        <p key={restored}>
          {t('when', { restored: at(restored), copied: at(copied) })} {t(lostFrom === undefined ? 'nothingLost' : 'lost')}
          {until !== undefined && ` ${t('extended', { until: at(until) })}`}
        </p>
      ))}
      {mayBeDecryptedTwice && forOrganiser && <p>{t('secondCount')}</p>}
      {canVoteAgain && forOrganiser && (
        <>
          <p>{t('tellVoters')}</p>
          <ButtonLink to={`/app/admin/${election.id}/mail?kind=reminder`}>{t('toMail')}</ButtonLink>
        </>
      )}
    </Notice>
  );
}
