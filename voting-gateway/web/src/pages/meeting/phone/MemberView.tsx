/** A meeting as one member sees it, on their own phone or on a shared tablet. */
import { type ReactNode, Suspense, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../../styles/vote.css';
import { problemFrom } from 'voting-sdk/api/problem';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { isSettled } from 'voting-sdk/vote/castings';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Remarks } from '../../elections/Extras';
import type { Meeting } from '../api';
import { adjournmentOf } from '../business';
import { correctionsOf, debatedVotes } from '../corrections';
import { AgendaAndRules, MeetingNotice, WhenAndWhere } from '../notice/MeetingNotice';
import { useWakeLock } from '../screen/useWakeLock';
import { useRestores } from '../useRestores';
import { Attendance } from './Attendance';
import { DecisionBody, DecisionCard, FloorCard, useDecisionTitle } from './Cards';
import { EarlyVotes } from './EarlyVotes';
import { LostBallots, LostSteps } from './LossNotices';
import { useAllReceipts, useLosses, useLostStep } from './losses';
import { meetingNews, momentOf, stageOf, standingNews } from './news';
import { Outcomes } from './Outcomes';
import { type Happening, isAwaited, isCalled, isSitting, orderOf, wasPut } from './order';
import { ProxyPanel } from './ProxyPanel';
import { Fold } from './parts';
import { losesEarlyBallots, SetAside } from './SetAside';
import { type Seat, useResumption, useStanding } from './seat';
import { useNews } from './useNews';
import { VoteBody, VoteCard, type VoteContext } from './VoteCard';

interface MemberViewProps {
  seat: Seat;
  meeting: Meeting;
  /** The access code to show at the door. */
  code?: string;
  /** Shown instead to somebody who is not on the roll. */
  stranger?: ReactNode;
  onStanding?: (standing: Standing) => void;
}

export function MemberView({ stranger, onStanding, ...props }: MemberViewProps) {
  const query = useStanding(props.seat, momentOf(props.meeting));
  useEffect(() => {
    if (query.data) onStanding?.(query.data);
  }, [query.data, onStanding]);
  // A failed request must not take the page away, with the ballots that are under way.
  const last = useRef(query.data);
  last.current = query.data ?? last.current;
  if (last.current) return <Seated {...props} standing={last.current} isStale={query.isPlaceholderData || !query.data} />;
  if (stranger && query.error && [403, 404].includes(problemFrom(query.error).status)) return stranger;
  return <Loaded query={query}>{() => null}</Loaded>;
}

