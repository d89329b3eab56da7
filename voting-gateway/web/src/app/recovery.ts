/** Notices that the server was restored from a backup while this page was open. Nothing that it said before holds then. */
import { problemFrom } from 'voting-sdk/api/problem';
import { publicApi, responseBody } from '../api/http';
import { queries } from './queries';

/** A server that has just started may be busy. */
const RETRIES = 5;

/** The time of the last restore that this page has caught up with. */
let known: string | undefined;

/** Call this when the server answers again after a break. If it was restored, this calls `onRestore` and fetches everything anew. */
export async function catchUp(onRestore?: () => void): Promise<void> {
  const list = await queries
    .fetchQuery({
      queryKey: ['restores'],
      queryFn: () => responseBody(publicApi.GET('/network/restores')),
      staleTime: 0,
      retry: RETRIES,
    })
    .catch(() => undefined);
  const latest = list?.restores.at(-1)?.restored_at ?? known;
  if (latest === known) return;
  known = latest;
  onRestore?.();
  queries.removeQueries({ type: 'inactive', fetchStatus: 'idle' });
  await queries.invalidateQueries();
  // A page keeps its data when a request fails, but must not go on showing what no longer exists.
  await queries.resetQueries({ predicate: ({ state }) => problemFrom(state.error).status === 404 });
}
