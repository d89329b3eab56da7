/**
 * Voter keys that `voting voters send` generates offline and puts in a link: 32 bytes and a 3-byte checksum in Crockford's base
 * 32. The server never receives the key, only a signature that proves possession.
 */
import { Problem } from '../api/problem.js';
import { concat, equal, hex, unhex } from './codec.js';
import { digestParts } from './hash.js';
import { normalizeInput } from './input.js';
import { keyProof } from './keyProof.js';
import { publicKey } from './strict.js';

const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CHECKSUM_BYTES = 3;
const KEY_DIGITS = ((32 + CHECKSUM_BYTES) * 8) / 5;

interface LinkKey {
  /** Sent instead of an access code. */
  proof: string;
  seed: Uint8Array<ArrayBuffer>;
  publicKey: string;
}

/** Parses the key in a link. Throws `Problem` if the link is damaged. */
export async function parseLinkKey(code: string, electionId: string | undefined): Promise<LinkKey> {
  const seed = await decodeSeed(normalizeInput(code));
  if (seed === null || !/^[0-9a-f]{32}$/.test(electionId ?? '')) throw new Problem({ code: 'invalid_voter_key', status: 422 });
  const election = electionId as string;
  return { proof: await keyProof(election, seed), seed, publicKey: hex(publicKey(seed)) };
}

async function decodeSeed(digits: string): Promise<Uint8Array<ArrayBuffer> | null> {
  const values = [...digits].map((digit) => DIGITS.indexOf(digit));
  if (values.length !== KEY_DIGITS || values.includes(-1)) return null;
  const bytes = new Uint8Array(32 + CHECKSUM_BYTES);
  let [at, bits, held] = [0, 0, 0];
  for (const value of values) {
    held = (held << 5) | value;
    bits += 5;
    if (bits < 8) continue;
    bits -= 8;
    bytes[at++] = held >> bits;
    held &= (1 << bits) - 1;
  }
  const seed = concat(bytes.subarray(0, 32));
  const sum = unhex(await digestParts('voting/key-link/v1', seed)).subarray(0, CHECKSUM_BYTES);
  return equal(sum, bytes.subarray(32)) ? seed : null;
}
