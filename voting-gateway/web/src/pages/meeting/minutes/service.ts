/** What only the meeting's team may read: the names behind attendance and votes by name. */
import { queryOptions } from '@tanstack/react-query';
import { call, type MeetingMember, type NamedVote } from '../api';

export const namesQuery = (id: string, vote: string) =>
  queryOptions({
    queryKey: ['names', vote],
    queryFn: () => call<{ members: NamedVote[] }>('GET', `/meetings/${id}/votes/${vote}/names`),
    staleTime: Infinity,
  });

export const attendanceQuery = (id: string) =>
  queryOptions({
    queryKey: ['attendance', id],
    queryFn: () => call<{ members: MeetingMember[] }>('GET', `/meetings/${id}/members`),
  });

export const getAttendanceFile = (id: string): Promise<Blob> =>
  call('GET', `/meetings/${id}/members`, { params: { query: { format: 'csv' } }, parseAs: 'blob' });
