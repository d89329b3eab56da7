/** The middle of the projector's page: the welcome, what the meeting is dealing with, or the farewell. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { type CurrentContest, currentContests } from 'voting-sdk/api/elections';
import { partnerOf } from 'voting-sdk/api/partner';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { electionQuery } from '../../../services/elections';
import { formatDateTime } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { CancelReason } from '../../cancelled';
import { POLL_MS, partnerQuery, refuses } from '../../partner/service';
import { correctedName } from '../../result/account';
import { useRuleName } from '../../result/useRuleName';
import { corrected } from '../../vote/corrected';
import type { Meeting, MeetingVote } from '../api';
import { type Amendment, adjournmentOf, itemOfVote } from '../business';
import { SetAside } from '../Declared';
import { HeldResult } from '../HeldResult';
import { OwnQuorum } from '../OwnQuorum';
import { isOutstanding, latestOutcome, listedItems } from '../scene';
import { needsSubtitles } from '../titles';
import { useUpToDate } from '../useUpToDate';
import { VoteResult } from '../VoteResult';
import { Change, Debate, Decided, StillDebated, Wording } from './Debate';

/** More bars would be too small to read. The sentence names every winner. */
const MOST_BARS = 8;
const RETRY_MS = 2_000;

export function Stage({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('proceedings.screen');
  if (isCancelled(meeting.phase)) return <h2>{t('calledOff')}</h2>;
  if (isOver(meeting.phase)) {
    return (
      <>
        <h2>{t('over')}</h2>
        <p>{t('thanks')}</p>
      </>
    );
  }
  const adjournment = adjournmentOf(meeting);
  if (adjournment) return <Adjourned until={adjournment.until} place={meeting.place} />;
  const { floor, agenda } = meeting;
  const outcome = latestOutcome(meeting);
  if (outcome === undefined) {
    return floor ? <Debate floor={floor} item={agenda?.find(({ id }) => id === floor.item)} /> : <Welcome meeting={meeting} />;
  }
  const { vote, decision, item } = outcome;
  return (
    <>
      {vote ? <Vote key={vote.id} meeting={meeting} vote={vote} /> : <Decided decision={decision} item={item} />}
      {floor && vote?.phase !== 'open' && <StillDebated floor={floor} isOwn={floor.item === item?.id} />}
    </>
  );
}

function Adjourned({ until, place }: { until: string; place: string | undefined }) {
  const t = useTranslations('proceedings.screen');
  const region = useRegion();
  return (
    <>
      <h2>{t('adjourned', { until: formatDateTime(until, region) })}</h2>
      {place && <p className="screen-news screen-wording">{place}</p>}
      <p>{t('checkInAgain')}</p>
    </>
  );
}

function Welcome({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('proceedings.screen');
  const region = useRegion();
  const { phase, starts_at: start } = meeting;
  const agenda = listedItems(meeting);
  const isUnderWay = agenda.some(({ status }) => status !== 'waiting');
  return (
    <>
      <h2>{t(isUnderWay ? 'underWay' : 'welcome')}</h2>
      <p>{phase === 'open' ? t('waiting') : start ? t('startsAt', { opens: formatDateTime(start, region) }) : t('notStarted')}</p>
      {agenda.some(isOutstanding) && (
        <>
          <h3>{t(isUnderWay ? 'remaining' : 'agenda')}</h3>
          <ol className="screen-agenda">
            {agenda.map(
              (item, place) =>
                isOutstanding(item) && (
                  <li key={item.id} value={place + 1}>
                    {item.title}
                  </li>
                ),
            )}
          </ol>
        </>
      )}
    </>
  );
}

interface VoteProps {
  meeting: Meeting;
  vote: MeetingVote;
}

function Vote({ meeting, vote }: VoteProps) {
  const t = useTranslations('proceedings');
  const { phase } = vote;
  const item = itemOfVote(meeting, vote.id);
  const isAmended = item?.final_wording !== undefined && item.votes.includes(vote.id);
  const state = phase === 'open' ? 'open' : phase === 'published' || vote.verdicts ? 'result' : 'closed';
  return (
    <>
      <p className="screen-state">
        <strong className={state === 'open' ? 'is-open' : undefined}>{t(`screen.${state}`)}</strong>{' '}
        {t(vote.secret ? 'secret' : 'byName')}
        {isAmended && ` · ${t('screen.amended')}`}
      </p>
      <h2>{vote.title}</h2>
      <Progress meeting={meeting} vote={vote} />
      <SetAside item={item} />
    </>
  );
}

function Progress({ meeting, vote }: VoteProps) {
  const t = useTranslations('proceedings');
  if (vote.held) return <HeldResult vote={vote} meeting={meeting} />;
  switch (vote.phase) {
    case 'open':
      return (
        <>
          <Questions meeting={meeting} vote={vote} />
          <OwnQuorum vote={vote} />
          <Turnout vote={vote} />
        </>
      );
    case 'published':
      return <VoteResult vote={vote.id} meeting={meeting} mostBars={MOST_BARS} />;
    case 'cancelled':
      return (
        <>
          <p className="screen-news">{t('cancelled')}</p>
          <CancelReason of={vote.cancel_reason}>{(reason) => t('reason', { reason })}</CancelReason>
        </>
      );
    default:
      return (
        <>
          <Counting meeting={meeting} vote={vote} />
          <Turnout vote={vote} />
        </>
      );
  }
}

/** Whether the count may wait for a person, which only the vote itself tells. It has been fetched while it was open. */
const mayTie = (vote: Election | undefined): boolean =>
  vote?.contests.some((contest) => rulesOf(contest).ties?.includes('person')) ?? false;

/** Says what a closed vote is waiting for. The gateway calls a partner a trustee, which the hall would not understand. */
function Counting({ meeting, vote: { id, waiting_for: wait } }: VoteProps) {
  const t = useTranslations('proceedings.screen.counting');
  const needsKey = wait === 'trustees';
  const { data: election } = useQuery({
    ...electionQuery(id),
    enabled: ({ state }) => needsKey || mayTie(state.data),
    refetchInterval: ({ state }) => (!state.data || mayTie(state.data)) && RETRY_MS,
  });
  const name = needsKey ? partnerOf(election?.sealing)?.name : undefined;
  const { data } = useQuery({ ...partnerQuery(meeting.id), enabled: name !== undefined, refetchInterval: POLL_MS });
  const text = name
    ? t(data && refuses(data.standing, id) ? 'refused' : 'partner', { name })
    : t(needsKey && !election ? 'now' : (wait ?? 'now'));
  return <p className="screen-news">{election?.awaits === 'tie' ? t('tie') : text}</p>;
}

function Questions({ meeting, vote }: VoteProps) {
  const { data } = useQuery({ ...electionQuery(vote.id), refetchInterval: ({ state }) => (state.data ? false : RETRY_MS) });
  const election = useUpToDate(data, meeting, vote);
  if (!election) return null;
  return currentContests(corrected(election)).map((contest, place) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a contest is identified by its place.
    <Question key={place} place={place} contest={contest} isNamed={needsSubtitles(election)} amendment={meeting.floor?.amendment} />
  ));
}

interface QuestionProps {
  place: number;
  contest: CurrentContest;
  isNamed: boolean;
  amendment: Amendment | undefined;
}

function Question({ place, contest, isNamed, amendment }: QuestionProps) {
  const t = useTranslations('election');
  const rule = useRuleName()(contest);
  const { title, text, motion, options, withdrawn, corrections, gone = [] } = contest;
  return (
    <>
      {isNamed && <h3>{title}</h3>}
      {amendment ? <Change amendment={amendment} /> : <Wording text={text ?? ''} />}
      {!motion && (
        <ul className="screen-options">
          {options.map(
            ({ name }, option) =>
              !withdrawn.includes(option) && <li key={name}>{correctedName(corrections, place, option) ?? name}</li>,
          )}
        </ul>
      )}
      {gone.map(({ option, name, reason }) => (
        <p key={option}>
          {t('leftOut')} · {t('leftOutOf', { name: correctedName(corrections, place, option) ?? name, reason })}
        </p>
      ))}
      <p className="muted">{rule}</p>
    </>
  );
}

function Turnout({ vote: { voted, entitled } }: { vote: MeetingVote }) {
  const t = useTranslations('proceedings.screen');
  const all = entitled?.voters ?? 0;
  return (
    <div className="screen-turnout">
      <p className="screen-news">{t('turnout', { voted, entitled: all })}</p>
      <div className="bar-track" aria-hidden="true">
        <span style={{ width: `${(100 * voted) / Math.max(1, all)}%` }} />
      </div>
    </div>
  );
}
