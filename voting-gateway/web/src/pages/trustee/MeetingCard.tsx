/** A trustee's work in a meeting: one page decrypts each secret vote as it closes. */
import { useQueries, useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Loaded } from '../../ui/Loaded';
import { useMeeting } from '../meeting/useMeeting';
import type { KeeperClient } from './client';
import { DecryptCard } from './DecryptCard';
import { ceremonyQuery, followedElection } from './queries';
import type { CeremonyStatus } from './tasks';
import { turnsQuery } from './turns';

const TURN_POLL_MS = 2_000;

interface MeetingCardProps {
  /** The meeting's ceremony. */
  status: CeremonyStatus;
  keeper: KeeperClient;
  publicKey: string;
}

export function MeetingCard({ status, keeper, publicKey }: MeetingCardProps) {
  const t = useTranslations('trustee.meeting');
  const { meeting } = useMeeting(status.definition.id);
  const secret = meeting?.votes.filter((vote) => vote.secret) ?? [];
  const closed = secret.filter(({ phase }) => phase === 'closed');
  const turns = useQueries({
    queries: closed.map(({ id }) => ({ ...turnsQuery(id), refetchInterval: TURN_POLL_MS, refetchIntervalInBackground: true })),
  });
  // A vote that waits for other trustees or for the tellers must not hold up the next one.
  const due = closed.find((_, at) => turns[at]?.data?.due.some(({ trustee }) => trustee === status.number));
  const current = due ?? closed.at(-1);
  const isOver = meeting?.phase === 'published' || meeting?.phase === 'cancelled';
  return (
    <>
      <section className="card stack" aria-labelledby="votes">
        <h2 id="votes" className="h3">
          {t('title')}
        </h2>
        <p>{t(isOver ? 'over' : 'stay')}</p>
        <p role="status">
          {current
            ? t('current', { title: current.title })
            : t('done', { count: secret.filter(({ phase }) => phase === 'tallied' || phase === 'published').length })}
        </p>
      </section>
      {current && <Vote key={current.id} id={current.id} keeper={keeper} publicKey={publicKey} />}
    </>
  );
}

function Vote({ id, keeper, publicKey }: { id: string } & Omit<MeetingCardProps, 'status'>) {
  const ceremony = useQuery(ceremonyQuery(id, keeper, publicKey));
  const election = useQuery(followedElection(id)).data;
  return <Loaded query={ceremony}>{({ status }) => <DecryptCard election={election} status={status} keeper={keeper} />}</Loaded>;
}
