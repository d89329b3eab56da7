/** A press this soon after a page appears is the second half of a double tap on the previous page. */
export const DOUBLE_TAP_MS = 500;
