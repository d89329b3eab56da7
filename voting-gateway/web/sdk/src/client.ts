import { type Api, createApi, type Fetch, overNetwork, responseBody, timedFetch } from './api/http.js';
import { Problem } from './api/problem.js';
import type { Receipt } from './api/types.js';
import { Malformed } from './ballot/codec.js';
import type { TrustRoot } from './ballot/finality.js';
import { decodeGenesis, genesisDigest } from './ballot/genesis.js';
import type { ReceiptCheck } from './ballot/receipt.js';
import { Member } from './meeting/member.js';
import type { Booth } from './vote/booth.js';
import { enterWith } from './vote/enter.js';
import { type Fate, fateOf } from './vote/fate.js';
import { fetchGenesis, Gateway } from './vote/gateway.js';
import { parseLink } from './vote/link.js';
import { LinkSession } from './vote/linkSession.js';
import { checkSavedReceipt } from './vote/receipts.js';
import { type CheckedSeal, checkSeal } from './vote/sealed/check.js';
import { parseSealTest } from './vote/sealed/sealTest.js';
import { textWallet } from './vote/textWallet.js';
import type { Wallet } from './vote/wallet.js';
import { Voter } from './voter.js';

export interface ClientOptions {
  /** By default, keys and unconfirmed ballots are kept in memory. */
  wallet?: Wallet;
  /** Sends a request. The default is the global `fetch`, with a timeout. */
  fetch?: Fetch;
  /** Lets `api` read a members-only election. It follows `#pass=` in a viewing link. A voter's link needs none. */
  pass?: string;
}

/** A gateway that need not be trusted: every proof is checked against one genesis. Methods throw `Problem`. */
export class Client {
  /** The generated client, without a session. Its responses are not verified. */
  readonly api: Api;
  private readonly url: string;
  private readonly wallet: Wallet;
  private readonly send: Fetch;
  private pinned: string | undefined;

  constructor(url: string | URL, { wallet = textWallet(), fetch = timedFetch, pass }: ClientOptions = {}) {
    this.url = new URL(url).href.replace(/\/$/, '');
    this.wallet = wallet;
    // Browsers refuse to run their `fetch` as a method of another object.
    this.send = overNetwork(async (request) => {
      if (pass) request.headers.set('x-election-pass', pass);
      return fetch(request);
    });
    this.api = createApi(this.url, this.send);
  }

  /** Accepts only the network with this genesis digest. Without it, the client pins the first one that the gateway shows. */
  pin(digest: string): this {
    if (!/^[0-9a-f]{64}$/i.test(digest))
      throw new Problem({ code: 'invalid_pin', status: 422, detail: 'a genesis digest is 64 hexadecimal digits' });
    this.pinned = digest.toLowerCase();
    return this;
  }

  /** Signs in with a voting link or a short link. Requests go to this client's gateway, whichever host the link names. */
  async withLink(link: string): Promise<Voter> {
    const { booth, signedIn, id } = await this.signIn(link);
    return new Voter(booth, async () => {
      const election = await responseBody(signedIn.GET('/elections/{id}', { params: { path: { id } } }));
      if (election.id !== id)
        throw new Problem({ code: 'wrong_context', status: 422, detail: 'the gateway shows another election than the link names' });
      return election;
    });
  }

  /** Signs in with the voting link of a meeting, or of an election that allows proxies. */
  async asMember(link: string): Promise<Member> {
    const { booth, signedIn, id } = await this.signIn(link);
    return new Member(booth, signedIn, id);
  }

  /** Returns the generated client with a voting link's session, for example to download the bundle of a members-only election. */
  async apiFor(link: string): Promise<Api> {
    return (await this.signIn(link)).signedIn;
  }

  /** Verifies a saved receipt. Without the ballot's bytes, that proves the place of its entry in the ledger, but not what the entry is. */
  async verify(receipt: Pick<Receipt, 'proof'>): Promise<ReceiptCheck> {
    const check = await checkSavedReceipt(new Gateway(this.api, this.api, () => this.genesis()), receipt);
    if (check.verdict === 'recorded') return check;
    throw new Problem({ code: 'receipt_invalid', status: 422, detail: `the receipt is invalid: ${check.reason}` });
  }

  /**
   * Asks whether a recorded ballot counts, and if not, why. The answer is the gateway's word. It is undefined if the gateway does
   * not have the ballot, or is too old to say.
   */
  async fate({ ballot_hash: hash }: Pick<Receipt, 'ballot_hash'>): Promise<Fate | undefined> {
    return fateOf(await new Gateway(this.api, this.api, () => this.genesis()).status(hash));
  }

  /**
   * Checks a test of the seal that another device has made, given as its link or the text of its file. The test is not sent.
   * Throws `other_seal` if the ballot held something else.
   */
  async checkSeal(link: string): Promise<CheckedSeal> {
    const test = parseSealTest(link);
    const id = test.plain.election;
    const gateway = new Gateway(this.api, this.api, () => this.genesis());
    const election = await responseBody(this.api.GET('/elections/{id}', { params: { path: { id } } }));
    return checkSeal(test, election, {
      gateway,
      trusted: () => gateway.trustRoot(id),
      isKnownNetwork: (digest) => digest === this.pinned,
    });
  }

  private async signIn(link: string): Promise<{ booth: Booth; signedIn: Api; id: string }> {
    const parsed = parseLink(link);
    if (!parsed) throw new Problem({ code: 'invalid_link', status: 422, detail: 'a voting link ends in /vote/ELECTION#SECRET' });
    const { electionId: id, secret } = parsed;
    // A gateway of another network must not learn the access code.
    const genesis = await this.genesis();
    const session = new LinkSession(this.api, id, this.send);
    const account = await enterWith(this.wallet, id, secret, (code) => session.begin(code));

    const signedIn = createApi(this.url, session.send);
    const gateway = new Gateway(this.api, signedIn, async () => genesis);
    let root: TrustRoot | undefined;
    const trusted = async (staleTime: number): Promise<TrustRoot> => {
      if (!root || staleTime !== Infinity) root = await gateway.trustRoot(id);
      return root;
    };
    const booth = {
      accountId: account.id,
      gateway,
      wallet: this.wallet,
      trusted,
      isKnownNetwork: (digest: string) => digest === this.pinned,
    };
    return { booth, signedIn, id };
  }

  /** Fetches the genesis, and compares it with the pin. */
  private async genesis(): Promise<Uint8Array> {
    const bytes = await fetchGenesis(this.url, this.send);
    const digest = await digestOf(bytes);
    this.pinned ??= digest;
    if (digest === this.pinned) return bytes;
    throw new Problem({
      code: 'other_network',
      status: 422,
      detail: `the gateway shows the genesis ${digest}, but ${this.pinned} is pinned`,
    });
  }
}

function digestOf(genesis: Uint8Array): Promise<string> {
  try {
    return genesisDigest(decodeGenesis(genesis));
  } catch (error) {
    throw error instanceof Malformed
      ? new Problem({ code: 'not_understood', status: 422, detail: `the genesis is malformed: ${error.message}` })
      : error;
  }
}
