/** Connects the state machine of `cast.ts` to a gateway and a wallet. The web application and `Voter` both cast through this. */
import { Problem, problemFrom } from '../api/problem.js';
import type { Election, Receipt } from '../api/types.js';
import type { Selection, SignedBallot } from '../ballot/ballot.js';
import type { Booth } from './booth.js';
import type { CastSeams } from './run.js';
import type { CertifiedSealing } from './sealed/certified.js';
import type { SealedVoting } from './sealed/voting.js';

/** A ballot as the voter has filled it in. */
export interface Paper {
  election: Election;
  selections: Selection[];
}

export interface CastHooks {
  /** Loads the code for sealed elections, which open ones do without. */
  sealedVoting(booth: Booth): Promise<SealedVoting>;
  /** Reports the verified key to which a ballot was sealed. */
  onSealed?(certified: CertifiedSealing): void;
  /** Reports every receipt, even an invalid one: it is evidence against the gateway. */
  onReceipt?(receipt: Receipt): void;
}

const loadVerifier = () => import('../ballot/receipt.js');

/** Returns the seams for one ballot. One that is resumed has no paper. */
export function castSeams(given: Booth, filled: Paper | undefined, hooks: CastHooks): CastSeams {
  const { accountId, gateway, wallet, trusted } = given;
  let isCertified = Boolean(given.ownKey);
  const hasNoKey = (): boolean => !isCertified && (given.hasNoKey?.() ?? false);
  const booth = { ...given, hasNoKey };
  const certify = async ({ electionId }: SignedBallot): Promise<void> => {
    await gateway.certifyKey(electionId, (await wallet.voterKey(accountId, electionId)).publicKey);
    isCertified = true;
  };
  let sealed: SealedVoting | undefined;
  let paper = filled;
  const currentPaper = (): Paper => {
    if (paper) return paper;
    sealed?.forget();
    throw new Problem({ code: 'seal_failed', status: 422, detail: 'the choices have been dropped' });
  };
  return {
    async prepare() {
      const { election, selections } = currentPaper();
      if (!election.sealing) {
        const [{ signOpen }, proof] = await Promise.all([
          import('./open.js'),
          given.electionProof?.() ?? gateway.electionProof(election.id),
          // Verifying the receipt then needs no further request.
          loadVerifier(),
        ]);
        return signOpen(booth, election, proof, selections);
      }
      const [loaded] = await Promise.all([hooks.sealedVoting(booth), loadVerifier()]);
      sealed ??= loaded;
      const { ballot, certified } = await sealed.seal(election, selections);
      // The voter may have gone back meanwhile, and the thread must not outlive their choices.
      currentPaper();
      hooks.onSealed?.(certified);
      return ballot;
    },
    async open() {
      if (!sealed) throw new Problem({ code: 'seal_failed', status: 422 });
      return sealed.open(currentPaper().selections);
    },
    forget() {
      paper = undefined;
      sealed?.forget();
    },
    save: (ballot) => wallet.pending.save(accountId, ballot),
    async clear({ electionId, hash }) {
      // Another tab may have stored a ballot of its own since.
      const stored = await wallet.pending.load(accountId, electionId);
      if (stored?.hash === hash) await wallet.pending.clear(accountId, electionId);
    },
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
    storeReceipt: (receipt) => hooks.onReceipt?.(receipt),
    isOffline: () => globalThis.navigator?.onLine === false,
  };
}
