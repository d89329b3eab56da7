/**
 * A device that members take turns to vote on. Each one's code, session and key exist only in memory, and are dropped when they
 * finish, or walk away. A ballot that is not recorded by then goes on, and the page between turns tells of it.
 */
import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { createApi } from 'voting-sdk/api/http';
import { mandatesIn, type Standing } from 'voting-sdk/meeting/standing';
import { isUnderWay } from 'voting-sdk/vote/cast';
import { enterWith } from 'voting-sdk/vote/enter';
import { LinkSession } from 'voting-sdk/vote/linkSession';
import { textWallet } from 'voting-sdk/vote/textWallet';
import { publicApi, send } from '../../../api/http';
import { ErrorBoundary } from '../../../app/ErrorBoundary';
import { HOME } from '../../../basePath';
import { isDue } from '../../../services/elections';
import { useAccount } from '../../../session';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { isolate } from '../../../ui/format';
import { Notice } from '../../../ui/Notice';
import { useCastings, useKeptGoing } from '../../vote/useCastings';
import type { Meeting } from '../api';
import { CodeForm } from './CodeForm';
import { MeetingPage } from './MeetingPage';
import { MemberView } from './MemberView';
import { Outcomes } from './Outcomes';
import { isCalled } from './order';
import { createSeat, keyOf, type Seat } from './seat';

/** How long the tablet remembers somebody who does not touch it: before they have voted, and after. */
const IDLE_MS = 90_000;
const IDLE_AFTER_VOTING_MS = 20_000;
const SIGNS_OF_LIFE = ['pointerdown', 'keydown', 'focusin', 'wheel'] as const;

async function seatOf(queries: QueryClient, id: string, secret: string): Promise<Pick<Visit, 'seat' | 'name'>> {
  const wallet = textWallet();
  const link = new LinkSession(publicApi, id, send);
  const account = await enterWith(wallet, id, secret, (code) => link.begin(code));
  const seat = createSeat(queries, id, { accountId: account.id, signedIn: createApi(HOME, link.send), wallet, isShared: true });
  return { seat, name: account.name };
}

export default function Tablet() {
  return <MeetingPage>{(meeting) => <Turns meeting={meeting} />}</MeetingPage>;
}

/** A vote in which a member has yet to cast a ballot. `hasVoted` if they have cast another in it. */
interface Unfinished {
  title: string;
  hasVoted: boolean;
}

/** Finds the vote that is waiting for the member, or in which they have chosen an answer and not cast it. */
function unfinishedOf({ castings, drafts }: Seat, { votes }: Meeting, standing: Standing | undefined): Unfinished | undefined {
  for (const vote of votes) {
    const own = castings.current().filter(({ slot }) => slot.vote === vote.id);
    if (vote.phase !== 'open' || own.some(({ state }) => isUnderWay(state))) continue;
    const recorded = own.filter(({ state }) => state.at === 'recorded').map(({ slot }) => slot.proxy);
    const mandates = standing ? mandatesIn(standing, vote.id) : [];
    const isWaiting = isCalled(vote) && mandates.some((mandate) => isDue(mandate) && !recorded.includes(mandate.proxy));
    if (isWaiting || drafts.get(vote.id)) {
      return { title: isolate(vote.title), hasVoted: recorded.length > 0 || mandates.some(({ voted }) => voted) };
    }
  }
  return undefined;
}

interface Visit {
  key: number;
  seat: Seat;
  name: string;
  isOver: boolean;
}

