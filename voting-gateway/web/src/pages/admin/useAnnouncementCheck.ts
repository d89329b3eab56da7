/** Asks the gateway what announcing a saved draft would do. */
import { useQuery } from '@tanstack/react-query';
import type { Election } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';

/** A partner or an authority may come back while the page is open. */
const POLL_MS = 10_000;

export function useAnnouncementCheck(draft: (Pick<Election, 'id' | 'phase'> & { context?: string }) | null, onRoll: number) {
  const id = draft?.id ?? '';
  return useQuery({
    // Whatever changes the roll refreshes the queries below `voters`.
    queryKey: ['voters', id, 'announcement', draft?.context, draft?.phase, onRoll],
    queryFn: () => responseBody(api.GET('/elections/{id}/announcement', { params: { path: { id } } })),
    enabled: draft !== null,
    // Never from the cache: the answer also depends on the member list, the partner and the time.
    gcTime: 0,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.refusal ? POLL_MS : false),
  });
}
