import { useQuery } from '@tanstack/react-query';
import type { Restore } from 'voting-sdk/api/types';
import { getElectionDetails } from '../../services/elections';

const RETRY_MS = 5_000;

/** The restores from a backup that a meeting has been through, the oldest first. `useMeeting` notices a new one. */
export const useRestores = (id: string): Restore[] =>
  useQuery({
    queryKey: ['restores', id],
    queryFn: async () => (await getElectionDetails(id)).restores ?? [],
    staleTime: Infinity,
    refetchInterval: ({ state }) => (state.error ? RETRY_MS : false),
  }).data ?? [];
