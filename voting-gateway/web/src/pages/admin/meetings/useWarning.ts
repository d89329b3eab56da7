import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { paths } from 'voting-sdk/api/schema';
import { api } from '../../../api/client';
import { responseBody } from '../../../api/http';
import type { Meeting, SecrecyWarning } from '../../meeting/api';
import { canCall } from './agenda';

/** Each answer costs the server a search, so a rush at the door must pause for this long before it is asked again. */
const SETTLE_MS = 750;

/** A vote that is to be called or repeated, or else a motion from the floor. */
type Planned = NonNullable<paths['/meetings/{id}/secrecy-warning']['get']['parameters']['query']>;

/** Returns what a secret vote may reveal if the chair calls it now. `null` stands for a vote that needs no such check. */
export function useWarning(meeting: Meeting, planned: Planned | null): SecrecyWarning | undefined {
  const { id, height } = meeting;
  const [settled, setSettled] = useState(height);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(height), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [height]);
  const isWanted = planned !== null && canCall(meeting);
  const { data } = useQuery({
    queryKey: ['secrecy-warning', id, planned, settled],
    queryFn: () => responseBody(api.GET('/meetings/{id}/secrecy-warning', { params: { path: { id }, query: planned ?? {} } })),
    enabled: isWanted,
    placeholderData: keepPreviousData,
  });
  return isWanted ? data : undefined;
}
