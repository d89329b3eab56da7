import type { Bylaws } from './types.js';

/** Returns a contest's own rules, which are empty if it has none. It stands alone, so that a plain ballot loads nothing else for them. */
export const rulesOf = (contest: object): Bylaws => (contest as { rules?: Bylaws }).rules ?? {};
