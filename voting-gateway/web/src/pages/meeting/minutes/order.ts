import type { MeetingVote } from '../api';

/** Returns the votes that were called, in that order. It may differ from the agenda's. */
export const calledVotes = (votes: MeetingVote[]): MeetingVote[] =>
  votes
    .flatMap((vote) => (vote.called_at === undefined ? [] : [{ vote, at: Date.parse(vote.called_at) }]))
    .sort((one, other) => one.at - other.at)
    .map(({ vote }) => vote);
