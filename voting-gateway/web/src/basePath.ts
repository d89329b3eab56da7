/** The base path of the gateway. The operator chooses it, and the built scripts derive it from their own URL. */

/** Returns the path above `assets/`, the folder of all built scripts. */
export const pathAbove = (script: string): string => new URL(script).pathname.replace(/\/assets\/[^/]*$/, '');

/** Empty at the root of the host, otherwise like `/voting`, without a trailing slash. */
export const BASE = import.meta.env.PROD ? pathAbove(import.meta.url) : '';

/** The origin and base path, for absolute URLs. */
export const HOME = location.origin + BASE;

/**
 * Scopes a storage key, channel or lock to this gateway, so that gateways on one host keep separate sessions. Keys that contain
 * an election id are already unique.
 */
export const scopedName = (name: string): string => name + BASE;

/** Makes a link absolute. A gateway that does not know its public URL returns only a path. */
export const absoluteUrl = (link: string): string => (link.startsWith('/') ? HOME + link : link);
