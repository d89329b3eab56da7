import { MIN_PASSWORD_CHARS } from 'voting-sdk/api/limits';

/** How many characters a password lacks. */
export const missing = (password: string): number => Math.max(0, MIN_PASSWORD_CHARS - [...password].length);
