/** The live connection of this tab. It restarts when the user changes, so that no data leaks between users. */
import { useEffect, useRef, type ReactNode } from 'react';
import { createLive } from '../live';
import { LiveProvider as Provider } from '../live/react';
import { HOME } from '../basePath';
import { session, useSession } from '../session';
import { catchUp } from './recovery';

export { useLive } from '../live/react';

const live = createLive({
  url: `${HOME.replace(/^http/, 'ws')}/ws`,
  token: () => session.token(),
  onSessionEnded: (token) => void renew(token),
});

let wasCut = false;
live.onStatus(({ state }) => {
  // After a restore, the positions from which the channels resume belong to a history that is gone.
  if (state === 'live' && wasCut) void catchUp(() => live.restart());
  wasCut = state === 'waiting' || (wasCut && state !== 'live');
});

/** Reconnects with a new token. If the session has really ended, the page asks the user to sign in. */
async function renew(spent: string | null): Promise<void> {
  const token = await session.refresh(spent).catch(() => null);
  if (token !== null) live.restart();
}

export function LiveProvider({ children }: { children: ReactNode }) {
  const state = useSession();
  const user = state.status === 'signedIn' ? state.account.id : state.status;
  const before = useRef(user);
  useEffect(() => {
    if (before.current !== user && before.current !== 'starting') live.restart();
    before.current = user;
  }, [user]);
  return <Provider client={live}>{children}</Provider>;
}
