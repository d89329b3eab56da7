/** The secret by which the gateway recognises this browser. A known device causes no mail, and strangers cannot slow it down. */
import { scopedName } from '../basePath';
import { browserStorage } from '../storage';

const KEY = scopedName('voting.device');

/** Whether requests to this path carry the secret. A voter with a link is never recognised. */
export const namesDevice = (path: string): boolean => /^\/(account(\/|$)|auth\/(?!link$|methods$|passkey-options$))/.test(path);

export function deviceSecret(): string {
  const secret = browserStorage.get(KEY) ?? btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(24))));
  browserStorage.set(KEY, secret);
  return secret;
}
