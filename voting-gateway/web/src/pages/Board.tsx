import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useParams } from 'wouter';
import '../styles/board.css';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Election, ListedBallot } from 'voting-sdk/api/types';
import { useLive } from '../app/live';
import { BASE } from '../basePath';
import { electionQuery } from '../services/elections';
import { reduceBoard } from '../services/live';
import { getBallots } from '../services/results';
import { visibilityQuery } from '../services/visibility';
import { Button } from '../ui/Button';
import { Details } from '../ui/Details';
import { Field } from '../ui/Field';
import { formatNumber } from '../ui/format';
import { LoadedPage } from '../ui/Loaded';
import { Page } from '../ui/Page';
import { ProblemNotice } from '../ui/problems';
import { Skeleton } from '../ui/Skeleton';
import { TimeText } from '../ui/TimeText';
import { useRegion } from '../ui/hooks';
import { BundleButton } from './BundleButton';
import { meetingQuery } from './meeting/api';
import { BoardNote } from './sealed';
import { VerifyEverything } from './verify';

export default function Board() {
  const { id = '' } = useParams();
  const t = useTranslations('board');
  const election = useQuery(electionQuery(id));
  return (
    <LoadedPage key={id} query={election} title={t('title')}>
      {(shown) => {
        const { title, phase, ballots } = shown;
        // A meeting has no ballots of its own.
        if ('meeting' in shown && shown.meeting === id) {
          return (
            <Page title={t('meeting')} lead={t('meetingLead')} back={{ to: `/app/meetings/${id}`, label: title }} narrow>
              <VerifyEverything election={shown} />
              <Bundle election={shown} />
            </Page>
          );
        }
        return (
          <Page title={t('title')} lead={t('lead')} back={{ to: `/app/elections/${id}`, label: title }} narrow>
            {shown.paper && <p>{t('paper')}</p>}
            <List id={id} total={isCancelled(phase) ? null : ballots} />
            <Details>
              <BoardNote election={shown} />
              <VerifyEverything election={shown} />
              <Bundle election={shown} />
            </Details>
          </Page>
        );
      }}
    </LoadedPage>
  );
}

/** Appends the live ballots to the fetched ones, without duplicates. */
function merged(pages: ListedBallot[], live: ListedBallot[]): ListedBallot[] {
  const known = new Set(pages.map((ballot) => ballot.ballot_hash));
  return [...pages, ...live.filter((ballot) => !known.has(ballot.ballot_hash))];
}

const plain = (text: string): string => text.toUpperCase().replace(/[^0-9A-Z]/g, '');

/** The bundle download. It requires access to the result in an open election, and in a secret one after its decryption. */
function Bundle({ election: { id, sealing, phase, results, hasVoted, meeting } }: { election: Election }) {
  const t = useTranslations('board');
  const isMembersOnly = useQuery(visibilityQuery(id)).data?.members_only;
  const votes = useQuery({ ...meetingQuery(meeting ?? ''), enabled: meeting !== undefined }).data?.votes;
  if (votes?.some(({ held }) => held)) {
    return (
      <div className="stack-tight">
        <p>{t('held')}</p>
        <BundleButton id={id} whenHidden={t('heldRefused')} />
      </div>
    );
  }
  if (sealing && (phase === 'closed' || phase === 'tallied' || votes?.some((vote) => vote.secret && vote.phase === 'closed'))) {
    return (
      <div className="stack-tight">
        <BundleButton id={id} whenHidden={t('unpublished')} />
      </div>
    );
  }
  const isShown = sealing !== undefined || phase === 'published' || results === 'public';
  if (isShown && !isMembersOnly) {
    return (
      <p>
        <a href={`${BASE}/elections/${id}/bundle?short=true`} download>
          {t('export')}
        </a>
      </p>
    );
  }
  return (
    (isShown || hasVoted) && (
      <div className="stack-tight">
        <BundleButton id={id} />
      </div>
    )
  );
}

interface ListProps {
  id: string;
  /** Null for a cancelled election. */
  total: number | null;
}

function List({ id, total }: ListProps) {
  const t = useTranslations('board');
  const locale = useRegion();
  const [wanted, setWanted] = useState('');
  const query = useInfiniteQuery({
    queryKey: ['board', id],
    queryFn: ({ pageParam }) => getBallots(id, pageParam),
    initialPageParam: null as string | null,
    getNextPageParam: (page) => page.next,
  });
  const live = useLive(`election:${id}:board`, reduceBoard);
  const paged = query.data?.pages.flatMap((page) => page.ballots) ?? [];
  const ballots = query.hasNextPage ? paged : merged(paged, live.data?.ballots ?? []);
  const shown = ballots.filter((ballot) => plain(ballot.code).includes(plain(wanted)));
  const count = total === null ? null : Math.max(total, live.data?.total ?? 0, ballots.length);

  if (query.isPending) return <Skeleton />;
  if (query.error && !query.data) return <ProblemNotice error={query.error} onRetry={() => void query.refetch()} />;
  return (
    <div className="stack">
      <Field label={t('search')} mono autoComplete="off" spellCheck={false} value={wanted} onChange={(event) => setWanted(event.target.value)} />
      <p className="muted small" role="status">
        {wanted ? t('found', { count: shown.length }) : count === null ? t('cancelled') : t('total', { count: formatNumber(count, locale) })}
      </p>
      {ballots.length === 0 ? (
        // More may come, unless it was cancelled.
        count !== null && (
          <div className="empty">
            <p>{t('empty')}</p>
          </div>
        )
      ) : (
        <div className="table-wrap card board-card">
          <table className="table board">
            <caption className="visually-hidden">{t('caption')}</caption>
            <thead>
              <tr>
                <th scope="col">{t('code')}</th>
                <th scope="col">{t('time')}</th>
              </tr>
            </thead>
            <tbody>
              {shown.map((ballot) => (
                <tr key={ballot.ballot_hash}>
                  <th scope="row">
                    <Link href={`/app/check?ballot=${ballot.ballot_hash}`} className="mono">
                      {ballot.code}
                    </Link>
                    {ballot.replaced_by_paper && <p className="small muted">{t('replaced')}</p>}
                    {ballot.struck && <p className="small muted">{t('struck')}</p>}
                  </th>
                  <td>
                    <TimeText iso={ballot.at} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {query.hasNextPage && (
        <div>
          <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
            {t('more')}
          </Button>
        </div>
      )}
    </div>
  );
}
