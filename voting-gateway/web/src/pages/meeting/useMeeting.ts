import { type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { catchUp } from '../../app/recovery';
import { type CalledVote, type Meeting, meetingQuery, pollMeeting } from './api';
import { type Follower, follow } from './follow';

/** How often a meeting that could not be loaded is tried again. It may not be announced yet. */
const FIRST_RETRY_MS = 5_000;

export interface LiveMeeting {
  /** For `LoadedPage`. Its key is that of `meetingQuery`, so invalidating that fetches the meeting at once. */
  query: UseQueryResult<Meeting>;
  meeting: Meeting | undefined;
  /** Whether the last request failed, so that `meeting` may be out of date. */
  isLost: boolean;
}

export interface Following {
  /** Whether changes of attendance and turnout arrive at once too. */
  turnout?: boolean;
  /** Gets a newly called vote as the signed-in member sees it, just before the meeting shows it. It must keep its identity. */
  onCall?: (question: CalledVote) => void;
}

/** Keeps a meeting up to date. */
export function useMeeting(id: string, { turnout = false, onCall }: Following = {}): LiveMeeting {
  const client = useQueryClient();
  const query = useQuery({
    ...meetingQuery(id),
    staleTime: Infinity,
    refetchOnMount: 'always',
    refetchInterval: ({ state }) => (state.data ? false : FIRST_RETRY_MS),
  });
  const [isLost, setLost] = useState(false);
  const isLoaded = query.data !== undefined;

  useEffect(() => {
    const { queryKey } = meetingQuery(id);
    const first = client.getQueryData(queryKey);
    if (!isLoaded || first === undefined) return;
    let latest = first;
    const called = onCall && { question: true, proof: false };
    const follower: Follower = {
      poll: (after, signal) => pollMeeting(latest, { ...(after !== undefined && { after, turnout }), ...called }, signal),
      // The question is one member's at one moment, so it stays out of the cache that other pages read.
      onAnswer: ({ question, ...meeting }) => {
        if (question && meeting.current !== client.getQueryData(queryKey)?.current) onCall?.(question);
        latest = meeting;
        client.setQueryData(queryKey, meeting);
        setLost(false);
      },
      onFailure: () => setLost(true),
      onDoubt: () => void catchUp(),
    };
    let running = new AbortController();
    void follow(follower, first.height, running.signal);

    // A request that was waiting while the device slept may never be answered.
    const restart = (): void => {
      if (document.visibilityState === 'hidden') return;
      running.abort();
      running = new AbortController();
      void follow(follower, undefined, running.signal);
    };
    document.addEventListener('visibilitychange', restart);
    addEventListener('online', restart);
    return () => {
      running.abort();
      document.removeEventListener('visibilitychange', restart);
      removeEventListener('online', restart);
    };
  }, [client, id, turnout, onCall, isLoaded]);

  return { query, meeting: query.data, isLost };
}
