/** The agenda of a meeting that is over: its votes and decisions. */
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Notice } from '../../../../ui/Notice';
import { CancelReason } from '../../../cancelled';
import { hasMinutes, type Meeting } from '../../../meeting/api';
import { EarlierVotes } from '../Proceedings';
import { Decisions } from '../session/Recorded';

export function Afterwards({ meeting, election }: { meeting: Meeting; election: Election }) {
  const t = useTranslations('chair.session');
  return (
    <>
      {hasMinutes(meeting) && <h2 className="h3">{t('over')}</h2>}
      {meeting.phase === 'cancelled' && (
        <Notice tone="danger">
          <CancelReason of={election.cancel_reason}>{(reason) => t('cancelled', { reason })}</CancelReason>
        </Notice>
      )}
      <EarlierVotes meeting={meeting} />
      <Decisions meeting={meeting} />
    </>
  );
}
