import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { Problem } from 'voting-sdk/api/problem';
import type { Election } from 'voting-sdk/api/types';
import { useLive } from '../../app/live';
import { networkQuery } from '../../services/network';
import { BallotCode } from '../../ui/BallotCode';
import { ButtonLink } from '../../ui/Button';
import { Details } from '../../ui/Details';
import { Icon } from '../../ui/Icon';
import { formatTime, localZone } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { useProblemText } from '../../ui/problems';
import { Ring } from '../../ui/Ring';
import { TimeText } from '../../ui/TimeText';
import { type CastState, delayOf, type Failure, isFailure } from 'voting-sdk/vote/cast';
import type { Casting, Castings } from 'voting-sdk/vote/castings';
import { FailureNotice, OpenNotice } from './CastNotice';
import { ballotChannel, isOnItsWay, progressOf, reduceBallot, type BallotChannelState } from './progress';

/** Refusal codes for a ballot that arrived after the close. */
const TOO_LATE_CODES = ['just_closed', 'wrong_phase'];

interface CastProgressProps {
  election: Election;
  castings: Castings;
  casting: Casting;
}

function ProgressView({ cast, channel }: { cast: CastState; channel: BallotChannelState | null | undefined }) {
  const t = useTranslations('cast');
  // The channel reports the network's size too, and only the details state it.
  const [isOpened, setOpened] = useState(false);
  const { data: network } = useQuery({ ...networkQuery, enabled: isOpened });
  const usual = { all: network?.authorities.length ?? 4, quorum: network?.quorum ?? 3 };
  const { stages, agreed, all, quorum } = progressOf(cast, channel, usual);
  const names = [t('signed'), t('received'), t('agree', { agreed, all, quorum }), t('recorded')];
  return (
    <div className="stack">
      <Ring arcs={all} filled={agreed} size={112} tone="receipt" waiting={cast.at === 'sending'}>
        {stages[2] === 'done' ? (
          <span className="progress-done">
            <Icon name="check" />
          </span>
        ) : null}
      </Ring>
      <p>{t('wait')}</p>
      <Details onOpen={() => setOpened(true)}>
        <ol className="stages stack">
          {stages.map((stage, index) => (
            <li key={index} className={`stage stage-${stage}`} aria-current={stage === 'now' ? 'step' : undefined}>
              <span className="stage-mark">{stage === 'done' && <Icon name="check" />}</span>
              <span>{names[index]}</span>
              {stage === 'done' && <span className="visually-hidden"> – {t('stageDone')}</span>}
            </li>
          ))}
        </ol>
      </Details>
    </div>
  );
}

function Refusal({ election, failure, onDismiss }: { election: Election; failure: Failure; onDismiss: () => void }) {
  const t = useTranslations('cast');
  const problemText = useProblemText();
  const region = useRegion();
  // The gateway refuses a ballot with the same codes whether voting was closed or cancelled.
  const problem = election.phase === 'cancelled' ? new Problem({ code: 'cancelled', status: 409 }) : failure.problem;
  const isLate = TOO_LATE_CODES.includes(problem.code);
  const end = election.closed_at ?? (hasFixedDates(election) ? election.closes_at : undefined);
  const ended = end && Date.parse(end) < Date.now() ? t('lateAt', { time: formatTime(end, region, localZone()) }) : t('late');
  const { recordedAt } = problem;
  const reason = problem.code === 'already_voted' && recordedAt ? t.rich('alreadyVotedAt', { time: () => <TimeText iso={recordedAt} /> }) : problemText(problem);
  const isChange = election.hasVoted && election.revote === 'last-counts' && !election.standing?.paper;
  const late = isChange ? `${t('lateBody')} ${t('earlierCounts')}` : t('lateBody');
  return <FailureNotice failure={failure} title={isLate ? ended : undefined} reason={isLate ? late : reason} onDismiss={onDismiss} />;
}

/** Shows any outcome other than "recorded". It takes the focus, so that screen readers read it. */
function Outcome({ election, castings, casting: { id, state } }: CastProgressProps) {
  const t = useTranslations('cast');
  const about = useTranslations('election');
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.focus(), [id, state.at]);
  return (
    <div ref={box} tabIndex={-1} className="outcome stack">
      {isFailure(state) ? (
        <Refusal election={election} failure={state} onDismiss={() => castings.dismiss(id)} />
      ) : (
        <OpenNotice state={state} onCheckAgain={castings.checkAgain} />
      )}
      {/* A change that has failed leaves the earlier vote as it was. */}
      {isFailure(state) && election.hasVoted && election.revote === 'last-counts' && (
        <div>
          <ButtonLink to={`/app/elections/${election.id}/receipt`}>{about('receipt')}</ButtonLink>
        </div>
      )}
      {state.at === 'unknown' && (
        <div className="code-box">
          <p className="code-label">{t('code')}</p>
          <BallotCode code={state.ballot.code} />
        </div>
      )}
      {state.at === 'unproven' && (
        <div>
          <p className="small muted">{state.reason}</p>
          <ButtonLink to={`/app/elections/${election.id}/receipt`}>{about('receipt')}</ButtonLink>
        </div>
      )}
    </div>
  );
}

/** The page of a ballot that the voter has confirmed. It loads with the code that signs, so it is there before the network can fail. */
export default function CastProgress(props: CastProgressProps) {
  const t = useTranslations();
  const cast = props.casting.state;
  // Live progress is optional: casting works without it.
  const hash = isOnItsWay(cast) ? cast.ballot.hash : null;
  const { data: channel } = useLive<BallotChannelState | null>(hash === null ? null : ballotChannel(hash), (state, message) => reduceBallot(hash ?? '', state, message));
  // For a pending ballot, the ring would show a tick once the authorities agree, although the gateway may still wait for its copy.
  const showsProgress = delayOf(cast) === 'casting' || cast.at === 'recorded';
  return (
    <Page title={t(cast.at === 'refused' || cast.at === 'unsent' ? 'cast.refusedTitle' : 'vote.castTitle')} narrow>
      <div className="stack-wide">
        {showsProgress ? <ProgressView cast={cast} channel={channel} /> : <Outcome {...props} />}
        {showsProgress && cast.at === 'sending' && cast.slow && <Notice title={t('cast.slowTitle')}>{t('cast.slowBody')}</Notice>}
      </div>
    </Page>
  );
}
