/** One vote of a meeting as a member sees it, from its opening to its result. */
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense, useEffect, useId, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Skeleton } from '../../../ui/Skeleton';
import type { MeetingVote } from '../api';
import { HeldResult } from '../HeldResult';
import { SecrecyNotice } from '../SecrecyNotice';
import { Ballots } from './Ballots';
import { LostBallots } from './LossNotices';
import type { Loss } from './losses';
import { isCalled, stageOf } from './news';
import { loadVoteResult } from './preloading';
import { Receipts } from './Receipts';
import { keyOf, RETRY_MS, type Seat } from './seat';

const VoteResult = lazy(loadVoteResult);

interface VoteProps {
  seat: Seat;
  standing: Standing;
  /** Whether the standing is older than the last change of the votes. */
  isStale: boolean;
  vote: MeetingVote;
  /** The member's lost ballots, in all votes. */
  losses: readonly Loss[];
}

export function VoteCard(props: VoteProps) {
  const t = useTranslations('phone.stages');
  const id = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const isNow = isCalled(props.vote);
  useEffect(() => {
    if (!isNow) return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.parentElement?.scrollIntoView();
  }, [isNow]);
  return (
    <section className="stack" aria-labelledby={id}>
      <header className="stack-tight">
        <p>
          <span className={props.vote.phase === 'open' ? 'chip chip-open' : 'chip'}>{t(stageOf(props.vote))}</span>
        </p>
        <h2 id={id} ref={heading} tabIndex={-1} className="outcome">
          {props.vote.title}
        </h2>
      </header>
      <VoteBody {...props} />
    </section>
  );
}

export function VoteBody({ seat, standing, isStale, vote, losses }: VoteProps) {
  const t = useTranslations('phone.vote');
  const isOpen = vote.phase === 'open';
  const query = useQuery({
    queryKey: [...keyOf(seat), 'vote', vote.id],
    queryFn: () => seat.member.election(vote.id),
    enabled: isOpen,
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data ? false : RETRY_MS),
  });
  const election = isOpen ? query.data : undefined;
  const mandates = isOpen ? mandatesIn(standing, vote.id) : [];
  const isListed = standing.votes.some(({ id, ballots }) => id === vote.id && ballots.length > 0);
  return (
    <Suspense fallback={<Skeleton blocks={1} />}>
      <LostBallots
        losses={losses.filter((loss) => loss.vote === vote.id)}
        standing={standing}
        votes={[vote]}
        isShared={seat.isShared}
        isMeeting
      />
      {isOpen && (
        <Loaded query={query} blocks={1}>
          {() =>
            mandates.length === 0 &&
            !isStale && (
              <Notice title={t('barred')}>
                <p>{isListed ? t('otherGroup') : standing.holder ? t('absentOrHeld', { name: standing.holder }) : t('absent')}</p>
              </Notice>
            )
          }
        </Loaded>
      )}
      {vote.cancel_reason && <p>{t('reason', { reason: vote.cancel_reason })}</p>}
      {vote.phase === 'published' && <VoteResult vote={vote.id} />}
      {vote.held && <HeldResult vote={vote} />}
      {/* The ballot warns of weights, as in any election. */}
      {mandates.length > 0 && <SecrecyNotice warning={vote.warning && { ...vote.warning, weights: false }} />}
      <Ballots seat={seat} standing={standing} vote={vote.id} election={election} mandates={mandates} losses={losses} isByName />
      <Receipts seat={seat} vote={vote.id} losses={losses} />
    </Suspense>
  );
}
