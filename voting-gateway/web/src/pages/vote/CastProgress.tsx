import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import type { Election } from 'voting-sdk/api/types';
import { useLive } from '../../app/live';
import { networkQuery } from '../../services/network';
import { BallotCode } from '../../ui/BallotCode';
import { Button, ButtonLink } from '../../ui/Button';
import { Details } from '../../ui/Details';
import { Icon } from '../../ui/Icon';
import { formatTime, localZone } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useProblemText } from '../../ui/problems';
import { Ring } from '../../ui/Ring';
import { TimeText } from '../../ui/TimeText';
import type { CastState } from 'voting-sdk/vote/cast';
import { ballotChannel, isOnItsWay, progressOf, reduceBallot, type BallotChannelState } from './progress';

/** Refusal codes for a ballot that arrived after the close. */
const TOO_LATE_CODES: ReadonlySet<string> = new Set(['just_closed', 'wrong_phase']);

interface CastProgressProps {
  election: Election;
  cast: CastState;
  onCheckAgain: () => void;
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
              {names[index]}
              {stage === 'done' && <span className="visually-hidden"> – {t('stageDone')}</span>}
            </li>
          ))}
        </ol>
      </Details>
    </div>
  );
}

/** Names no cause, because the page cannot tell whether the gateway waits for the authorities or for its off-site copy. */
function PendingNotice() {
  const t = useTranslations('cast');
  return (
    <Notice tone="warning" title={t('pendingTitle')}>
      <p>{t('pendingBody')}</p>
    </Notice>
  );
}

/** Shows any outcome other than "recorded". It takes the focus, so that screen readers read it. */
function Outcome({ election, cast, onCheckAgain }: CastProgressProps) {
  const t = useTranslations('cast');
  const problemText = useProblemText();
  const region = useRegion();
  const box = useRef<HTMLDivElement>(null);
  const kind = cast.at;
  useEffect(() => {
    if (kind === 'unknown' || kind === 'refused' || kind === 'unproven') box.current?.focus();
  }, [kind]);

  if (cast.at === 'unknown') {
    return (
      <div ref={box} tabIndex={-1} className="outcome stack">
        {cast.pending ? (
          <PendingNotice />
        ) : (
          <Notice tone="warning" title={t('unknownTitle')}>
            <p>{t('unknownBody')}</p>
            {cast.problem && <p className="small">{problemText(cast.problem)}</p>}
            <Button variant="primary" busy={cast.checking} onClick={onCheckAgain}>
              {t(cast.checking ? 'checking' : 'checkAgain')}
            </Button>
          </Notice>
        )}
        <div className="code-box">
          <p className="code-label">{t('code')}</p>
          <BallotCode code={cast.ballot.code} />
        </div>
      </div>
    );
  }
  if (cast.at === 'unproven') {
    return (
      <div ref={box} tabIndex={-1} className="outcome stack">
        <Notice tone="danger" title={t('unprovenTitle')}>
          <p>{t('unprovenBody')}</p>
          <p className="small muted">{cast.reason}</p>
          <ButtonLink to={`/app/elections/${election.id}/receipt`}>{t('toReceipt')}</ButtonLink>
        </Notice>
      </div>
    );
  }
  if (cast.at === 'refused') {
    const { problem } = cast;
    const isLate = TOO_LATE_CODES.has(problem.code);
    const end = election.closed_at ?? (hasFixedDates(election) ? election.closes_at : undefined);
    const ended = end && Date.parse(end) < Date.now() ? t('lateAt', { time: formatTime(end, region, localZone()) }) : t('late');
    return (
      <div ref={box} tabIndex={-1} className="outcome stack">
        <Notice tone="danger" title={isLate ? ended : undefined}>
          <p>
            {isLate
              ? t('lateBody')
              : problem.code === 'already_voted' && problem.recordedAt
                ? t.rich('alreadyVotedAt', { time: () => <TimeText iso={problem.recordedAt ?? ''} /> })
                : problemText(problem)}
          </p>
          <div className="row">
            <ButtonLink to={`/app/elections/${election.id}`}>{t('toElection')}</ButtonLink>
            {problem.ballotHash && <ButtonLink to={`/app/check?ballot=${problem.ballotHash}`}>{t('toCheck')}</ButtonLink>}
          </div>
        </Notice>
      </div>
    );
  }
  return null;
}

export function CastProgress(props: CastProgressProps) {
  const t = useTranslations('cast');
  const { cast } = props;
  // Live progress is optional: casting works without it.
  const hash = isOnItsWay(cast) ? cast.ballot.hash : null;
  const { data: channel } = useLive<BallotChannelState | null>(hash === null ? null : ballotChannel(hash), (state, message) => reduceBallot(hash ?? '', state, message));
  // The ring would show a tick once the authorities agree, although the gateway may still wait for its copy.
  const isPending = cast.at === 'sending' && cast.slow && cast.received;
  const showsProgress = (cast.at === 'sending' && !isPending) || cast.at === 'verifying' || cast.at === 'recorded';
  return (
    <div className="stack-wide">
      {showsProgress && <ProgressView cast={cast} channel={channel} />}
      {cast.at === 'sending' && cast.slow && (isPending ? <PendingNotice /> : <Notice title={t('slowTitle')}>{t('slowBody')}</Notice>)}
      <Outcome {...props} />
    </div>
  );
}
