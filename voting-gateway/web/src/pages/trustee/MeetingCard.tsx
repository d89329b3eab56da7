/** A trustee's work in a meeting: one page decrypts each secret vote as it closes. */
import { useQueries, useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Loaded } from '../../ui/Loaded';
import { useMeeting } from '../meeting/useMeeting';
import { Agreed } from './Agreed';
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
  const due = closed.filter((_, at) => turns[at]?.data?.due.some(({ trustee }) => trustee === status.number));
  // Nor must one that waits for the answer to a withdrawal request, although it stays due.
  const held = closed.filter((_, at) => turns[at]?.data?.withdrawal_pending);
  const current = due.find((vote) => !held.includes(vote)) ?? due[0] ?? closed.at(-1);
  const isOver = meeting?.phase === 'published' || meeting?.phase === 'cancelled';
  const work = (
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
      {current && <Vote key={current.id} id={current.id} meeting={status.definition.id} keeper={keeper} publicKey={publicKey} />}
    </>
  );
  return isOver && !current ? work : <Agreed subject={status}>{work}</Agreed>;
}

function Vote({ id, meeting, keeper, publicKey }: { id: string; meeting: string } & Omit<MeetingCardProps, 'status'>) {
  const ceremony = useQuery(ceremonyQuery(id, keeper, publicKey));
  const election = useQuery(followedElection(id)).data;
  return (
    <Loaded query={ceremony}>
      {({ status }) => {
        const card = <DecryptCard election={election} status={status} keeper={keeper} />;
        // The list of votes is the gateway's word. The vote's own terms are verified before anything is decrypted.
        return status.statutes.vote?.meeting === meeting ? card : <Agreed subject={status}>{card}</Agreed>;
      }}
    </Loaded>
  );
}
