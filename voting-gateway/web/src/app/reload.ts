import { BASE } from '../basePath';

/** Poll interval, for outages that end without an `online` event. */
const POLL_MS = 3_000;
/** A page that fails right after loading polls less often, to avoid a reload loop. */
const JUST_LOADED_MS = 10_000;
const SLOW_POLL_MS = 60_000;

/** Whether this is one of the errors that browsers and Vite throw when a script or stylesheet fails to load. */
export const isLoadError = (error: unknown): boolean => /dynamically imported module|module script failed|unable to preload/i.test(String(error));

/**
 * Whether a reload would bring the page back. Without its scripts it would be blank, so this asks for one of them too. After an
 * upgrade the answer is 404, which will do.
 */
export const isGatewayUp = (): Promise<boolean> =>
  fetch(`${BASE}/version`)
    .then(async ({ ok }) => ok && (await fetch(import.meta.url, { method: 'HEAD', cache: 'no-store' })).status < 500)
    .catch(() => false);

/**
 * Reloads the application once the gateway is reachable, and returns a function that cancels this. A reload is needed because
 * some browsers cache a failed module import for the lifetime of the page.
 */
export function reloadWhenOnline(isSoon = performance.now() > JUST_LOADED_MS): () => void {
  // A page that objects to being left, as one with an unsent ballot does, is asked again at the next poll.
  const reload = (): unknown => dispatchEvent(new Event('beforeunload', { cancelable: true })) && location.reload();
  const poll = (): void => void isGatewayUp().then((isUp) => isUp && reload());
  const timer = setInterval(poll, isSoon ? POLL_MS : SLOW_POLL_MS);
  // A browser reports a weak signal as online.
  addEventListener('online', poll);
  return () => {
    clearInterval(timer);
    removeEventListener('online', poll);
  };
}