function Turns({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('phone.tablet');
  const queries = useQueryClient();
  const account = useAccount();
  const [visits, setVisits] = useState<readonly Visit[]>([]);
  const [missed, setMissed] = useState<Unfinished>();
  const current = visits.find(({ isOver }) => !isOver);

  const begin = async (secret: string): Promise<void> => {
    const member = await seatOf(queries, meeting.id, secret);
    setMissed(undefined);
    setVisits((before) => {
      // Whoever comes back to an unrecorded ballot must see it. A second seat would offer another ballot, and the two would race.
      const kept = before.find(({ seat }) => seat.member.booth.accountId === member.seat.member.booth.accountId);
      if (kept) return before.map((visit) => (visit === kept ? { ...visit, isOver: false } : visit));
      return [...before, { key: (before.at(-1)?.key ?? 0) + 1, ...member, isOver: false }];
    });
  };
  const end = useCallback((unfinished?: Unfinished) => {
    setMissed(unfinished);
    setVisits((before) => before.map((visit) => ({ ...visit, isOver: true })));
  }, []);
  const forget = useCallback((seat: Seat) => setVisits((before) => before.filter((visit) => visit.seat !== seat)), []);

  return (
    <>
      {visits.map(({ key, ...visit }) => (
        <Kept key={key} {...visit} meeting={meeting} isShown={!current} onDone={forget} />
      ))}
      {current ? (
        <Turn seat={current.seat} meeting={meeting} hasEarlierBallots={visits.length > 1} onEnd={end} />
      ) : (
        <>
          {missed && (
            <Notice tone="warning" title={t(missed.hasVoted ? 'uncast' : 'notVoted', { title: missed.title })} urgent>
              <p>{t('timedOut')}</p>
            </Notice>
          )}
          {account && (
            <Notice tone="warning" title={t('signedIn')}>
              <p>{t('signedInBody')}</p>
            </Notice>
          )}
          <p>{t('lead')}</p>
          <CodeForm onSecret={begin} />
        </>
      )}
    </>
  );
}

interface KeptProps extends Omit<Visit, 'key'> {
  meeting: Meeting;
  /** False during a turn, because the page is then that member's alone. */
  isShown: boolean;
  onDone: (seat: Seat) => void;
}

/** Keeps a member's ballots going, and after their turn until each is recorded or its failure is dismissed. */
function Kept({ seat, name, isOver, meeting, isShown, onDone }: KeptProps) {
  const isDone = useKeptGoing(seat.castings).every(({ state }) => state.at === 'recorded') && isOver;
  useEffect(() => {
    if (isDone) onDone(seat);
  }, [isDone, seat, onDone]);
  return isShown && <Outcomes seat={seat} votes={meeting.votes} addressee={name} />;
}

interface TurnProps {
  seat: Seat;
  meeting: Meeting;
  /** Whether the tablet still has unrecorded ballots from earlier turns. */
  hasEarlierBallots: boolean;
  onEnd: (unfinished?: Unfinished) => void;
}

function Turn({ seat, meeting, hasEarlierBallots, onEnd }: TurnProps) {
  const t = useTranslations('phone.tablet');
  const queries = useQueryClient();
  const [standing, setStanding] = useState<Standing>();
  const [asked, setAsked] = useState<Unfinished>();
  const states = useCastings(seat.castings).map(({ state }) => state);
  const findUnfinished = (): Unfinished | undefined => unfinishedOf(seat, meeting, standing);
  const hasVoted = states.length > 0 && states.every(({ at }) => at === 'recorded') && !findUnfinished();
  const patience = hasVoted ? IDLE_AFTER_VOTING_MS : IDLE_MS;

  useEffect(
    () => () => {
      queries.removeQueries({ queryKey: keyOf(seat) });
      announce(t('forgotten'));
    },
    [seat, queries, t],
  );

  // The meeting changes often, which must not restart the timer.
  const latest = useRef(findUnfinished);
  latest.current = findUnfinished;
  useEffect(() => {
    const timeOut = (): void => onEnd(latest.current());
    let timer = setTimeout(timeOut, patience);
    const postpone = (): void => {
      clearTimeout(timer);
      timer = setTimeout(timeOut, patience);
    };
    for (const type of SIGNS_OF_LIFE) addEventListener(type, postpone);
    return () => {
      clearTimeout(timer);
      for (const type of SIGNS_OF_LIFE) removeEventListener(type, postpone);
    };
  }, [patience, onEnd]);

  const finish = (): void => {
    const unfinished = findUnfinished();
    if (unfinished) setAsked(unfinished);
    else onEnd();
  };
  return (
    <>
      <div className="spread">
        <p className="small muted">{t('forgets', { seconds: patience / 1_000 })}</p>
        {/* The member should see what becomes of their ballot. */}
        <Button variant={hasVoted ? 'primary' : 'secondary'} busy={states.some(isUnderWay)} onClick={finish}>
          {t('finish')}
        </Button>
      </div>
      {/* A fault here must not take the ballots with it, which exist nowhere else. */}
      <ErrorBoundary mustStay={hasEarlierBallots || states.some(({ at }) => at !== 'recorded')}>
        <MemberView seat={seat} meeting={meeting} onStanding={setStanding} />
      </ErrorBoundary>
      <Dialog
        open={asked !== undefined}
        title={t(asked?.hasVoted ? 'uncast' : 'notVoted', { title: asked?.title ?? '' })}
        onDismiss={() => setAsked(undefined)}
        actions={
          <>
            <Button variant="primary" onClick={() => setAsked(undefined)}>
              {t('back')}
            </Button>
            <Button onClick={() => onEnd()}>{t('finishAnyway')}</Button>
          </>
        }
      >
        <p>{t('notVotedBody')}</p>
      </Dialog>
    </>
  );
}
