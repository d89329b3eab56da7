/** A signature that shows a gateway who holds a key. It cannot vote or decrypt. */
import { hex, unhex } from './codec.js';
import { digestParts } from './hash.js';
import { publicKey, sign } from './strict.js';

/** Returns the proof that the caller holds the key with this seed, for one election. */
export async function keyProof(election: string, seed: Uint8Array): Promise<string> {
  const key = publicKey(seed);
  const signature = sign(seed, unhex(await digestParts('voting/key-proof/v1', unhex(election), key)));
  return `key.${election}.${hex(key)}.${hex(signature)}`;
}
