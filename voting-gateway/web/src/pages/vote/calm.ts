/** A press this soon after a page appears is the second half of a double tap on the previous page. */
export const CALM_MS = 500;
