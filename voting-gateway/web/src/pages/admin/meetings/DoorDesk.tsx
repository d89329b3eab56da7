/** The door's work: checks people in and out by code or by name, helps those who cannot get in, and records written proxies. */
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import { formatDateTime } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Notice } from '../../../ui/Notice';
import type { Meeting } from '../../meeting/api';
import { adjournmentOf } from '../../meeting/business';
import { Restored } from '../../meeting/Restored';
import { Attendance } from './Attendance';
import { DoorScanner } from './DoorScanner';
import { Search } from './door/Search';
import { Proxies } from './Proxies';

export function DoorDesk({ meeting }: { meeting: Meeting }) {
  const { id, phase } = meeting;
  const isInSession = phase === 'open' && !adjournmentOf(meeting);
  return (
    <div className="stack-wide page-narrow">
      <Restored meeting={meeting} reader="door" />
      {isInSession ? <Attendance meeting={meeting} /> : <NoSitting meeting={meeting} />}
      {isInSession && <DoorScanner id={id} />}
      {!isDraft(phase) && !isOver(phase) && <Search meeting={meeting} isInSession={isInSession} />}
      {meeting.proxies && !isDraft(phase) && <Proxies id={id} />}
    </div>
  );
}

/** Says why nobody can check in. */
function NoSitting({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('chair.door');
  const region = useRegion();
  const adjournment = adjournmentOf(meeting);
  if (!adjournment) return <Notice>{t(isOver(meeting.phase) ? 'over' : 'notOpen')}</Notice>;
  return (
    <Notice tone="warning" title={t('adjourned.title', { until: formatDateTime(adjournment.until, region) })} urgent>
      {meeting.place && <p>{t('adjourned.place', { place: meeting.place })}</p>}
      <p>{t('adjourned.body')}</p>
    </Notice>
  );
}
