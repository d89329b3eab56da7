import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Meeting } from '../api';
import { outcomeQuery } from '../outcome';
import { latestOutcome } from '../scene';

/** Whether the vote on the stage misses a quorum of its own, whatever the meeting's says. */
export function useMissesOwnQuorum(meeting: Meeting): boolean {
  const outcome = latestOutcome(meeting);
  const vote = outcome ? outcome.vote : meeting.votes.find(({ id }) => id === meeting.floor?.item);
  // The gateway warns only until the close, but the call has fixed who attends.
  const [calledShort, setCalledShort] = useState<string>();
  if (vote?.phase === 'open' && vote.missed_quorum && calledShort !== vote.id) setCalledShort(vote.id);
  const { data } = useQuery({ ...outcomeQuery(vote?.id ?? ''), enabled: vote?.phase === 'published' });
  if (vote === undefined || vote.phase === 'cancelled') return false;
  return Boolean(
    vote.missed_quorum || calledShort === vote.id || data?.result.accounts?.some(({ verdict }) => verdict === 'no-quorum'),
  );
}
