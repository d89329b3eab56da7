/** Mounts the real application. Its modules load once for all tests, so their state is reset here. */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, vi } from 'vitest';
import { App } from '../../../src/App';
import { watchHistory } from '../../../src/app/leavePrompt';
import { LiveProvider } from '../../../src/app/live';
import { queries } from '../../../src/app/queries';
import { setLocale } from '../../../src/preferences';
import { session } from '../../../src/session';
import { type Person, realFetch, sessionOf } from './gateway';
import { settled } from './page';
import { eventually } from './wait';

const faults: unknown[] = [];
const record = (fault: unknown): void => void faults.push(fault);
addEventListener('error', ({ error }) => record(error));

const root = createRoot(document.body.appendChild(document.createElement('div')), {
  onCaughtError: record,
  onUncaughtError: record,
});
watchHistory();

function unmount(): void {
  for (const dismiss of document.querySelectorAll<HTMLElement>('.toast button')) dismiss.click();
  // The live connection must see the user change between pages.
  flushSync(() => root.render(<LiveProvider>{null}</LiveProvider>));
  queries.clear();
}

/** Leaves the page, and signs out. Every test begins like this. */
export function signOut(): void {
  unmount();
  flushSync(session.abandon);
  session.refusedCode = undefined;
  sessionStorage.clear();
}

/** Leaves the page, and signs in without the form. */
export async function signIn(person: Person): Promise<void> {
  signOut();
  await session.begin(() => sessionOf(person));
}

/** Opens a page with nothing cached, and waits until it has loaded. */
export async function visit(path: string): Promise<void> {
  unmount();
  await session.start();
  history.pushState(null, '', path);
  root.render(<App />);
  await settled();
}

/** Switches the language of the open page. */
export async function switchLanguage(locale: string): Promise<void> {
  setLocale(locale);
  await eventually(() => expect(document.documentElement.lang).toBe(locale));
  await settled();
}

type Handler = (request: Request, send: typeof fetch) => Response | Promise<Response>;

/** Handles the page's requests to a path, until the test ends or calls the returned function. `send` reaches the gateway. */
export function intercept(method: string, path: string | RegExp, handler: Handler): () => void {
  const send = globalThis.fetch;
  let isActive = true;
  globalThis.fetch = async (input, init) => {
    const request = new Request(input, init);
    const { pathname } = new URL(request.url);
    const matches = request.method === method && (typeof path === 'string' ? pathname === path : path.test(pathname));
    return isActive && matches ? handler(request, send) : send(request);
  };
  return () => {
    isActive = false;
  };
}

/** Changes the JSON that the gateway returns for a path. */
export const alter = <T,>(path: string, change: (body: T) => T): (() => void) =>
  intercept('GET', path, async (request, send) => Response.json(change(await (await send(request)).json())));

/** Stands for a request that the network has lost. */
export const lost = (): Promise<never> => Promise.reject(new TypeError('Failed to fetch'));

/** Goes offline, and returns what ends that. Only the requests that match fail. */
export function goOffline(methods: string[], paths: RegExp): () => void {
  const isOnline = vi.spyOn(navigator, 'onLine', 'get').mockReturnValue(false);
  onTestFinished(() => isOnline.mockRestore());
  const stops = methods.map((method) => intercept(method, paths, lost));
  dispatchEvent(new Event('offline'));
  return () => {
    for (const stop of stops) stop();
    isOnline.mockRestore();
    dispatchEvent(new Event('online'));
  };
}

export const warnsOnClosing = (): boolean => !dispatchEvent(new Event('beforeunload', { cancelable: true }));

/** Undoes what a test did to the window, and returns the errors that its pages threw. */
export function reset(): unknown[] {
  signOut();
  setLocale('en');
  localStorage.clear();
  globalThis.fetch = realFetch;
  return faults.splice(0);
}
