/** Signs a member's own steps: arriving, leaving, and granting or revoking a proxy (docs/SPEC.md, 23.1). */
import { type Codec, enumeration, fixed, hex, struct, u32 } from '../ballot/codec.js';
import { tagged } from '../ballot/hash.js';
import type { VoterKey } from '../ballot/key.js';

/** A holder is named by pseudonym. */
export type Change = { change: 'arrive' | 'leave' | 'revoke' } | { change: 'grant'; holder: string };

/** What a member signs. The sequence counts their steps from 1, so that no step can be replayed. */
export interface Step {
  chain: string;
  election: string;
  member: string;
  sequence: number;
  change: Change;
}

const CHANGES = ['arrive', 'leave', 'grant', 'revoke'] as const;
const pseudonym = fixed(32);

const variant = (name: Change['change']): Codec<Change> => ({
  read: (from) => (name === 'grant' ? { change: name, holder: pseudonym.read(from) } : { change: name }),
  write(to, value) {
    if (value.change === 'grant') pseudonym.write(to, value.holder);
  },
});

export const changeCodec = enumeration(CHANGES.map(variant), ({ change }) => CHANGES.indexOf(change));

const step = struct<Step>({
  chain: fixed(32),
  election: fixed(16),
  member: pseudonym,
  sequence: u32,
  change: changeCodec,
});

/** Returns the bytes that a member signs. */
export const stepBytes = (value: Step): Uint8Array<ArrayBuffer> => tagged('voting/attendance/v3', step, value);

/** Returns the signature of a step, in hexadecimal. */
export const signStep = async (value: Step, key: VoterKey): Promise<string> => hex(await key.sign(stepBytes(value)));
