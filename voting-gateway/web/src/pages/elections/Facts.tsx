import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import type { Election } from 'voting-sdk/api/types';
import { useLive } from '../../app/live';
import { reduceTurnout } from '../../services/live';
import { TimeText } from '../../ui/TimeText';
import { Turnout } from './Turnout';

/** An election's dates, creator and turnout. */
export function Facts({ election }: { election: Election }) {
  const t = useTranslations('election');
  const live = useLive(`election:${election.id}:turnout`, reduceTurnout);
  const turnout = live.data ?? election;
  const isFixed = hasFixedDates(election);
  return (
    <>
      <dl className="facts">
        <Moment name={t(isFixed ? 'opens' : 'opened')} iso={isFixed ? election.start_date : election.opened_at} />
        <Moment name={t(isFixed ? 'closes' : 'closed')} iso={isFixed ? election.closes_at : election.closed_at} />
        <dt>{t('createdBy')}</dt>
        <dd>{election.created_by}</dd>
      </dl>
      <Turnout phase={election.phase} voted={turnout.voted} roll={turnout.roll_size} isOnlineOnly={!!election.paper} />
    </>
  );
}

const Moment = ({ name, iso }: { name: string; iso?: string }) =>
  iso && (
    <>
      <dt>{name}</dt>
      <dd>
        <TimeText iso={iso} />
      </dd>
    </>
  );
