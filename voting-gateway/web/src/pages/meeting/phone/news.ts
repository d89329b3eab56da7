/** How far a vote has come, and what a member's page tells screen readers when something changes. */
import type { Standing } from 'voting-sdk/meeting/standing';
import type { Meeting, MeetingVote } from '../api';
import { isSitting, orderOf, wasPut } from './order';

export type Stage = 'agenda' | 'ahead' | 'open' | 'counting' | 'uncountable' | 'held' | 'result' | 'cancelled';

type Progress = Pick<MeetingVote, 'phase' | 'ahead' | 'held' | 'verdicts' | 'waiting_for'>;

export function stageOf({ phase, ahead, held, verdicts, waiting_for: obstacle }: Progress): Stage {
  if (held) return verdicts ? 'result' : 'held';
  if (phase === 'open') return ahead ? 'ahead' : 'open';
  if (obstacle === 'ballots') return 'uncountable';
  if (phase === 'closed' || phase === 'tallied') return 'counting';
  return phase === 'published' ? 'result' : phase === 'cancelled' ? 'cancelled' : 'agenda';
}

/** Changes whenever a member may have new ballots to cast, or has been checked out. A vote that closes costs no request. */
export const momentOf = (meeting: Meeting): string =>
  [meeting.phase, isSitting(meeting), ...meeting.votes.filter(wasPut).map(({ id, ahead }) => `${id}:${ahead}`)].join();

type OfMeeting = 'begun' | 'adjourned' | 'resumed' | 'ended' | 'debate' | 'amendment' | 'decided';
type OfMember = 'checkedIn' | 'checkedOut' | 'granted' | 'revoked' | 'declined' | 'received' | 'lost';

/** A key of `phone.news`, and the title or name that its text takes. */
export interface News {
  what: Exclude<Stage, 'agenda'> | OfMeeting | OfMember;
  name: string;
}

export function meetingNews(before: Meeting, now: Meeting): News[] {
  const stages = new Map(before.votes.map((vote) => [vote.id, stageOf(vote)]));
  const [was, { floor, featured, early }] = [orderOf(before), orderOf(now)];
  // After a long sleep, the votes that came and went would only delay the one that matters.
  const news = [featured?.vote ?? [], early].flat().flatMap((vote): News[] => {
    const what = stageOf(vote);
    return what === 'agenda' || what === stages.get(vote.id) ? [] : [{ what, name: vote.title }];
  });
  if (featured?.decision && featured.key !== was.featured?.key) news.push({ what: 'decided', name: featured.decision.title });
  if (floor?.amendment && floor.amendment.id !== before.floor?.amendment?.id) news.push({ what: 'amendment', name: floor.title });
  else if (floor && floor.item !== before.floor?.item) news.push({ what: 'debate', name: floor.title });
  if (!isSitting(before) && isSitting(now)) news.unshift({ what: before.phase === 'open' ? 'resumed' : 'begun', name: '' });
  if (before.phase === 'open' && now.phase !== 'open') news.push({ what: 'ended', name: '' });
  else if (isSitting(before) && !isSitting(now)) news.push({ what: 'adjourned', name: '' });
  return news;
}

type Personal = Pick<Standing, 'present' | 'holder' | 'holds' | 'declined'>;

export function standingNews(before: Personal, now: Personal): News[] {
  const only = (what: News['what'], one: Personal, other: Personal): News[] =>
    one.holds.filter(({ number }) => !other.holds.some((held) => held.number === number)).map(({ name }) => ({ what, name }));
  const news = [...only('received', now, before), ...only('lost', before, now)];
  if (before.holder !== undefined && now.declined) news.unshift({ what: 'declined', name: now.declined.holder });
  else if (before.holder !== now.holder)
    news.unshift({ what: now.holder === undefined ? 'revoked' : 'granted', name: now.holder ?? '' });
  if (before.present !== now.present) news.unshift({ what: now.present ? 'checkedIn' : 'checkedOut', name: '' });
  return news;
}
