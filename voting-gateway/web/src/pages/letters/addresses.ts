/** The two ways to a ballot that a letter or a slip gives. */
import { HOME } from '../../basePath';

export const urlOf = (election: string, { url, code }: { url?: string; code: string }): string =>
  url ?? `${HOME}/vote/${election}#${code}`;

/** Returns the page for typing an access code, as people would type it. */
export function codePageOf(url: string): string {
  const { host, pathname } = new URL(url);
  return host + pathname.slice(0, pathname.lastIndexOf('/'));
}
