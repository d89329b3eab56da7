/** Fewest characters of a password, as the gateway counts them. */
const MIN_CHARACTERS = 15;

/** How many characters a password lacks. */
export const missing = (password: string): number => Math.max(0, MIN_CHARACTERS - [...password].length);
