let keys = 0;

/** Returns a React key for a row of a draft. */
export const newKey = (): string => `k${++keys}`;
