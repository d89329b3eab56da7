import { useEffect } from 'react';

/** Keeps the display on, where the browser can. It lets go of the lock whenever the page is hidden, so this asks again. */
export function useWakeLock(): void {
  useEffect(() => {
    if (!('wakeLock' in navigator)) return;
    const locks: Promise<WakeLockSentinel | undefined>[] = [];
    const request = (): void => {
      // A device that is saving power may refuse.
      if (document.visibilityState === 'visible') locks.push(navigator.wakeLock.request('screen').catch(() => undefined));
    };
    request();
    document.addEventListener('visibilitychange', request);
    return () => {
      document.removeEventListener('visibilitychange', request);
      for (const lock of locks) void lock.then((held) => held?.release());
    };
  }, []);
}
