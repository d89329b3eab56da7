/** Sorts a meeting's votes by what the chair can do with them. */
import { isCancelled } from 'voting-sdk/api/phases';
import type { Meeting, MeetingVote } from '../../meeting/api';

const isCalled = (vote: MeetingVote): boolean => vote.called_at !== undefined;

/** The votes that have been called, the latest first. */
export const heldOf = ({ votes }: Meeting): MeetingVote[] =>
  votes.filter(isCalled).sort((one, other) => Date.parse(other.called_at ?? '') - Date.parse(one.called_at ?? ''));

export const isFinished = ({ phase }: MeetingVote): boolean => phase === 'published' || isCancelled(phase);

/** Whether the members are voting now. No other vote can be called meanwhile. */
export const isVoting = ({ votes }: Meeting): boolean => votes.some((vote) => isCalled(vote) && vote.phase === 'open');

export const canCall = (meeting: Meeting): boolean =>
  meeting.phase === 'open' && meeting.present.voters > 0 && meeting.quorum.met && !isVoting(meeting);
