/**
 * Asks for confirmation before a link, a shortcut, the Back button or signing out discards unsaved changes.
 *
 * Steps within a page and redirects are not guarded. The browser itself asks before the window closes.
 */
import type { AroundNavHandler } from 'wouter';

/** Asks the user, and calls `go` if they confirm. */
type LeavePrompt = (go: () => void) => void;

/** Several parts of a page may each have one. The last one asks for all. */
let prompts: LeavePrompt[] = [];

/** Installs a prompt, and returns a function that removes it. */
export function askBeforeLeaving(ask: LeavePrompt): () => void {
  prompts.push(ask);
  return () => {
    prompts = prompts.filter((one) => one !== ask);
  };
}

/** Calls `go`, after confirmation if a prompt is installed. */
export function leave(go: () => void): void {
  const ask = prompts.at(-1);
  if (ask === undefined) go();
  else
    ask(() => {
      prompts = [];
      go();
    });
}

export const aroundNav: AroundNavHandler = (navigate, to, options) => {
  const go = (): void => navigate(to, options);
  const isLeaving = options?.replace !== true && new URL(to, location.href).pathname !== location.pathname;
  if (isLeaving) leave(go);
  else go();
};

/** The location of the rendered page. During `popstate` the browser already shows the next one. */
let [path, address] = ['', ''];
const recordLocation = (): void => {
  path = location.pathname;
  address = path + location.search;
};

/** Guards Back and Forward. Install it before the router, which reacts to `popstate` immediately. */
export function watchHistory(): () => void {
  const onPopState = (event: Event): void => {
    if (prompts.length === 0 || location.pathname === path) return recordLocation();
    event.stopImmediatePropagation();
    // Restore the address. The destination is then exactly one step back.
    history.pushState(null, '', address);
    leave(() => history.back());
  };
  recordLocation();
  addEventListener('popstate', onPopState, true);
  for (const own of ['pushState', 'replaceState']) addEventListener(own, recordLocation);
  return () => {
    removeEventListener('popstate', onPopState, true);
    for (const own of ['pushState', 'replaceState']) removeEventListener(own, recordLocation);
  };
}
