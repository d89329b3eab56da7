/** The requests that a voter makes. Nothing that they return is trusted before it is verified. */
import { type Api, type Fetch, responseBody, timeout } from '../api/http.js';
import { problemFrom, problemOf } from '../api/problem.js';
import type { BallotStatus, Receipt } from '../api/types.js';
import type { Selection, SignedBallot } from '../ballot/ballot.js';
import { fromBase64 } from '../ballot/base64.js';
import { chainNumberOf, MAIN_CHAIN } from '../ballot/chains.js';
import type { TrustRoot } from '../ballot/finality.js';

/** After this timeout the outcome is unknown, and the caller must query the status. */
const CAST_TIMEOUT_MS = 15_000;

/** No genesis is longer. */
const MAX_GENESIS_BYTES = 65_536;

/** After `pending`, query the status or resend the same bytes. */
export type Cast = { outcome: 'recorded'; receipt: Receipt } | { outcome: 'pending' };

export interface Entitlement {
  /** Whether the voter may answer each contest. The ballot has `absent()` for the others. */
  contests: boolean[];
  /** Whether the office has marked the voter as having voted on paper. */
  on_paper: boolean;
}

/** Fetches the canonical bytes of the genesis. */
export async function fetchGenesis(baseUrl: string, send: Fetch): Promise<Uint8Array> {
  try {
    const response = await send(new Request(`${baseUrl}/genesis`));
    if (!response.ok) throw problemOf(response, await response.json().catch(() => null));
    return new Uint8Array(await response.arrayBuffer());
  } catch (error) {
    throw problemFrom(error);
  }
}

/** Every method throws `Problem`. A ballot under a certified key goes through `anonymous`: its signature authenticates it. */
export class Gateway {
  constructor(
    private readonly anonymous: Api,
    private readonly signedIn: Api,
    readonly genesis: () => Promise<Uint8Array>,
  ) {}

  /** Fetches the root of trust: the genesis, and the handovers of the election's chain. */
  async trustRoot(election: string, genesis = this.genesis): Promise<TrustRoot> {
    const [bytes, handovers] = await Promise.all([genesis(), this.handovers(election)]);
    return { genesis: bytes, handovers };
  }

  /** Returns the proof that a quorum has certified an election, in base64. */
  async electionProof(id: string): Promise<string> {
    return (await responseBody(this.signedIn.GET('/elections/{id}/proof', { params: { path: { id } } }))).proof;
  }

  /** Returns that proof together with the root of trust. An older gateway sends no root. */
  async electionProofWithRoot(id: string): Promise<{ proof: string; root?: TrustRoot }> {
    const params = { path: { id }, query: { trust_root: true } };
    const { proof, genesis, handovers } = await responseBody(this.signedIn.GET('/elections/{id}/proof', { params }));
    return genesis && handovers ? { proof, root: { genesis: fromBase64(genesis, MAX_GENESIS_BYTES), handovers } } : { proof };
  }

  /** Returns the bytes of a sealed election's charter, in base64. */
  async charter(id: string): Promise<string> {
    return (await responseBody(this.signedIn.GET('/elections/{id}/ceremony', { params: { path: { id } } }))).definition;
  }

  /** Has the voter's key certified for an election. Repeating it with the same key changes nothing. */
  async certifyKey(id: string, key: string): Promise<void> {
    await responseBody(this.signedIn.POST('/elections/{id}/key', { params: { path: { id } }, body: { key } }));
  }

  /** Fetches what the signed-in voter may answer, or the holder of a certified `key`. */
  entitlement(id: string, key?: string): Promise<Entitlement> {
    return responseBody(this.signedIn.GET('/elections/{id}/entitlement', { params: { path: { id }, query: { key } } }));
  }

  /** Casts a ballot. The same bytes count once however often they are sent. With `certify`, its key becomes the voter's first. */
  async submit({ electionId, base64, selections }: SignedBallot, certify?: true): Promise<Cast> {
    const isOpen = selections.every((selection): selection is Selection => selection === 'blank' || !('sealed' in selection));
    const answer = await responseBody(
      (certify ? this.signedIn : this.anonymous).PUT('/votes/{election_id}', {
        params: { path: { election_id: electionId }, query: { certify } },
        // Repeat open selections, so that the gateway can compare them with the bytes.
        body: { ballot: base64, ...(isOpen ? { selections } : {}) },
        signal: timeout(CAST_TIMEOUT_MS),
      }),
    );
    return 'proof' in answer ? { outcome: 'recorded', receipt: answer } : { outcome: 'pending' };
  }

  /** Fetches a ballot's status by hash or code. */
  status(hash: string): Promise<BallotStatus> {
    return responseBody(this.anonymous.GET('/ballots/{hash}', { params: { path: { hash } } }));
  }

  /** Fetches the receipt of a recorded ballot, by hash or code. */
  receipt(hash: string): Promise<Receipt> {
    return responseBody(this.anonymous.GET('/ballots/{hash}/receipt', { params: { path: { hash } } }));
  }

  private async handovers(election: string): Promise<string[]> {
    const chain = await chainNumberOf(election);
    const { epochs } = await responseBody(
      this.anonymous.GET('/network/epochs', { params: { query: chain === MAIN_CHAIN ? {} : { chain } } }),
    );
    return epochs.flatMap(({ handover }) => handover ?? []);
  }
}
