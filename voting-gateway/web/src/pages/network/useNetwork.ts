/** The network's status, from the live channel or else by polling. */
import { useQuery } from '@tanstack/react-query';
import { responseBody, publicApi } from '../../api/http';
import { useLive } from '../../app/live';
import { reduceNetwork, type History } from './history';

/** Poll interval while the live connection is lost. */
const POLL_MS = 5_000;

interface Network {
  history: History | undefined;
  /** When the figures were current, in milliseconds; undefined while they are live. */
  since: number | undefined;
  error: unknown;
  retry: () => void;
}

export function useNetwork(): Network {
  const live = useLive('network', reduceNetwork);
  // Also fetch at the start, to render before the socket has connected.
  const wanted = live.lost || live.error !== undefined || live.data === undefined;
  const query = useQuery({
    queryKey: ['network', 'status'],
    queryFn: () => responseBody(publicApi.GET('/network/status')),
    enabled: wanted,
    refetchInterval: live.lost || live.error ? POLL_MS : false,
    gcTime: 0,
  });
  const answer = wanted ? query.data : undefined;
  const isNewer = answer && (!live.data || Date.parse(answer.at) > Date.parse(live.data.status.at));
  const history = isNewer ? reduceNetwork(live.data, { kind: 'snapshot', data: answer }) : live.data;
  const age = live.stale ? live.since : undefined;
  return {
    history,
    since: age !== undefined && isNewer ? Math.max(age, query.dataUpdatedAt) : age,
    error: history === undefined ? query.error : null,
    retry: () => void query.refetch(),
  };
}
