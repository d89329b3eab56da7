/** A charter: an election's definition and its terms (docs/SPEC.md, 21.1). Without terms, its bytes and digest are the definition's. */
import { sha256 } from '@noble/hashes/sha2.js';

import { type Codec, concat, constant, decode, encode, hex, struct, unhex } from '../ballot/codec.js';
import { type Definition, definition as definitionCodec } from '../ballot/definition.js';
import { formOf } from '../ballot/form.js';
import { prefix, tagged } from '../ballot/hash.js';
import { hasStatutes, NO_STATUTES, type Statutes, termsCodecWith } from '../ballot/statutes.js';
import { type CeremonyRecord, type CeremonySetup, ceremonyRecord, isShort, setupHash } from './ceremony/messages.js';

interface Key {
  /** Whether the trustees hold the short ceremony (21.2). */
  readonly shortCeremony: boolean;
  /** The earlier ceremony whose key the election uses (21.3). */
  readonly sharedKey: CeremonyRecord | null;
}

export interface Terms extends Key, Statutes {}

export interface Charter {
  definition: Definition;
  terms: Terms;
}

export const NO_TERMS: Terms = { shortCeremony: false, sharedKey: null, ...NO_STATUTES };
export const SHORT_CEREMONY: Terms = { ...NO_TERMS, shortCeremony: true };
export const MAX_CHARTER_BYTES = 61_440;

export const termsCodec: Codec<Terms> = /* @__PURE__ */ termsCodecWith<Key>({
  codecs: [constant({ shortCeremony: true }), struct<{ sharedKey: CeremonyRecord }>({ sharedKey: ceremonyRecord })],
  none: NO_TERMS,
  present: ({ shortCeremony, sharedKey }) => [shortCeremony, sharedKey !== null],
});

export const hasKeyTerms = ({ shortCeremony, sharedKey }: Terms): boolean => shortCeremony || sharedKey !== null;

export const hasTerms = (terms: Terms): boolean => hasKeyTerms(terms) || hasStatutes(terms);

/** The terms are optional, so this codec works only at the end of the input. */
const charterCodec: Codec<Charter> = {
  read: (from) => ({ definition: definitionCodec.read(from), terms: from.left > 0 ? termsCodec.read(from) : NO_TERMS }),
  write(to, { definition, terms }) {
    definitionCodec.write(to, definition);
    if (hasTerms(terms)) termsCodec.write(to, terms);
  },
};

/** Decodes the bytes that the API calls `definition`. Throws `Malformed`. */
export const decodeCharter = (bytes: Uint8Array): Charter => decode(charterCodec, bytes, MAX_CHARTER_BYTES);
export const encodeCharter = (charter: Charter): Uint8Array<ArrayBuffer> => encode(charterCodec, charter);

/** Throws a `RangeError` if this version cannot encode the definition. */
export const charterDigest = (charter: Charter): string =>
  hex(sha256(tagged(hasTerms(charter.terms) ? 'voting/election/v2' : 'voting/election/v1', charterCodec, charter)));

/** The election's context on a chain. Throws like {@link charterDigest}. */
export const charterContext = (charter: Charter, chain: string): string =>
  hex(sha256(concat(prefix('voting/election-context/v1'), unhex(chain), unhex(charterDigest(charter)))));

/** Whether an election has a mixed contest, which is a sealed ranking. */
export const isMixed = ({ sealing, contests }: Definition): boolean =>
  sealing !== undefined && contests.some(({ method }) => formOf(method) === 'ranking');

export type Format = 1 | 2 | 3 | 4 | 7 | 8;

/** Whether an election is a meeting or one of its votes, or has proxies. */
export const hasMeetingTerms = ({ proxies, quorum, vote }: Terms): boolean => Boolean(proxies || quorum || vote);

/** The version of the format that a charter needs. */
export function formatOf({ definition, terms }: Charter): Format {
  if (terms.bylaws || terms.striking) return 8;
  return terms.nominations ? 7 : terms.languages ? 4 : hasMeetingTerms(terms) ? 3 : hasTerms(terms) || isMixed(definition) ? 2 : 1;
}

/** Whether a ceremony is the one that makes, or made, the key of this charter's election on `chain`. */
export function hasCeremony(charter: Charter, chain: string, setup: CeremonySetup): boolean {
  const { sealing } = charter.definition;
  const { sharedKey, shortCeremony } = charter.terms;
  const sameTrustees =
    setup.parameters.threshold === sealing?.threshold &&
    setup.parameters.trustees === sealing.trustees.length &&
    setup.trustees.join() === sealing.trustees.map(({ key }) => key).join();
  if (!sameTrustees) return false;
  if (sharedKey) return setupHash(setup) === setupHash(sharedKey.setup);
  return setup.context === charterContext(charter, chain) && isShort(setup) === shortCeremony;
}
