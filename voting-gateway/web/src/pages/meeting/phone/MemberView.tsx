/** A meeting as one member sees it, on their own phone or on a shared tablet. */
import { type ReactNode, useRef } from 'react';
import { useTranslations } from 'use-intl';
import '../../../styles/vote.css';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Standing } from 'voting-sdk/meeting/standing';
import { Details } from '../../../ui/Details';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { TimeText } from '../../../ui/TimeText';
import type { Meeting } from '../api';
import { useRestores } from '../useRestores';
import { Attendance } from './Attendance';
import { LostBallots, LostSteps } from './LossNotices';
import { useAllReceipts, useLosses, useLostStep } from './losses';
import { arrange, isCalled, meetingNews, momentOf, stageOf, standingNews } from './news';
import { ProxyPanel } from './ProxyPanel';
import { Fold } from './parts';
import { type Seat, useResumption, useStanding } from './seat';
import { useNews } from './useNews';
import { VoteBody, VoteCard } from './VoteCard';

interface MemberViewProps {
  seat: Seat;
  meeting: Meeting;
  /** The access code to show at the door. */
  code?: string;
  /** Shown instead to somebody who is not on the roll. */
  stranger?: ReactNode;
}

export function MemberView({ stranger, ...props }: MemberViewProps) {
  const query = useStanding(props.seat, momentOf(props.meeting));
  // A failed request must not take the page away, with the ballots that are under way.
  const last = useRef(query.data);
  last.current = query.data ?? last.current;
  if (last.current) return <Seated {...props} standing={last.current} isStale={query.isPlaceholderData || !query.data} />;
  if (stranger && query.error && [403, 404].includes(problemFrom(query.error).status)) return stranger;
  return <Loaded query={query}>{() => null}</Loaded>;
}

function Seated({
  seat,
  meeting,
  code,
  standing,
  isStale,
}: Omit<MemberViewProps, 'stranger'> & { standing: Standing; isStale: boolean }) {
  const t = useTranslations('phone');
  const { featured, earlier, agenda } = arrange(meeting);
  const isInSession = meeting.phase === 'open';
  const isAhead = meeting.phase === 'scheduled';
  const restores = useRestores(meeting.id);
  const held = useAllReceipts(
    seat,
    meeting.votes.map(({ id }) => id),
  );
  const losses = useLosses(seat, held, standing, restores);
  const lostStep = useLostStep(seat, standing);
  // A featured vote tells of its own losses. The others lead the page until the member has voted again.
  const lastCast = Math.max(...held.map(({ receipt }) => Date.parse(receipt.recorded_at)));
  const apart = losses.filter(
    ({ vote, ballot: { restore } }) =>
      !featured.some(({ id }) => id === vote) && !(restore && lastCast > Date.parse(restore.restored_at)),
  );
  const shared = { seat, standing, isStale, losses };
  useNews(meeting, meetingNews);
  useNews(standing, standingNews);
  useResumption(
    seat,
    [...featured, ...earlier].map(({ id }) => id),
    standing,
  );
  return (
    <div className="stack-wide">
      <LostBallots losses={apart} standing={standing} votes={meeting.votes} isShared={seat.isShared} isMeeting isApart />
      {lostStep && restores.length > 0 && (isInSession || isAhead) && <LostSteps step={lostStep} />}
      <div className="stack-tight">
        {standing.name && <p className="muted">{t('as', { name: standing.name })}</p>}
        {isInSession ? <Attendance seat={seat} standing={standing} code={code} /> : <Recess meeting={meeting} />}
      </div>
      {isInSession && standing.present && !featured.some(isCalled) && (
        <Notice title={t('waiting')}>
          <p>{t('waitingBody')}</p>
        </Notice>
      )}
      {featured.map((vote) => (
        <VoteCard key={vote.id} vote={vote} {...shared} />
      ))}
      {meeting.proxies && (isInSession || isAhead) && <ProxyPanel seat={seat} standing={standing} isMeeting />}
      {agenda.length > 0 && (
        <Details title={t('agenda')}>
          <ol>
            {agenda.map(({ id, title }) => (
              <li key={id}>{title}</li>
            ))}
          </ol>
        </Details>
      )}
      {earlier.length > 0 && !seat.isShared && (
        <section className="stack-tight" aria-labelledby="earlier">
          <h2 id="earlier" className="h3">
            {t('earlier')}
          </h2>
          <div>
            {earlier.map((vote) => (
              <Fold key={vote.id} title={vote.title}>
                {vote.phase !== 'published' && !vote.held && <p>{t(`stages.${stageOf(vote)}`)}</p>}
                <VoteBody vote={vote} {...shared} />
              </Fold>
            ))}
          </div>
        </section>
      )}
    </div>
  );
}

/** Says why nobody can check in. */
function Recess({ meeting: { phase, starts_at: start } }: { meeting: Meeting }) {
  const t = useTranslations('phone.recess');
  if (phase === 'closed' || phase === 'published') return <Notice title={t('over')} />;
  if (phase === 'cancelled') return <Notice title={t('cancelled')} />;
  return (
    <Notice title={t('notYet')}>
      {start && <p>{t.rich('starts', { time: () => <TimeText iso={start} /> })}</p>}
      <p>{t('notYetBody')}</p>
    </Notice>
  );
}
