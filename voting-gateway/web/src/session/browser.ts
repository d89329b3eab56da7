/** The browser's implementation of the session's seams. */
import { responseBody, publicApi } from '../api/http';
import { scopedName } from '../basePath';
import { browserStorage, tabStorage } from '../storage';
import type { AuthApi, SessionSeams, TabMessage, VotingLink } from './session';
import { sessionOf } from './step';

const LOCK = scopedName('voting-session');
const HINT = scopedName('voting.signed-in');
const LINK = scopedName('voting.link');

const api: AuthApi = {
  login: (email, password) => responseBody(publicApi.POST('/auth/sign-in', { body: { email, password } })).then(sessionOf),
  // `keepalive` ensures that the new cookie is stored even if the user leaves the page.
  refresh: () => responseBody(publicApi.POST('/auth/refresh', { body: {}, keepalive: true })),
  enter: ({ code, electionId }) => responseBody(publicApi.POST('/auth/link', { body: { code, election_id: electionId } })),
  logout: async (token, everywhere) => {
    const headers = { authorization: `Bearer ${token}` };
    return (await responseBody(publicApi.POST('/auth/sign-out', { headers, body: { everywhere } }))).provider_url;
  },
};

/** Runs a task under a cross-tab lock. Insecure origins have no locks, so a single tab is assumed there. */
async function exclusive<T>(task: () => Promise<T>): Promise<T> {
  if (!('locks' in navigator)) return task();
  const outcome = await navigator.locks.request(LOCK, async () => ({ value: await task() }));
  return outcome.value;
}

/** If storage is blocked, the user must sign in again after a reload. */
const hint = {
  get: (): boolean => browserStorage.get(HINT) !== null,
  set: (value: boolean): void => {
    if (value) browserStorage.set(HINT, '1');
    else browserStorage.remove(HINT);
  },
};

/** Stores the voting link for this tab only. If storage is blocked, a reload loses it. */
function linkOfTab(): SessionSeams['link'] {
  let link = tabStorage.getJson<VotingLink>(LINK);
  return {
    get: () => link,
    set: (value) => {
      link = value;
      if (value) tabStorage.set(LINK, JSON.stringify(value));
      else tabStorage.remove(LINK);
    },
  };
}

export function browserSeams(): SessionSeams {
  const channel = new BroadcastChannel(LOCK) as BroadcastChannel & { postMessage(message: TabMessage): void };
  return { api, exclusive, channel, hint, link: linkOfTab(), now: () => Date.now() };
}
