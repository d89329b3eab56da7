/**
 * Prefetches the code and data of the first page, usually the election list or the ballot of a voting link. On a slow
 * connection, each request that waits for another costs half a second or more.
 */
import { served } from '../appearance';
import { catalogueOf } from '../i18n/catalogues';
import { chosenLocale } from '../preferences';
import { electionQuery, electionsQuery, getElectionByCode, getElectionDetails } from '../services/elections';
import { session } from '../session/instance';
import { isShort } from 'voting-sdk/ballot/input';
import { codeOfLink } from 'voting-sdk/vote/link';
import { reloadWhenOnline } from './reload';
import { queries } from './queries';
import { preload } from './preload';

/** Restores the previous session, which determines the data that the gateway returns. */
async function restoreSession(): Promise<void> {
  const { isCutOff } = await session.start();
  if (!isCutOff) return;
  // Cancel the reload if the user signs in meanwhile.
  const stop = reloadWhenOnline(true);
  session.subscribe(stop);
}

async function prefetchBallot(electionId: string, code: string): Promise<void> {
  try {
    const entered = session.enterAhead({ electionId, code });
    // Only signing in gives a short link its token.
    const early = isShort(code) ? [] : [getElectionByCode(electionId, code)];
    await entered;
    // The early response serves once. Any later fetch must ask the gateway.
    await queries.prefetchQuery({ ...electionQuery(electionId), queryFn: async () => (await early.pop()) ?? getElectionDetails(electionId) });
  } catch {
    // The `Enter` page shows the error.
    await restoreSession();
  }
}

async function prefetchList(): Promise<void> {
  await restoreSession();
  await queries.prefetchQuery(electionsQuery);
}

/** Starts fetching the page's data and code. Returns the promises for the code. */
function prefetchRoute(path: string, hash: string): Promise<void>[] {
  const [, electionId] = /^\/vote\/([0-9a-f]+)$/.exec(path) ?? [];
  const code = codeOfLink(hash);
  if (electionId !== undefined) {
    void (code === null ? restoreSession() : prefetchBallot(electionId, code));
    return [preload('Enter', import('../pages/Enter')), preload('Vote', import('../pages/vote/Vote'))];
  }
  if (/^\/(app(\/elections)?)?$/.test(path)) {
    void prefetchList();
    return [preload('Elections', import('../pages/Elections'))];
  }
  void restoreSession();
  return [];
}

/** Loads the texts, and names the tab in their language until a page does. */
async function prefetchTexts(): Promise<void> {
  const { common } = await catalogueOf(chosenLocale());
  document.title = served.profile?.name || common.product;
}

/**
 * Starts prefetching for `path`, which is relative to the base path. Resolves when the texts and code have loaded or failed. The
 * component that needs them retries and reports a failure.
 */
export async function prefetch(path: string, hash: string): Promise<void> {
  await Promise.allSettled([...prefetchRoute(path, hash), prefetchTexts()]);
}
