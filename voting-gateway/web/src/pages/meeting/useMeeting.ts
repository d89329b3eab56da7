import { type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { catchUp } from '../../app/recovery';
import { type Meeting, meetingQuery, pollMeeting } from './api';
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

/** Keeps a meeting up to date. With `turnout`, changes of attendance and turnout arrive at once too. */
export function useMeeting(id: string, { turnout = false }: { turnout?: boolean } = {}): LiveMeeting {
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
    const follower: Follower = {
      poll: (after, signal) => pollMeeting(latest, after === undefined ? {} : { after, turnout }, signal),
      onAnswer: (meeting) => {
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
  }, [client, id, turnout, isLoaded]);

  return { query, meeting: query.data, isLost };
}
