// Sweeps over themes, screen sizes and old browsers. An ordinary run tries a part of each, and `make soak` every combination.

export const IS_FULL_SWEEP = process.env.VOTING_SWEEP === 'full';

let currentFile;

/** Each file has its own turns, so what it checks does not depend on the files that ran before it. */
export function takeTurnsFor(file) {
  currentFile = file;
}

/** Returns a function that gives all `variants` in a full sweep, and otherwise the next one at each call. */
export function inTurn(variants) {
  const turns = new Map();
  return () => {
    const turn = turns.get(currentFile) ?? 0;
    turns.set(currentFile, turn + 1);
    return IS_FULL_SWEEP ? variants : [variants[turn % variants.length]];
  };
}
