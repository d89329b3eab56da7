import { type Api, type Fetch, responseBody } from '../api/http.js';
import type { Account } from '../api/types.js';

/** The session of a voting link. It has no refresh token: when it expires, the link signs in again. */
export class LinkSession {
  private code = '';
  private token = '';

  constructor(
    private readonly api: Api,
    private readonly electionId: string,
    private readonly fetch: Fetch,
  ) {}

  async begin(code: string): Promise<Account> {
    const session = await responseBody(this.api.POST('/auth/link', { body: { code, election_id: this.electionId } }));
    this.code = code;
    this.token = session.access_token;
    return session.user;
  }

  readonly send: Fetch = async (request) => {
    const response = await this.sendOnce(request.clone());
    if (response.status !== 401) return response;
    await this.begin(this.code);
    return this.sendOnce(request);
  };

  private sendOnce(request: Request): Promise<Response> {
    request.headers.set('authorization', `Bearer ${this.token}`);
    return this.fetch(request);
  }
}
