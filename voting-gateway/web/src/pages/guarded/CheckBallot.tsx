/** Looks for a ballot in the partner's own history. */
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import '../../styles/receipt.css';
import { BallotCode } from '../../ui/BallotCode';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';
import { TimeText } from '../../ui/TimeText';
import { CodeForm } from '../check/CodeForm';
import { FateNotice } from '../check/FateNotice';
import { type GuardedElection, getBallot } from './service';

export function CheckBallot({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations();
  const { data, error, mutate } = useMutation({ mutationFn: (ballot: string) => getBallot(guarded.id, ballot) });
  return (
    <section className="card stack" aria-labelledby="check-ballot">
      <h2 id="check-ballot" className="h3">
        {t('check.title')}
      </h2>
      {data && <Recorded ballot={data} guarded={guarded} />}
      {error && <NotRecorded error={error} guarded={guarded} />}
      <CodeForm given="" onAsk={mutate} onFile={(receipt) => mutate(receipt.ballot_hash)} />
    </section>
  );
}

function Recorded({ ballot, guarded }: { ballot: Schemas['GuardedBallot']; guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.ballot');
  return (
    <>
      <Notice tone={ballot.counts ? 'success' : undefined} title={t('found', { partner: guarded.partner_name })} urgent>
        <BallotCode code={ballot.code} />
        <p>{t.rich('recorded', { title: ballot.title, time: () => <TimeText iso={ballot.recorded_at} /> })}</p>
      </Notice>
      <FateNotice fate={ballot.fate} />
    </>
  );
}

function NotRecorded({ error, guarded }: { error: Error; guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.ballot');
  const { standing, home_name: home, partner_name: partner } = guarded;
  if (!['unknown_ballot', 'invalid_ballot_hash'].includes(problemFrom(error).code)) return <ProblemNotice error={error} urgent />;
  return (
    <Notice tone="warning" title={t('missing', { partner })} urgent>
      <p>{t.rich('until', { partner, time: () => <TimeText iso={guarded.followed_until} /> })}</p>
      <p>{standing.is_stopped ? t('stopped', { partner }) : t('advice', { home, partner })}</p>
    </Notice>
  );
}
