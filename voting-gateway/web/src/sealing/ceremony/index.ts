/**
 * The key ceremony of a sealed election: t of n trustees make a key that none of them knows (docs/SPEC.md, 20.3).
 *
 * ```text
 * Ceremony.replay(record)      the public state; throws a CeremonyRefusal that names event and trustee
 * Dealer.ofKey(setup, key)     a trustee: nextStep(ceremony), and finish(ceremony), its share of the key
 * ```
 */
export { Dealer, shareMatches, readKeyFile, type KeyShare, writeKeyFile } from './dealer';
export { decodeRecord, encodeRecord, signedMessage } from './messages';
export { CeremonyRefusal, DealerError } from './refusal';
export { Ceremony, type CeremonyPhase, type TrusteeKey } from './state';
