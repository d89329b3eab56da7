/** The bytes of a ballot (docs/SPEC.md, section 10). A page that only resumes a ballot needs these, and not the code that makes one. */
import { toBase64 } from './base64.js';
import { codeOfHash } from './code.js';
import { type Codec, constant, decode, enumeration, fixed, Malformed, struct, u16, u32, vec } from './codec.js';
import { digest } from './hash.js';
import { type SealedSelection, sealedSelection } from './sealed.js';

/** A voter's choice in one contest, in the API's form. Options are indices from 0; rankings are best first. */
export type Selection = 'blank' | { marks: number[] } | { scores: [number, number][] } | { ranking: number[][] };

/** A selection on a ballot: plain or encrypted. */
export type BallotSelection = Selection | { sealed: SealedSelection };

/** The signed part of a ballot. */
export interface BallotContent {
  election: string;
  /** Binds the ballot to one definition in one chain, and in a sealed election also to H_E. */
  context: string;
  voter: string;
  sequence: number;
  selections: BallotSelection[];
}

/** A signed ballot. Resending it is safe: the same bytes count once. */
export interface SignedBallot {
  electionId: string;
  /** The encoded content, followed by the signature. */
  bytes: Uint8Array;
  base64: string;
  /** Digest of the content, which identifies the ballot. */
  hash: string;
  /** The short form of the hash that voters note down. */
  code: string;
  selections: BallotSelection[];
  /** The key that signed it. */
  voter: string;
  madeAt: string;
}

export const TAG = 'voting/ballot/v1';
/** Longest ballot in bytes. */
export const MAX_BALLOT_BYTES = 61_440;
const SIGNATURE_BYTES = 64;
/** Set where an option shares the rank of the one before it. */
const SHARED = 0x8000;
/** A rank that nobody is given. */
export const SKIPPED = 0x7fff;

export const ranking: Codec<number[][]> = {
  read(from) {
    const tiers: number[][] = [];
    for (const entry of vec(u16).read(from)) {
      const option = entry & ~SHARED;
      if ((entry & SHARED) === 0) tiers.push(option === SKIPPED ? [] : [option]);
      else if (option === SKIPPED || !tiers.at(-1)?.length) throw new Malformed('a rank is shared with nobody');
      else tiers.at(-1)?.push(option);
    }
    return tiers;
  },
  write(to, tiers) {
    const value = tiers.slice(0, tiers.findLastIndex((tier) => tier.length > 0) + 1);
    const entries = value.map((tier) => [...tier].sort((one, other) => one - other));
    vec(u16).write(
      to,
      entries.flatMap((tier) => (tier.length === 0 ? [SKIPPED] : tier.map((option, at) => (at > 0 ? option | SHARED : option)))),
    );
  },
};

const score: Codec<[number, number]> = {
  read: (from) => [u16.read(from), u16.read(from)],
  write(to, [option, points]) {
    u16.write(to, option);
    u16.write(to, points);
  },
};

const selection: Codec<BallotSelection> = enumeration<BallotSelection>(
  [
    constant('blank'),
    struct<{ marks: number[] }>({ marks: vec(u16) }),
    struct<{ scores: [number, number][] }>({ scores: vec(score) }),
    struct<{ ranking: number[][] }>({ ranking }),
    struct<{ sealed: SealedSelection }>({ sealed: sealedSelection }),
  ],
  (value) => (value === 'blank' ? 0 : 'marks' in value ? 1 : 'scores' in value ? 2 : 'ranking' in value ? 3 : 4),
);

export const ballotContent: Codec<BallotContent> = struct<BallotContent>({
  election: fixed(16),
  context: fixed(32),
  voter: fixed(32),
  sequence: u32,
  selections: vec(selection),
});

/** Parses a signed ballot without verifying the signature. Throws `Malformed`. */
export async function parseSignedBallot(bytes: Uint8Array, madeAt: string): Promise<SignedBallot> {
  const value = decode(ballotContent, bytes.subarray(0, Math.max(0, bytes.length - SIGNATURE_BYTES)), MAX_BALLOT_BYTES);
  const hash = await digest(TAG, ballotContent, value);
  return {
    electionId: value.election,
    bytes,
    base64: toBase64(bytes),
    hash,
    code: codeOfHash(hash),
    selections: value.selections,
    voter: value.voter,
    madeAt,
  };
}
