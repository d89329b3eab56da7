/** Who is struck from the roll, and which ties a person has decided (docs/SPEC.md, section 31). */
import { type Codec, constant, enumeration, fixed, names, struct, text, u16, u64, vec } from '../ballot/codec.js';
import type { Definition } from '../ballot/definition.js';
import type { TieDecision } from '../bylaws/types.js';
import type { Entitlement } from './audiences.js';

export const DETERMINATIONS_FORMAT = 8;

export interface StrikeOrder {
  voters: { pseudonym: string; entitlement: Entitlement }[];
  reason: string;
}

export interface TieOrder {
  contest: number;
  decision: TieDecision;
}

export type Determination = StrikeOrder | 'final roll' | TieOrder;

export const determinationCodec: Codec<Determination> = enumeration<Determination>(
  [
    struct<StrikeOrder>({ voters: vec(struct({ pseudonym: fixed(32), entitlement: u64 })), reason: text }),
    constant('final roll'),
    struct<TieOrder>({
      contest: u16,
      decision: struct<TieDecision>({
        purpose: names('election', 'exclusion', 'surplus', 'order'),
        among: vec(u16),
        picked: vec(u16),
        by: text,
      }),
    }),
  ],
  (value) => (value === 'final roll' ? 1 : 'voters' in value ? 0 : 2),
);

/** How many voters one entry has struck, and how many ballots that took out of the count. */
export interface Strike {
  voters: number;
  ballots: number;
  reason: string;
}

/** What an election's determinations have left behind. */
export class Determinations {
  /** The entitlements of the struck voters, by pseudonym. */
  readonly struck = new Map<string, Entitlement>();
  /** The entitlements of those who had no key. They have a place on the roll all the same. */
  readonly withoutKey: Entitlement[] = [];
  readonly strikes: Strike[] = [];
  isRollFinal = false;
  /** Each with the definition as it stood then, because a later withdrawal may end the tie. */
  readonly ties: (TieOrder & { rules: Definition })[] = [];
}
