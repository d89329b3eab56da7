/** One vote of a meeting as a member sees it, from its opening to its result. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useEffect, useId, useRef } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Skeleton } from '../../../ui/Skeleton';
import { CancelReason } from '../../cancelled';
import { Remarks, Ruled } from '../../elections/Extras';
import { useTranslated } from '../../elections/useTranslated';
import { corrected } from '../../vote/corrected';
import type { Meeting, MeetingVote } from '../api';
import { itemOfVote } from '../business';
import { correctionsOf } from '../corrections';
import { HeldResult } from '../HeldResult';
import { MarkedText } from '../MarkedText';
import { OwnQuorum } from '../OwnQuorum';
import { SecrecyNotice } from '../SecrecyNotice';
import { needsSubtitles } from '../titles';
import { useUpToDate } from '../useUpToDate';
import { Ballots } from './Ballots';
import { LostBallots } from './LossNotices';
import type { Loss } from './losses';
import { stageOf } from './news';
import { isCalled } from './order';
import { CardHead } from './parts';
import { loadVoteResult } from './preloading';
import { Receipts } from './Receipts';
import { keyOf, RETRY_MS, type Seat } from './seat';
import { Uncast } from './Uncast';

const VoteResult = lazy(loadVoteResult);

/** Every phone in the hall asks, so it asks less often than the projector. */
const TIE_POLL_MS = 10_000;

export interface VoteContext {
  seat: Seat;
  meeting: Meeting;
  standing: Standing;
  /** Whether the standing is older than the last change of the votes. */
  isStale: boolean;
  /** The member's lost ballots, in all votes. */
  losses: readonly Loss[];
}

type VoteProps = VoteContext & { vote: MeetingVote };

/** `children` stand between the title and the ballot. */
export function VoteCard({ children, ...props }: VoteProps & { children?: ReactNode }) {
  const t = useTranslations('phone.stages');
  const id = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const isNow = isCalled(props.vote);
  const { castings } = props.seat;
  useEffect(() => {
    // Word of an earlier ballot leads the page, and must not be scrolled away.
    if (!isNow || castings.current().some(({ state }) => state.at !== 'recorded')) return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.parentElement?.scrollIntoView();
  }, [isNow, castings]);
  return (
    <section className="stack" aria-labelledby={id}>
      <CardHead id={id} ref={heading} stage={t(stageOf(props.vote))} isOpen={isNow} title={props.vote.title} />
      {children}
      <VoteBody {...props} />
    </section>
  );
}

/** Returns the texts that a vote's card and its ballot show. */
function textsOf(vote: MeetingVote, ballot: Election): (string | undefined)[] {
  const texts: (string | undefined)[] = [vote.title, ballot.description];
  for (const { title, text, options } of ballot.contests) {
    if (needsSubtitles(ballot) || vote.title.includes(title)) texts.push(title);
    texts.push(text, ...options.map(({ description }) => description));
  }
  return texts;
}

export function VoteBody({ seat, meeting, standing, isStale, vote, losses }: VoteProps) {
  const t = useTranslations('phone.vote');
  const isOpen = vote.phase === 'open';
  const mayTie = (known: Election | undefined): boolean =>
    vote.phase === 'closed' && (known?.contests.some((contest) => rulesOf(contest).ties?.includes('person')) ?? false);
  const query = useQuery({
    queryKey: [...keyOf(seat), 'vote', vote.id],
    queryFn: () => seat.inbox?.takeElection(vote.id) ?? seat.member.election(vote.id),
    enabled: ({ state }) => isOpen || mayTie(state.data),
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data ? mayTie(state.data) && TIE_POLL_MS : RETRY_MS),
  });
  const isCancelled = vote.phase === 'cancelled';
  const election = useUpToDate(isCancelled ? undefined : query.data, meeting, vote);
  const mandates = isOpen ? mandatesIn(standing, vote.id) : [];
  const ballot = useTranslated(election && corrected(election));
  const shown = ballot && mandates.length > 0 ? textsOf(vote, ballot) : undefined;
  const isListed = standing.votes.some(({ id, ballots }) => id === vote.id && ballots.length > 0);
  const item = itemOfVote(meeting, vote.id);
  const amendment = item?.amendments.find(({ votes }) => votes.includes(vote.id));
  const whyNot = (): string => {
    if (isListed) return t(standing.representative ? 'otherGroupHeld' : 'otherGroup');
    if (standing.representative) return t('nobodyToRepresent');
    return standing.holder ? t('absentOrHeld', { name: standing.holder }) : t('absent');
  };
  return (
    <Suspense fallback={<Skeleton blocks={1} />}>
      <LostBallots
        losses={losses.filter((loss) => loss.vote === vote.id)}
        standing={standing}
        votes={[vote]}
        isShared={seat.isShared}
        isMeeting
      />
      <Suspense>
        <Remarks of={correctionsOf(meeting, [vote.id])} shown={shown} hasMotion={ballot?.contests.some(({ motion }) => motion)} />
      </Suspense>
      {amendment && (
        <div className="stack-tight">
          <MarkedText changes={amendment.changes} />
          {isOpen && <p>{t('onAmendment')}</p>}
        </div>
      )}
      {isOpen && (
        <Loaded query={query} blocks={1}>
          {() =>
            mandates.length === 0 &&
            !isStale && (
              <Notice title={t('barred')}>
                <p>{whyNot()}</p>
              </Notice>
            )
          }
        </Loaded>
      )}
      <CancelReason of={vote.cancel_reason}>{(reason) => t('reason', { reason })}</CancelReason>
      {!isOpen && !isCancelled && <Uncast seat={seat} vote={vote.id} />}
      {mayTie(query.data) && query.data?.awaits && <Ruled part="awaited" decision={query.data.awaits} />}
      {vote.phase === 'published' && <VoteResult vote={vote.id} meeting={meeting} />}
      {vote.held && <HeldResult vote={vote} meeting={meeting} />}
      {isOpen && <OwnQuorum vote={vote} />}
      {/* The ballot warns of weights, as in any election. */}
      {mandates.length > 0 && <SecrecyNotice warning={vote.warning && { ...vote.warning, weights: false }} />}
      <Ballots
        seat={seat}
        standing={standing}
        vote={vote.id}
        election={election}
        mandates={mandates}
        losses={losses}
        isByName
        withOwn
      />
      <Receipts seat={seat} vote={vote.id} losses={losses} />
    </Suspense>
  );
}
