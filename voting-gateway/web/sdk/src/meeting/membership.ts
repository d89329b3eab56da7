/** One member's dealings with a meeting, or with an election that allows proxies. One key signs all their steps and ballots. */
import { type Api, responseBody } from '../api/http.js';
import { Problem, problemFrom } from '../api/problem.js';
import type { Election } from '../api/types.js';
import type { VoterKey } from '../ballot/key.js';
import type { Booth } from '../vote/booth.js';
import { certifiedKey } from '../vote/ownKey.js';
import { type Change, signStep } from './attendance.js';
import { type Holder, IN_PERSON, type NewRepresentative, type Standing } from './standing.js';

/** Refusals that mean that the door recorded a step at the same moment. */
const OVERTAKEN = new Set(['step_sequence', 'no_change']);

/** The name under which wallets and stores keep what belongs to one mandate. */
export const ownerOf = (accountId: string, proxy: number): string => (proxy === IN_PERSON ? accountId : `${accountId}/${proxy}`);

/** Every method throws `Problem`. Repeating a step is harmless. */
export class Membership {
  constructor(
    readonly booth: Booth,
    /** Sends the member's session. */
    protected readonly api: Api,
    /** The meeting or election. */
    readonly id: string,
  ) {}

  /** Fetches the member's attendance and proxies, and the ballots that they may cast now. */
  standing(): Promise<Standing> {
    return responseBody(this.api.GET('/elections/{id}/me', { params: { path: { id: this.id } } }));
  }

  /** Fetches one of the meeting's votes, or the election itself. It is verified before a ballot is signed. */
  async election(id = this.id): Promise<Election> {
    const election = await responseBody(this.api.GET('/elections/{id}', { params: { path: { id } } }));
    if (election.id === id) return election;
    throw new Problem({ code: 'wrong_context', status: 422, detail: 'the gateway shows another election than the one asked for' });
  }

  /** Finds people to whom a proxy can be granted, by at least two letters of their name. */
  async findHolders(name: string): Promise<Holder[]> {
    const params = { path: { id: this.id }, query: { q: name } };
    return (await responseBody(this.api.GET('/elections/{id}/holders', { params }))).members;
  }

  /** Lists the holders who need no search: the chair if they take proxies, and the outsiders whom this member has named. */
  async offeredHolders(): Promise<Holder[]> {
    return (await responseBody(this.api.GET('/elections/{id}/holders', { params: { path: { id: this.id } } }))).members;
  }

  /** Names someone who is not a member, where the meeting's rules allow that. They hold nothing until `grantProxy` follows. */
  nameRepresentative(body: NewRepresentative): Promise<Holder> {
    return responseBody(this.api.POST('/elections/{id}/me/representatives', { params: { path: { id: this.id } }, body }));
  }

  checkIn(): Promise<Standing> {
    return this.take({ change: 'arrive' });
  }

  checkOut(): Promise<Standing> {
    return this.take({ change: 'leave' });
  }

  /** Grants a proxy, and ends any earlier one. */
  grantProxy({ pseudonym }: Pick<Holder, 'pseudonym'>): Promise<Standing> {
    return this.take({ change: 'grant', holder: pseudonym });
  }

  revokeProxy(): Promise<Standing> {
    return this.take({ change: 'revoke' });
  }

  /** Ends one of the proxies that the standing `holds`, and has its member told. A ballot that was cast under it stays. */
  declineProxy(number: number): Promise<Standing> {
    return responseBody(
      this.api.POST('/elections/{id}/me/proxies/{number}/decline', { params: { path: { id: this.id, number } } }),
    );
  }

  /** Returns the booth for the ballots of one mandate. `certified` is the key in the member's standing. */
  boothFor(proxy: number, certified: string | undefined): Booth {
    const { accountId, gateway, wallet } = this.booth;
    const reinstateKey = async () => gateway.certifyKey(this.id, (await wallet.voterKey(accountId, this.id)).publicKey);
    return { ...this.booth, accountId: ownerOf(accountId, proxy), ownKey: () => this.key(certified), reinstateKey };
  }

  /** Returns the wallet's key. It asks for a certification only if the ledger has another, or none. */
  private async key(certified: string | undefined): Promise<VoterKey> {
    const key = await this.booth.wallet.voterKey(this.booth.accountId, this.id);
    return key.publicKey === certified ? key : certifiedKey(this.booth, { id: this.id, my_key: certified });
  }

  private async take(change: Change): Promise<Standing> {
    try {
      return await this.send(change);
    } catch (error) {
      if (!OVERTAKEN.has(problemFrom(error).code)) throw error;
    }
    return this.send(change).catch((error: unknown) => {
      if (problemFrom(error).code === 'no_change') return this.standing();
      throw error;
    });
  }

  private async send(change: Change): Promise<Standing> {
    const [{ chain }, standing] = await Promise.all([this.election(), this.standing()]);
    const { pseudonym: member, next_sequence: sequence } = standing;
    const key = await this.key(standing.key);
    const signature = await signStep({ chain, election: this.id, member, sequence, change }, key);
    const body = { ...change, sequence, key: key.publicKey, signature };
    return responseBody(this.api.POST('/elections/{id}/attendance', { params: { path: { id: this.id } }, body }));
  }
}
