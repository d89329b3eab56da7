/** Shows the trustee's work after the close, which needs no press unless a safeguard asks. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/verify.css';
import { Problem } from 'voting-sdk/api/problem';
import { Scale } from 'voting-sdk/api/scale';
import type { Election, Sealing } from 'voting-sdk/api/types';
import { Button, ButtonLink } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { useVotes } from '../../ui/votes';
import { areFewBallots, hasTooFew } from '../sealed/sealing';
import { Failure } from '../verify/Failure';
import type { KeeperClient } from './client';
import { DangerWarning } from './DangerWarning';
import type { Activity, Review } from './duty';
import { useTrusteeName } from './names';
import { StruckNotice } from './StruckNotice';
import type { CeremonyStatus } from './tasks';
import { turnsQuery } from './turns';
import { useShift } from './useShift';

interface DecryptCardProps {
  election: Election | undefined;
  status: CeremonyStatus;
  keeper: KeeperClient;
}

export function DecryptCard({ election, status, keeper }: DecryptCardProps) {
  const t = useTranslations('trustee.decrypt');
  const [review, setReview] = useState<Review | null>(null);
  return (
    <section className="card stack" aria-labelledby="decrypt">
      <h2 id="decrypt" className="h3">
        {t(status.isMixed ? 'titleMixed' : 'title')}
      </h2>
      <Decryption election={election} status={status} keeper={keeper} onReview={setReview} />
      {review && election && <Verified review={review} scale={Scale.of(election)} />}
    </section>
  );
}

function Decryption({ election, status, keeper, onReview }: DecryptCardProps & { onReview: (review: Review) => void }) {
  const t = useTranslations('trustee.decrypt');
  const meeting = useTranslations('trustee.meeting');
  const nameOf = useTrusteeName();
  const [attempt, setAttempt] = useState(0);
  const { id, phase = '', sealing } = election ?? {};

  if (phase === 'cancelled') return <p>{t('cancelled')}</p>;
  if (phase === 'tallied' || phase === 'published') {
    return (
      <>
        <p role="status">{t('over')}</p>
        <div>
          <ButtonLink to={`/app/elections/${id}/result`}>{t('result')}</ButtonLink>
        </div>
      </>
    );
  }
  if (!election || !sealing || phase !== 'closed') {
    return (
      <>
        <p>{t('early')}</p>
        <p>{t(status.isMixed ? 'thenMixed' : 'then')}</p>
      </>
    );
  }
  const given = sealing.trustees.filter(({ decrypted }) => decrypted);
  if (given.some(({ number }) => number === status.number)) {
    const names = given.map(({ name }) => nameOf(name)).join(', ');
    return (
      <Notice tone="success" title={t('sent')}>
        <p role="status">{t('missing', { count: Math.max(0, sealing.threshold - given.length), names })}</p>
        <p>{election.meeting ? meeting('more') : t('finished')}</p>
      </Notice>
    );
  }
  if (sealing.decrypted) return <p>{t('enough')}</p>;
  const awaitsRoll = election.awaits === 'final-roll';
  if (awaitsRoll || election.awaits_paper) {
    return (
      <Notice tone="info" title={t('notYet')}>
        <p role="status">{t(awaitsRoll ? 'rollFirst' : 'paperFirst')}</p>
      </Notice>
    );
  }
  if (hasTooFew(election)) return <TooFew ballots={election.voted} least={sealing.min_ballots} />;
  return (
    <Work key={attempt} sealing={sealing} status={status} keeper={keeper} onReview={onReview} onRetry={() => setAttempt(attempt + 1)} />
  );
}

interface WorkProps {
  sealing: Sealing;
  status: CeremonyStatus;
  keeper: KeeperClient;
  onReview: (review: Review) => void;
  onRetry: () => void;
}

function Work({ sealing, status, keeper, onReview, onRetry }: WorkProps) {
  const t = useTranslations();
  const state = useShift(status, keeper, onReview);
  switch (state.at) {
    case 'waiting':
      return <Waiting sealing={sealing} status={status} />;
    case 'working':
      return <Progress {...state} />;
    case 'delayed':
      return <p role="status">{t(`trustee.delays.${state.delay}`)}</p>;
    case 'asking':
      return <DangerWarning danger={state.danger} onAccept={state.accept} />;
    case 'struck':
      return <StruckNotice strikes={state.strikes} ballots={state.ballots} onAccept={state.accept} />;
    case 'withdrawal':
      return <PendingWithdrawal onSkip={state.accept} />;
    case 'tooFew':
      return <TooFew ballots={state.ballots} least={status.definition.sealing?.min_ballots ?? 0} />;
    case 'failed':
      if (state.error instanceof Problem && state.error.code === 'no_webassembly') {
        return (
          <Notice tone="warning" urgent>
            <p>{t('trustee.decrypt.noWebAssembly')}</p>
          </Notice>
        );
      }
      return (
        <>
          <Failure error={state.error} />
          <div>
            <Button onClick={onRetry}>{t('common.retry')}</Button>
          </div>
        </>
      );
  }
}

function Progress({ stage, done, of }: Extract<Activity, { at: 'working' }>) {
  const t = useTranslations('trustee.decrypt');
  return (
    <div className="stack-tight verify-progress">
      <p role="status">{t(`stages.${stage}`)}</p>
      <progress aria-label={t(`stages.${stage}`)} max={Math.max(of, 1)} value={of > 1 ? done : undefined} />
      <p className="small muted">{t('stay')}</p>
    </div>
  );
}

/** Says whom the trustee waits for, and when to come back. */
function Waiting({ sealing, status }: Pick<WorkProps, 'sealing' | 'status'>) {
  const t = useTranslations('trustee.decrypt');
  const mixes = useQuery(turnsQuery(status.definition.id)).data?.mixes ?? [];
  const count = Math.max(0, ...mixes.map(({ mixers }) => sealing.threshold - mixers.length));
  if (count === 0) return <p role="status">{t('looking')}</p>;
  const hasMixed = mixes.some(({ mixers }) => mixers.includes(status.number ?? 0));
  return (
    <Notice tone={hasMixed ? 'success' : 'info'} title={t(hasMixed ? 'mixed' : 'notYet')}>
      <p role="status">{t('comeBack', { count })}</p>
    </Notice>
  );
}

function PendingWithdrawal({ onSkip }: { onSkip: () => void }) {
  const t = useTranslations('trustee.decrypt.withdrawal');
  return (
    <>
      <Notice tone="warning" title={t('title')} urgent>
        <p>{t('body')}</p>
        <p>{t('wait')}</p>
      </Notice>
      <div>
        <Button onClick={onSkip}>{t('skip')}</Button>
      </div>
    </>
  );
}

function TooFew({ ballots, least }: { ballots: number; least: number }) {
  const t = useTranslations('trustee.decrypt');
  return (
    <Notice tone="warning" urgent>
      <p>{t('tooFew', { ballots, least })}</p>
    </Notice>
  );
}

function Verified({ review: { ballots, weight, tests }, scale }: { review: Review; scale: Scale }) {
  const t = useTranslations('trustee.decrypt');
  const { count, votes } = useVotes(scale).plural(weight ?? 0);
  return (
    <div className="stack-tight small muted">
      <p>
        {t('verified')} {t('counts', { ballots, weight: count, votes, tests })}
      </p>
      {areFewBallots(ballots) && <p>{t('few')}</p>}
    </div>
  );
}
