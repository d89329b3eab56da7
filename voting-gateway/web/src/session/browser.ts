/** The browser's implementation of the session's seams. */
import { responseBody, publicApi } from '../api/http';
import { scopedName } from '../basePath';
import { browserStorage, tabStorage } from '../storage';
import type { AuthApi, SessionSeams, VotingLink } from './session';
import { sessionOf } from './step';

const LOCK = scopedName('voting-session');
const HINT = scopedName('voting.signed-in');
const LINK = scopedName('voting.link');
/** Where the tab keeps the link of a nominee who is no member, until anybody signs in. */
export const NOMINEE = scopedName('voting.nominee');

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

/** Runs a task under a cross-tab lock. A single tab is assumed where there are no locks, or they are refused with the cookies. */
async function exclusive<T>(task: () => Promise<T>): Promise<T> {
  if (!('locks' in navigator)) return task();
  let running: Promise<T> | undefined;
  await navigator.locks.request(LOCK, () => (running = task())).catch(() => undefined);
  return running ?? task();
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
      tabStorage.remove(NOMINEE);
      if (value) tabStorage.set(LINK, JSON.stringify(value));
      else tabStorage.remove(LINK);
    },
  };
}

/** Without a channel, which Safari has only since 15.4, every tab refreshes its session by itself. */
function channelToTabs(): SessionSeams['channel'] {
  try {
    return new BroadcastChannel(LOCK);
  } catch {
    return { postMessage: () => undefined, onmessage: null };
  }
}

export function browserSeams(): SessionSeams {
  return { api, exclusive, channel: channelToTabs(), hint, link: linkOfTab(), now: () => Date.now() };
}
