/** What most programs need. The README opens with an example. */
export { hasFixedDates } from './api/dates.js';
export { type Api, createApi, type Fetch, responseBody } from './api/http.js';
export { translated } from './api/languages.js';
export { Problem } from './api/problem.js';
export { Scale } from './api/scale.js';
export { hasWeakThreshold, SERVER_TRUSTEE, type SecrecyLevel, secrecyLevel } from './api/secrecy.js';
export type { Election, Receipt, Schemas } from './api/types.js';
export type { ReceiptCheck } from './ballot/receipt.js';
export { Choice } from './choice.js';
export { Client, type ClientOptions } from './client.js';
export type { Member } from './meeting/member.js';
export type { Holder, Mandate, Standing } from './meeting/standing.js';
export { type FallbackWallet, fallbackWallet } from './vote/fallbackWallet.js';
export { parseReceipt } from './vote/receipts.js';
export type { CheckedSeal } from './vote/sealed/check.js';
export { type TextStore, textWallet } from './vote/textWallet.js';
export { browserWallet, type Wallet } from './vote/wallet.js';
export type { CastOptions, Voter } from './voter.js';
