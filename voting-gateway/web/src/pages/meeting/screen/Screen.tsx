/** The projector's page. It uses only what is public, and needs nobody to operate it. */
import { Suspense, useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import { useParams } from 'wouter';
import '../../../styles/screen.css';
import { isOver } from 'voting-sdk/api/phases';
import { Logo } from '../../../app/Logo';
import { useOrganisation } from '../../../app/organisation';
import { HOME } from '../../../basePath';
import { formatNumber } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { LoadedPage } from '../../../ui/Loaded';
import { useVotes } from '../../../ui/votes';
import { QrCode } from '../../check/QrCode';
import { Remarks } from '../../elections/Extras';
import type { Meeting } from '../api';
import { adjournmentOf } from '../business';
import { correctionsOf, debatedVotes } from '../corrections';
import { Restored } from '../Restored';
import { latestOutcome } from '../scene';
import { hasQuorumRule, isWeighted, useCounts } from '../useCounts';
import { useMeeting } from '../useMeeting';
import { Fitted } from './Fitted';
import { Stage } from './Stage';
import { useMissesOwnQuorum } from './useMissesOwnQuorum';
import { useWakeLock } from './useWakeLock';

export default function Screen() {
  const { id = '' } = useParams();
  const t = useTranslations('proceedings.screen');
  const { query, isLost } = useMeeting(id, { turnout: true });
  useWakeLock();
  return (
    <LoadedPage query={query} title={t('title')}>
      {(meeting) => <Slide meeting={meeting} isLost={isLost} />}
    </LoadedPage>
  );
}

/** Returns the ids of the votes whose words are on the stage, or else the meeting's. */
function onStage(meeting: Meeting): string[] {
  const vote = latestOutcome(meeting)?.vote;
  if (isOver(meeting.phase) || !(vote || meeting.floor)) return [meeting.id];
  return vote ? [vote.id] : debatedVotes(meeting);
}

function Slide({ meeting, isLost }: { meeting: Meeting; isLost: boolean }) {
  const t = useTranslations('proceedings.screen');
  const { name } = useOrganisation();
  useEffect(() => {
    document.title = `${meeting.title} – ${t('title')}${name ? ` – ${name}` : ''}`;
  }, [meeting.title, name, t]);
  return (
    <div className="screen">
      <div className="screen-head">
        <h1>{meeting.title}</h1>
        <p className="screen-lost" role="alert">
          {isLost && t('lost')}
        </p>
        {name && <p className="screen-own">{name}</p>}
        <Logo />
      </div>
      <Fitted className="screen-stage">
        <Restored meeting={meeting} reader="hall" />
        <Stage meeting={meeting} />
        <Suspense>
          <Remarks of={correctionsOf(meeting, onStage(meeting))} isPlain />
        </Suspense>
      </Fitted>
      <Fitted className="screen-join">{isOver(meeting.phase) ? <ToMinutes id={meeting.id} /> : <Join id={meeting.id} />}</Fitted>
      {meeting.phase === 'open' && !adjournmentOf(meeting) && <Attendance meeting={meeting} />}
    </div>
  );
}

function Join({ id }: { id: string }) {
  const t = useTranslations('proceedings.screen');
  return (
    <>
      <h2>{t('join')}</h2>
      <QrCode text={`${HOME}/vote/${id}`} label={t('joinCode')} />
      <p>{t('joinHow')}</p>
      {/* An access code names its meeting, so the address to type can be short. */}
      <p className="screen-address">
        {HOME.replace(/^https?:\/\//, '')}
        <wbr />
        /vote
      </p>
    </>
  );
}

function ToMinutes({ id }: { id: string }) {
  const t = useTranslations('proceedings.screen');
  return (
    <>
      <h2>{t('minutes')}</h2>
      <QrCode text={`${HOME}/app/meetings/${id}/minutes`} label={t('minutesCode')} />
      <p>{t('minutesHow')}</p>
    </>
  );
}

export function Attendance({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('proceedings');
  const { conditions } = useCounts(meeting);
  const region = useRegion();
  const { plural } = useVotes(Scale.of(meeting));
  const { proxies, quorum } = meeting;
  const missesOwn = useMissesOwnQuorum(meeting);
  const figures = proxies ? (['present', 'represented', 'roll'] as const) : (['present', 'roll'] as const);
  return (
    <div className="screen-foot">
      <dl>
        {figures.map((figure) => (
          <div key={figure}>
            <dt>{t(`screen.${figure}`)}</dt>
            <dd>{formatNumber(meeting[figure].voters, region)}</dd>
            {isWeighted(meeting) && <dd className="screen-weight">{t('screen.weight', plural(meeting[figure].weight))}</dd>}
          </div>
        ))}
      </dl>
      {missesOwn && quorum.met && (
        <p className="screen-quorum is-missed">
          <strong>{t('quorum.missedByVote')}</strong>
        </p>
      )}
      {hasQuorumRule(quorum) && !(missesOwn && quorum.met) && (
        <p className={quorum.met ? 'screen-quorum' : 'screen-quorum is-missed'}>
          <strong>{t(quorum.met ? 'quorum.met' : 'quorum.missed')}</strong> <span>{conditions(quorum).join('\n')}</span>
        </p>
      )}
    </div>
  );
}
