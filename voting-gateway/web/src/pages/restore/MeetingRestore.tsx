import { useTranslations } from 'use-intl';
import type { Restore } from 'voting-sdk/api/types';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import type { Meeting } from '../meeting/api';
import { aftermathOf } from './aftermath';

interface MeetingRestoreProps {
  meeting: Meeting;
  restores: readonly Restore[];
  reader: 'chair' | 'door' | 'hall';
}

/** Tells the chair, the door or the hall that the server was restored from a backup, and what to do about it. */
export default function MeetingRestore({ meeting, restores, reader }: MeetingRestoreProps) {
  const t = useTranslations('restore');
  const region = useRegion();
  const { isLossy, isFresh, concernsHall, open, closed } = aftermathOf(meeting, restores, Date.now());

  if (reader === 'hall') {
    const isShort = closed.some(({ id }) => id === meeting.current);
    return (
      isFresh &&
      concernsHall &&
      isLossy && (
        <p className="screen-lost" role="alert">
          {t(open.length > 0 ? 'hall.open' : isShort ? 'hall.closed' : 'hall.between')}
        </p>
      )
    );
  }
  if (reader === 'door') {
    return (
      isFresh &&
      concernsHall && (
        <Notice title={t('title')} urgent>
          <p>{t('chair.attendance')}</p>
        </Notice>
      )
    );
  }
  return (
    <Notice tone={isLossy && isFresh ? 'warning' : 'info'} title={t(isLossy ? 'lossyTitle' : 'title')} urgent={isFresh}>
      {restores.map(({ copied_at: copied, restored_at: restored, lost_from: lostFrom }) => (
        <p key={restored}>
          {t('when', { restored: formatDateTime(restored, region), copied: formatDateTime(copied, region) })}{' '}
          {t(lostFrom === undefined ? 'nothingLost' : 'lost')}
        </p>
      ))}
      {open.map(({ id, title }) => (
        <p key={id}>{t(isLossy ? 'chair.open' : 'chair.openAgain', { title })}</p>
      ))}
      {closed.map(({ id, title }) => (
        <p key={id}>{t('chair.closed', { title })}</p>
      ))}
      {isFresh && <p>{t(concernsHall ? 'chair.attendance' : 'chair.beforehand')}</p>}
      {isFresh && <p>{t('chair.agenda')}</p>}
    </Notice>
  );
}
