/**
 * The sign-in state and its tokens.
 *
 * The access token lives in memory. The refresh token is a single-use HttpOnly cookie: using it twice ends the session
 * everywhere. A browser lock therefore serializes refreshes across tabs, and the result is broadcast to the other tabs.
 *
 *   starting ──▶ anonymous ◀──▶ signedIn ──▶ expired ──▶ signedIn (same page, same step)
 *
 * A voting link signs in only its own tab, because other tabs may belong to an account or to another family member.
 */
import { problemFrom } from 'voting-sdk/api/problem';
import type { Account, Session } from 'voting-sdk/api/types';

export type SessionState =
  | { status: 'starting' }
  | { status: 'anonymous' }
  | { status: 'signedIn'; account: Account }
  /** The page keeps its state until the same user signs in again. */
  | { status: 'expired'; account: Account };

/** The API calls that the session needs. */
export interface AuthApi {
  login(email: string, password: string): Promise<Session>;
  refresh(): Promise<Session>;
  enter(link: VotingLink): Promise<Session>;
  /** Returns the address that signs out at the session's provider, if there is one. */
  logout(token: string, everywhere: boolean): Promise<string | void>;
}

/** The contents of a voting link. */
export interface VotingLink {
  /** Omitted for a typed code: the gateway finds the election. */
  electionId?: string;
  code: string;
}

/** Whether this is the token of a short link's session. */
export const isVisit = (code: string | undefined): code is `visit.${string}` => code?.startsWith('visit.') === true;

/** The session's I/O. */
export interface SessionSeams {
  api: AuthApi;
  /** Runs the task while no other tab runs one. */
  exclusive<T>(task: () => Promise<T>): Promise<T>;
  /** To and from the other tabs. */
  channel: { postMessage(message: TabMessage): void; onmessage: ((event: MessageEvent<TabMessage>) => void) | null };
  /** Whether a user was signed in at the last visit. Not a secret. */
  hint: { get(): boolean; set(value: boolean): void };
  /** The link that this tab was opened with. */
  link: { get(): VotingLink | null; set(link: VotingLink | null): void };
  now(): number;
}

export type TabMessage = { kind: 'session'; session: Session; isSignIn?: boolean } | { kind: 'ended' };

/** A token with less time left than this is refreshed before it is used. */
const FRESH_MS = 30_000;

interface Access {
  token: string;
  until: number;
}

export class SessionService {
  /** The link's code with which this tab could not stay signed in. A short link's still leads back to its application. */
  refusedCode: string | undefined;
  private state: SessionState = { status: 'starting' };
  private access: Access | null = null;
  private refreshing: Promise<string | null> | null = null;
  /** The sign-in that `enterAhead` started. */
  private ahead: { code: string; account: Promise<Account> } | null = null;
  private readonly listeners = new Set<() => void>();
  private readonly signInListeners = new Set<() => void>();

  constructor(private readonly seams: SessionSeams) {
    seams.channel.onmessage = ({ data }) => {
      if (this.seams.link.get()) return;
      if (data.kind === 'ended') return this.end({ status: 'anonymous' });
      const isSamePerson = this.state.status === 'signedIn' && this.state.account.id === data.session.user.id;
      this.adopt(data.session);
      if (data.isSignIn && isSamePerson) for (const listener of this.signInListeners) listener();
    };
  }

  readonly current = (): SessionState => this.state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Reports when the same person signs in again in another tab. Unlike a refresh, that brings a confirmed token. */
  onSignInElsewhere(listener: () => void): () => void {
    this.signInListeners.add(listener);
    return () => this.signInListeners.delete(listener);
  }

  /** Restores the previous session, if any. `isCutOff` means that there may be one, but the gateway is unreachable. */
  async start(): Promise<{ isCutOff: boolean }> {
    let isCutOff = false;
    if (this.state.status !== 'starting') return { isCutOff };
    if (this.seams.link.get() || this.seams.hint.get()) {
      await this.refresh().catch((error: unknown) => {
        isCutOff = problemFrom(error).isUnanswered;
      });
    }
    if (this.current().status === 'starting') this.change({ status: 'anonymous' });
    return { isCutOff };
  }

  /** Signs in with a password. Throws `FactorNeeded` or `Problem`. */
  login(email: string, password: string): Promise<Account> {
    return this.begin(() => this.seams.api.login(email, password));
  }

