/**
 * The voter's cryptography: holds keys, signs ballots and verifies receipts. It follows docs/SPEC.md byte for byte and makes no
 * requests.
 */
export type { BallotContent, Selection, SignedBallot } from './ballot';
export { normalizeCode } from './code';
export { pending } from './pending';
export { checkReceipt, type ReceiptCheck, type TrustRoot } from './receipt';
