import type { TrustRootSource } from '../ballot/finality.js';
import type { VoterKey } from '../ballot/key.js';
import type { Gateway } from './gateway.js';
import type { Wallet } from './wallet.js';

/** Everything that one signed-in voter needs to vote in one election. */
export interface Booth {
  accountId: string;
  gateway: Gateway;
  wallet: Wallet;
  trusted: TrustRootSource;
  /** Fetches the election's proof, in place of `gateway`. */
  electionProof?(): Promise<string>;
  /** Whether a genesis digest is the pinned one. */
  isKnownNetwork(genesis: string): boolean;
  /** Returns the certified key, where that is not the account's key for this election: in a meeting, or by proxy. */
  ownKey?(): Promise<VoterKey>;
  /** Vouches for that key with the voter's session. After their link was replaced, the gateway refuses it until then. */
  reinstateKey?(): Promise<unknown>;
  /** Whether the voter has no key at the gateway, so that their ballot can bring one along. */
  hasNoKey?(): boolean;
}
