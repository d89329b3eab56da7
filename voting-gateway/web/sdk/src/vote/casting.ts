/** Connects the state machine of `cast.ts` to a gateway and a wallet. The web application and `Voter` both cast through this. */
import { Problem, problemFrom } from '../api/problem.js';
import type { Election, Receipt } from '../api/types.js';
import type { Selection, SignedBallot } from '../ballot/ballot.js';
import type { Booth } from './booth.js';
import { CastRun } from './run.js';
import type { CertifiedSealing } from './sealed/certified.js';
import type { SealedVoting } from './sealed/voting.js';

/** The side that faces the voter. It is asked anew for each ballot. */
export interface Paper {
  election(): Election;
  selections(): Selection[];
  /** Loads the code for sealed elections, which open ones do without. */
  sealedVoting(booth: Booth): Promise<SealedVoting>;
  /** Reports the verified key to which a ballot was sealed. */
  onSealed?(certified: CertifiedSealing): void;
  /** The ballot is being sent, so the choices are no longer needed. */
  onConfirmed?(): void;
  /** Reports every receipt, even an invalid one: it is evidence against the gateway. */
  onReceipt?(receipt: Receipt): void;
}

export interface Casting {
  run: CastRun;
  /** Drops the choices and the randomness of a sealed ballot. */
  forget(): void;
}

const loadVerifier = () => import('../ballot/receipt.js');

export function createCasting(given: Booth, paper: Paper): Casting {
  const { accountId, gateway, wallet, trusted } = given;
  let isCertified = Boolean(given.ownKey);
  const hasNoKey = (): boolean => !isCertified && !paper.election().my_key;
  const booth = { ...given, hasNoKey };
  const certify = async ({ electionId }: SignedBallot): Promise<void> => {
    await gateway.certifyKey(electionId, (await wallet.voterKey(accountId, electionId)).publicKey);
    isCertified = true;
  };
  let sealed: SealedVoting | undefined;
  const forget = (): void => sealed?.forget();
  const run = new CastRun({
    async prepare() {
      const election = paper.election();
      // Load this before casting, so that verifying the receipt needs no further request.
      void loadVerifier();
      if (!election.sealing) {
        const selections = paper.selections();
        const [{ signOpen }, proof] = await Promise.all([
          import('./open.js'),
          given.electionProof?.() ?? gateway.electionProof(election.id),
          // Signing would load this one round trip later.
          import('../ballot/definition.js'),
        ]);
        return signOpen(booth, election, proof, selections);
      }
      const loaded = await paper.sealedVoting(booth);
      sealed ??= loaded;
      const { ballot, certified } = await sealed.seal(election, paper.selections());
      paper.onSealed?.(certified);
      return ballot;
    },
    async open() {
      if (!sealed) throw new Problem({ code: 'seal_failed', status: 422 });
      return sealed.open(paper.selections());
    },
    forget() {
      forget();
      paper.onConfirmed?.();
    },
    save: (ballot) => wallet.pending.save(accountId, ballot),
    clear: (ballot) => wallet.pending.clear(accountId, ballot.electionId),
    async send(ballot) {
      if (hasNoKey()) {
        try {
          return await gateway.submit(ballot, true);
        } catch (error) {
          // The gateway is too old to certify a key this way, or another device has been quicker.
          if (problemFrom(error).code !== 'key_not_certified') throw error;
          await certify(ballot);
        }
      }
      try {
        return await gateway.submit(ballot);
      } catch (error) {
        if (!given.reinstateKey || problemFrom(error).code !== 'key_replaced') throw error;
        // If another device has replaced the key, this is refused in the same way.
        await given.reinstateKey();
        return gateway.submit(ballot);
      }
    },
    status: (ballot) => gateway.status(ballot.hash),
    receipt: (ballot) => gateway.receipt(ballot.hash),
    async verify(receipt, ballot) {
      isCertified = true;
      const { checkReceipt } = await loadVerifier();
      const check = await checkReceipt(receipt.proof, await trusted(Infinity), ballot.bytes);
      // The authorities may have changed since they were fetched.
      return check.reason === 'other_chain' ? checkReceipt(receipt.proof, await trusted(0), ballot.bytes) : check;
    },
    storeReceipt: (receipt) => paper.onReceipt?.(receipt),
  });
  return { run, forget };
}