function Seated({
  seat,
  meeting,
  code,
  standing,
  isStale,
}: Omit<MemberViewProps, 'stranger' | 'onStanding'> & { standing: Standing; isStale: boolean }) {
  const t = useTranslations('phone');
  const { floor, featured, early, earlier } = orderOf(meeting);
  const isVoting = featured?.vote !== undefined && isCalled(featured.vote);
  const isToCome = isAwaited(meeting);
  const isInSession = isSitting(meeting);
  const restores = useRestores(meeting.id);
  const held = useAllReceipts(
    seat,
    meeting.votes.map(({ id }) => id),
  );
  const losses = useLosses(seat, held, standing, restores);
  const lostStep = useLostStep(seat, standing);
  // The featured vote tells of its own losses. The others lead the page until the member has voted again.
  const lastCast = Math.max(...held.map(({ receipt }) => Date.parse(receipt.recorded_at)));
  const apart = losses.filter(
    ({ vote, ballot: { restore } }) => vote !== featured?.key && !(restore && lastCast > Date.parse(restore.restored_at)),
  );
  const context = { seat, meeting, standing, isStale, losses };
  const [wanted, setOpened] = useOpened(`${standing.present} ${isVoting}`);
  // While a vote is being held, its ballot is the only one.
  const offered = isVoting ? [] : early.filter(({ id }) => mandatesIn(standing, id).length > 0);
  const opened = offered.find(({ id }) => id === wanted)?.id;
  const toInstruct = offered.find(({ id }) => standing.votes.some((vote) => vote.id === id && vote.can_instruct));
  // Whoever is in the hall hears of it while the item is being dealt with. The others may look only later.
  const setAside = (meeting.agenda ?? [])
    .filter(
      (item) =>
        losesEarlyBallots(item) && (item === featured?.item || (!isVoting && (item.status !== 'done' || !standing.present))),
    )
    .map((item) => <SetAside key={item.id} seat={seat} meeting={meeting} standing={standing} item={item} />);
  const notice = { meeting, isShared: seat.isShared, isDescribed: !isInSession };
  useNews(meeting, meetingNews);
  useNews(standing, standingNews);
  useResumption(
    seat,
    meeting.votes.filter(wasPut).map(({ id }) => id),
    standing,
  );
  return (
    <div className="stack-wide">
      {isInSession && standing.present && <KeepAwake />}
      {/* A ballot that is under way shows in its vote for as long as that is in view. */}
      <Outcomes
        seat={seat}
        votes={meeting.votes}
        only={(one) => isSettled(one) || ![featured?.key, opened].includes(one.slot.vote)}
      />
      <LostBallots losses={apart} standing={standing} votes={meeting.votes} isShared={seat.isShared} isMeeting isApart />
      {lostStep && restores.length > 0 && (isInSession || isToCome) && <LostSteps step={lostStep} />}
      <div className="stack-tight">
        {standing.name && (
          <p className="muted">{t(standing.representative ? 'asRepresentative' : 'as', { name: standing.name })}</p>
        )}
        {isInSession ? <Attendance seat={seat} standing={standing} code={code} /> : <Recess meeting={meeting} />}
      </div>
      {isToCome && <WhenAndWhere {...notice} />}
      {!isVoting && setAside}
      {floor && <FloorCard floor={floor} />}
      <Suspense>{floor && <Remarks of={correctionsOf(meeting, debatedVotes(meeting))} />}</Suspense>
      {isInSession && standing.present && !isVoting && !floor && (
        <Notice title={t('waiting')}>
          <p>{t('waitingBody')}</p>
        </Notice>
      )}
      {featured?.vote && (
        <VoteCard key={featured.key} vote={featured.vote} {...context}>
          {isVoting && setAside}
        </VoteCard>
      )}
      {featured?.decision && <DecisionCard key={featured.key} decision={featured.decision} item={featured.item} />}
      <EarlyVotes votes={offered} opened={opened} onOpen={setOpened} {...context} />
      {meeting.proxies && (isInSession || isToCome) && (
        <ProxyPanel
          seat={seat}
          standing={standing}
          meeting={meeting}
          onInstruct={toInstruct && !standing.present ? () => setOpened(toInstruct.id) : undefined}
        />
      )}
      {isToCome && <AgendaAndRules {...notice} />}
      {isInSession && (
        <Fold title={t('notice')}>
          <Suspense>
            <Remarks of={meeting} />
          </Suspense>
          <MeetingNotice {...notice} />
        </Fold>
      )}
      {earlier.length > 0 && !seat.isShared && <Earlier happenings={earlier} {...context} />}
    </div>
  );
}

/** The early ballot that the member has opened. It closes whenever `scene` changes, and does not come back by itself. */
function useOpened(scene: string): [string | undefined, (vote: string | undefined) => void] {
  const [state, setState] = useState<{ scene: string; vote?: string }>({ scene });
  if (state.scene !== scene) setState({ scene });
  return [state.vote, (vote) => setState({ scene, vote })];
}

function KeepAwake() {
  useWakeLock();
  return null;
}

function Earlier({ happenings, ...context }: VoteContext & { happenings: readonly Happening[] }) {
  const t = useTranslations('phone');
  const titleOf = useDecisionTitle();
  return (
    <section className="stack-tight" aria-labelledby="earlier">
      <h2 id="earlier" className="h3">
        {t('earlier')}
      </h2>
      <div>
        {happenings.map(({ key, item, vote, decision }) =>
          vote ? (
            <Fold key={key} title={vote.title}>
              {vote.phase !== 'published' && !vote.held && <p>{t(`stages.${stageOf(vote)}`)}</p>}
              <VoteBody vote={vote} {...context} />
            </Fold>
          ) : (
            <Fold key={key} title={titleOf({ decision, item })}>
              <DecisionBody decision={decision} item={item} />
            </Fold>
          ),
        )}
      </div>
    </section>
  );
}

/** Says why nobody can check in. */
function Recess({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('phone.recess');
  const { phase } = meeting;
  if (phase === 'closed' || phase === 'published') return <Notice title={t('over')} />;
  if (phase === 'cancelled') return <Notice title={t('cancelled')} />;
  if (!adjournmentOf(meeting)) {
    return (
      <Notice title={t('notYet')}>
        <p>{t('notYetBody')}</p>
      </Notice>
    );
  }
  return (
    <Notice title={t('adjourned')}>
      <p>{t('adjournedBody')}</p>
    </Notice>
  );
}
