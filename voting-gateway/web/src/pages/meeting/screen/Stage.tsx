/** The middle of the projector's page: the welcome, the vote that was called last, or the farewell. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import { isCancelled, isDraft, isOver } from 'voting-sdk/api/phases';
import type { Contest } from 'voting-sdk/api/types';
import { electionQuery } from '../../../services/elections';
import { formatDateTime } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { useRuleName } from '../../result/useRuleName';
import { currentVote, type Meeting, type MeetingVote } from '../api';
import { HeldResult } from '../HeldResult';
import { needsSubtitles } from '../titles';
import { VoteResult } from '../VoteResult';

/** More bars would be too small to read. The sentence names every winner. */
const MOST_BARS = 8;
/** A longer wording is left to the phones. */
const MOST_CHARACTERS = 700;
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
  const vote = currentVote(meeting);
  return vote ? <Vote key={vote.id} vote={vote} /> : <Welcome meeting={meeting} />;
}

function Welcome({ meeting: { phase, starts_at: start, votes } }: { meeting: Meeting }) {
  const t = useTranslations('proceedings.screen');
  const region = useRegion();
  const agenda = votes.filter((vote) => isDraft(vote.phase) || vote.ahead);
  return (
    <>
      <h2>{t('welcome')}</h2>
      <p>{phase === 'open' ? t('waiting') : start ? t('startsAt', { at: formatDateTime(start, region) }) : t('notStarted')}</p>
      {agenda.length > 0 && (
        <>
          <h3>{t('agenda')}</h3>
          <ol className="screen-agenda">
            {agenda.map(({ id, title }) => (
              <li key={id}>{title}</li>
            ))}
          </ol>
        </>
      )}
    </>
  );
}

function Vote({ vote }: { vote: MeetingVote }) {
  const t = useTranslations('proceedings');
  const { phase } = vote;
  const state = phase === 'open' ? 'open' : phase === 'published' || vote.verdicts ? 'result' : 'closed';
  return (
    <>
      <p className="screen-state">
        <strong className={state === 'open' ? 'is-open' : undefined}>{t(`screen.${state}`)}</strong>{' '}
        {t(vote.secret ? 'secret' : 'byName')}
      </p>
      <h2>{vote.title}</h2>
      <Progress vote={vote} />
    </>
  );
}

function Progress({ vote }: { vote: MeetingVote }) {
  const t = useTranslations('proceedings');
  if (vote.held) return <HeldResult vote={vote} />;
  switch (vote.phase) {
    case 'open':
      return (
        <>
          <Questions vote={vote} />
          <Turnout vote={vote} />
        </>
      );
    case 'published':
      return <VoteResult vote={vote.id} mostBars={MOST_BARS} />;
    case 'cancelled':
      return (
        <>
          <p className="screen-news">{t('cancelled')}</p>
          {vote.cancel_reason && <p>{t('reason', { reason: vote.cancel_reason })}</p>}
        </>
      );
    default:
      return (
        <>
          <p className="screen-news">{t(`screen.counting.${vote.waiting_for ?? 'now'}`)}</p>
          <Turnout vote={vote} />
        </>
      );
  }
}

function Questions({ vote }: { vote: MeetingVote }) {
  const { data } = useQuery({ ...electionQuery(vote.id), refetchInterval: ({ state }) => (state.data ? false : RETRY_MS) });
  if (!data) return null;
  return currentContests(data).map((contest, place) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a contest is identified by its place.
    <Question key={place} contest={contest} isNamed={needsSubtitles(data)} />
  ));
}

function Question({ contest, isNamed }: { contest: Contest; isNamed: boolean }) {
  const rule = useRuleName()(contest);
  const { title, text, motion, options, withdrawn } = contest;
  return (
    <>
      {isNamed && <h3>{title}</h3>}
      {text && text.length <= MOST_CHARACTERS && <p className="screen-wording">{text}</p>}
      {!motion && (
        <ul className="screen-options">
          {options.map(({ name }, place) => !withdrawn.includes(place) && <li key={name}>{name}</li>)}
        </ul>
      )}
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
