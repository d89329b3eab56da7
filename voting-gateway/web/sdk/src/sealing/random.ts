import { sha512 } from '@noble/hashes/sha2.js';

import { concat, encode, u64 } from '../ballot/codec.js';

/** Returns `length` fresh random bytes. */
export type Random = (length: number) => Uint8Array;

/** The browser's secure generator. */
export const browserRandom: Random = (length) => crypto.getRandomValues(new Uint8Array(length));

/** The random bytes of a seed: SHA-512 of seed and counter, block after block. */
export function seededRandom(seed: Uint8Array): Random {
  let counter = 0n;
  let left: Uint8Array = new Uint8Array();
  return (length) => {
    while (left.length < length) left = concat(left, sha512(concat(seed, encode(u64, counter++))));
    const bytes = left.subarray(0, length);
    left = left.subarray(length);
    return bytes;
  };
}
