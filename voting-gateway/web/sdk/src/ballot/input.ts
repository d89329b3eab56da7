/** Normalizes typed access codes and voter keys: separators, lower case, and letters that look like digits. */

/** An access code has 20 digits. Input longer than this is a key, possibly truncated. */
const CODE_MAX = 24;

export const normalizeInput = (code: string): string =>
  code
    .replace(/[\s\p{Pd}]/gu, '')
    .toUpperCase()
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1');

/** Whether this is the secret of a short link, which an application has asked for. */
export const isShort = (code: string): boolean => code.startsWith('short.');

/** Whether a link has a key in it, and not a code that is for the gateway. */
export const isKey = (code: string): boolean => !isShort(code) && normalizeInput(code).length > CODE_MAX;
