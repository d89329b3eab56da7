/** What a member's page shows of a meeting, and what it tells screen readers when that changes. */
import type { Standing } from 'voting-sdk/meeting/standing';
import type { Meeting, MeetingVote } from '../api';

export type Stage = 'agenda' | 'ahead' | 'open' | 'counting' | 'held' | 'result' | 'cancelled';

export function stageOf({ phase, ahead, held, verdicts }: Pick<MeetingVote, 'phase' | 'ahead' | 'held' | 'verdicts'>): Stage {
  if (held) return verdicts ? 'result' : 'held';
  if (phase === 'open') return ahead ? 'ahead' : 'open';
  if (phase === 'closed' || phase === 'tallied') return 'counting';
  return phase === 'published' ? 'result' : phase === 'cancelled' ? 'cancelled' : 'agenda';
}

export const isCalled = (vote: MeetingVote): boolean => stageOf(vote) === 'open';

/** Whether members have seen a vote. Agenda items that are dropped never were. */
const wasPut = (vote: MeetingVote): boolean => vote.phase === 'open' || vote.called_at !== undefined || vote.voted > 0;

type Votes = Pick<Meeting, 'current' | 'votes'>;

/** `featured`: the vote that was called last, and those that are open ahead. `earlier`: the others, the latest first. */
export function arrange({ current, votes }: Votes): Record<'featured' | 'earlier' | 'agenda', MeetingVote[]> {
  const featured = [
    ...votes.filter(({ id }) => id === current),
    ...votes.filter(({ id, phase }) => id !== current && phase === 'open'),
  ];
  const time = ({ called_at: at }: MeetingVote): number => (at ? Date.parse(at) : 0);
  return {
    featured,
    earlier: votes.filter((vote) => wasPut(vote) && !featured.includes(vote)).sort((one, other) => time(other) - time(one)),
    agenda: votes.filter((vote) => stageOf(vote) === 'agenda'),
  };
}

/** Changes whenever a member may have new ballots to cast. A vote that closes costs no request. */
export const momentOf = ({ phase, votes }: Pick<Meeting, 'phase' | 'votes'>): string =>
  [phase, ...votes.filter(wasPut).map(({ id, ahead }) => `${id}:${ahead}`)].join();

/** A key of `phone.news`, and the title or name that its text takes. */
export interface News {
  what: Exclude<Stage, 'agenda'> | 'begun' | 'ended' | 'checkedIn' | 'checkedOut' | 'granted' | 'revoked' | 'received' | 'lost';
  name: string;
}

export function meetingNews(before: Votes & Pick<Meeting, 'phase'>, now: Votes & Pick<Meeting, 'phase'>): News[] {
  const stages = new Map(before.votes.map((vote) => [vote.id, stageOf(vote)]));
  // After a long sleep, the votes that came and went would only delay the one that matters.
  const news = arrange(now).featured.flatMap((vote): News[] => {
    const what = stageOf(vote);
    return what === 'agenda' || what === stages.get(vote.id) ? [] : [{ what, name: vote.title }];
  });
  if (before.phase !== 'open' && now.phase === 'open') news.unshift({ what: 'begun', name: '' });
  if (before.phase === 'open' && now.phase !== 'open') news.push({ what: 'ended', name: '' });
  return news;
}

type Personal = Pick<Standing, 'present' | 'holder' | 'holds'>;

export function standingNews(before: Personal, now: Personal): News[] {
  const only = (what: News['what'], one: Personal, other: Personal): News[] =>
    one.holds.filter(({ number }) => !other.holds.some((held) => held.number === number)).map(({ name }) => ({ what, name }));
  const news = [...only('received', now, before), ...only('lost', before, now)];
  if (before.holder !== now.holder)
    news.unshift({ what: now.holder === undefined ? 'revoked' : 'granted', name: now.holder ?? '' });
  if (before.present !== now.present) news.unshift({ what: now.present ? 'checkedIn' : 'checkedOut', name: '' });
  return news;
}