  /** Adopts the account session that a request returns, and drops any voting link. */
  async begin(ask: () => Promise<Session>): Promise<Account> {
    const session = await this.seams.exclusive(ask);
    this.seams.link.set(null);
    this.adopt(session);
    this.seams.channel.postMessage({ kind: 'session', session, isSignIn: true });
    return session.user;
  }

  /** Signs in with the access code of a voting link. Throws `Problem`. */
  async enter(link: VotingLink): Promise<Account> {
    const { ahead } = this;
    this.ahead = null;
    if (ahead?.code === link.code) return ahead.account;
    const session = await this.seams.api.enter(link);
    // A short link expires within minutes, so the tab keeps its token instead.
    this.seams.link.set({ code: isVisit(session.access_token) ? session.access_token : link.code, electionId: session.user.election_id });
    this.adopt(session);
    return session.user;
  }

  /** Starts `enter` before the page has loaded. The next `enter` with the same code reuses the result. */
  enterAhead(link: VotingLink): Promise<Account> {
    const account = this.enter(link);
    this.ahead = { code: link.code, account };
    return account;
  }

  /** Signs out here, or on every device, and returns the provider's address for signing out. Throws `Problem` if the request fails. */
  async logout(everywhere: boolean): Promise<string | void> {
    if (this.seams.link.get()) return this.end({ status: 'anonymous' });
    const token = await this.token();
    const ignoreEnded = (error: unknown): void => {
      if (problemFrom(error).status !== 401) throw error;
    };
    const providerUrl = token === null ? undefined : await this.seams.api.logout(token, everywhere).catch(ignoreEnded);
    this.end({ status: 'anonymous' });
    this.seams.channel.postMessage({ kind: 'ended' });
    return providerUrl;
  }

  /** The code of the voting link that this tab is signed in with. */
  readonly linkCode = (): string | undefined => this.seams.link.get()?.code;

  /** Discards an expired session. */
  readonly abandon = (): void => this.end({ status: 'anonymous' });

  /** A token good for the next request; null when nobody is signed in. */
  async token(): Promise<string | null> {
    if (this.state.status !== 'signedIn') return null;
    return this.isFresh() && this.access ? this.access.token : this.refresh();
  }

  /** Returns a token newer than `spent`, or null if the session has ended. Throws `Problem` if the request fails. */
  async refresh(spent: string | null = null): Promise<string | null> {
    this.refreshing ??= this.seams
      .exclusive(() => this.rotate(spent))
      .finally(() => {
        this.refreshing = null;
      });
    const token = await this.refreshing;
    // A concurrent refresh may have returned the very token that this caller knows is spent.
    return token !== null && token === spent ? this.refresh(spent) : token;
  }

  /** Marks the session as expired. */
  readonly expire = (): void => {
    if (this.state.status === 'signedIn') this.end({ status: 'expired', account: this.state.account });
  };

  private async rotate(spent: string | null): Promise<string | null> {
    // Another tab may have refreshed while this one waited for its turn.
    if (this.access && this.access.token !== spent && this.isFresh()) return this.access.token;
    // The session ended meanwhile. Another request would only make the page forget the account.
    if (this.state.status === 'expired' || this.state.status === 'anonymous') return null;
    try {
      const link = this.seams.link.get();
      const session = await (link ? this.seams.api.enter(link) : this.seams.api.refresh());
      this.adopt(session);
      if (!link) this.seams.channel.postMessage({ kind: 'session', session });
      return session.access_token;
    } catch (error) {
      if (problemFrom(error).status !== 401) throw error;
      this.refusedCode = this.linkCode();
      if (this.state.status === 'starting') this.end({ status: 'anonymous' });
      else this.expire();
      return null;
    }
  }

  private isFresh(): boolean {
    return this.access !== null && this.access.until - this.seams.now() > FRESH_MS;
  }

  private adopt(session: Session): void {
    this.refusedCode = undefined;
    this.access = { token: session.access_token, until: Date.parse(session.expires_at) };
    if (!this.seams.link.get()) this.seams.hint.set(true);
    // Name and roles may have changed since.
    const known = this.state.status === 'signedIn' && JSON.stringify(this.state.account) === JSON.stringify(session.user);
    if (!known) this.change({ status: 'signedIn', account: session.user });
  }

  private end(state: SessionState): void {
    this.access = null;
    if (this.seams.link.get()) this.seams.link.set(null);
    else this.seams.hint.set(false);
    this.change(state);
  }

  private change(state: SessionState): void {
    this.state = state;
    for (const listener of this.listeners) listener();
  }
}
