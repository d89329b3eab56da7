import { describe, expect, it } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import type { Session } from 'voting-sdk/api/types';
import { SessionService, type SessionSeams, type TabMessage, type VotingLink } from './session';

const user = { id: 'a1', email: 'alice@example.com', name: 'Alice', roles: ['voter'] };
const NOW = Date.parse('2030-01-01T12:00:00Z');
const session = (n: number, minutes = 10): Session => ({
  access_token: `token-${n}`,
  expires_at: new Date(NOW + minutes * 60_000).toISOString(),
  user,
});

/** A gateway whose refresh token is spent by using it, shared by tabs as a cookie is. */
class Gateway {
  issued = 0;
  spent = new Set<number>();
  cookie = 0;
  ended = false;
  refreshes = 0;
  offline = false;
  code = 'good';

  login = async (): Promise<Session> => {
    this.cookie = ++this.issued;
    return session(this.issued);
  };
  refresh = async (): Promise<Session> => {
    this.refreshes++;
    const used = this.cookie;
    await Promise.resolve();
    if (this.offline) throw new Problem({ code: 'network', status: 0 });
    if (this.ended || this.spent.has(used)) {
      this.ended = true;
      throw new Problem({ code: 'refresh_reused', status: 401 });
    }
    this.spent.add(used);
    this.cookie = ++this.issued;
    return session(this.issued);
  };
  enter = async ({ code }: VotingLink): Promise<Session> => {
    if (code !== this.code) throw new Problem({ code: 'access_code_replaced', status: 401 });
    return { access_token: `link-${code}`, expires_at: session(0).expires_at, user: { ...user, id: 'voter', election_id: 'e1' } };
  };
  logout = async (): Promise<void> => {
    this.ended = true;
  };
}

/** Tabs of one browser: one cookie, one lock, one channel, one hint. */
function browser(gateway: Gateway) {
  let hinted = false;
  let clock = NOW;
  let queue: Promise<unknown> = Promise.resolve();
  const channels: SessionSeams['channel'][] = [];
  const tab = (): SessionService => {
    const channel: SessionSeams['channel'] = {
      onmessage: null,
      postMessage(message: TabMessage) {
        for (const other of channels) {
          if (other !== channel) other.onmessage?.({ data: message } as MessageEvent<TabMessage>);
        }
      },
    };
    channels.push(channel);
    let link: VotingLink | null = null;
    return new SessionService({
      api: gateway,
      channel,
      hint: { get: () => hinted, set: (value) => void (hinted = value) },
      link: { get: () => link, set: (value) => void (link = value) },
      now: () => clock,
      exclusive: (task) => {
        const turn = queue.then(task);
        queue = turn.catch(() => null);
        return turn;
      },
    });
  };
  return { tab, later: (ms: number) => void (clock += ms), hinted: () => hinted };
}

describe('session', () => {
  it('asks nobody when nobody was signed in', async () => {
    const gateway = new Gateway();
    const tab = browser(gateway).tab();
    await tab.start();
    expect(tab.current()).toEqual({ status: 'anonymous' });
    expect(gateway.refreshes).toBe(0);
  });

  it('tells the same person’s new sign-in in another tab from a refresh, and from another person’s', async () => {
    const { tab } = browser(new Gateway());
    const [one, two] = [tab(), tab()];
    await one.login('alice@example.com', 'alicepass');
    let signIns = 0;
    one.onSignInElsewhere(() => signIns++);
    await two.refresh('token-1');
    expect(signIns).toBe(0);
    await two.login('alice@example.com', 'alicepass');
    expect([signIns, await one.token()]).toEqual([1, 'token-3']);
    await two.begin(async () => ({ ...session(4), user: { ...user, id: 'b2' } }));
    expect(signIns).toBe(1);
  });

  it('keeps a voter who came with a link to one tab', async () => {
    const gateway = new Gateway();
    const { tab, later, hinted } = browser(gateway);
    const [voter, secretary] = [tab(), tab()];
    await Promise.all([voter.start(), secretary.start()]);
    await secretary.login('alice@example.com', 'alicepass');
    expect((await voter.enter({ code: 'good' })).election_id).toBe('e1');
    expect(secretary.current()).toMatchObject({ account: { id: 'a1' } });

    await secretary.logout(false);
    expect(voter.current()).toMatchObject({ status: 'signedIn', account: { id: 'voter' } });
    later(11 * 60_000);
    expect(await voter.token()).toBe('link-good');
    expect([gateway.refreshes, hinted()]).toEqual([0, false]);

    gateway.code = 'newer';
    expect(await voter.refresh('link-good')).toBeNull();
    expect(voter.current()).toMatchObject({ status: 'expired', account: { id: 'voter' } });
  });

  it('outlasts a short link, and remembers its token when that has ended too', async () => {
    const gateway = new Gateway();
    const { enter } = gateway;
    gateway.enter = async (link) => ({ ...(await enter(link)), access_token: 'visit.1' });
    const tab = browser(gateway).tab();
    await tab.enter({ code: 'good' });
    gateway.code = 'visit.1';
    expect(await tab.refresh('spent')).toBe('visit.1');
    gateway.code = 'another';
    expect(await tab.refresh('visit.1')).toBeNull();
    expect([tab.linkCode(), tab.refusedCode]).toEqual([undefined, 'visit.1']);
    await tab.login('alice@example.com', 'alicepass');
    expect(tab.refusedCode).toBeUndefined();
  });

  it('gives the answer to a link that was entered with ahead once, also if it is a refusal', async () => {
    const gateway = new Gateway();
    const tab = browser(gateway).tab();
    const account = await tab.enterAhead({ code: 'good', electionId: 'e1' });
    gateway.code = 'better';
    expect(await tab.enter({ code: 'good', electionId: 'e1' })).toBe(account);
    await expect(tab.enter({ code: 'good' })).rejects.toThrow();

    await expect(tab.enterAhead({ code: 'new' })).rejects.toThrow();
    gateway.code = 'new';
    await expect(tab.enter({ code: 'new' })).rejects.toThrow();
    expect((await tab.enter({ code: 'new' })).id).toBe('voter');
    await expect(tab.enterAhead({ code: 'bad' })).rejects.toThrow();
    expect((await tab.enter({ code: 'new' })).id).toBe('voter');
  });

  it('takes over the roles that somebody has by now', async () => {
    const gateway = new Gateway();
    const tab = browser(gateway).tab();
    await tab.start();
    await tab.login('alice@example.com', 'alicepass');
    const before = tab.current();
    await tab.refresh('token-1');
    expect(tab.current()).toBe(before);
    const refresh = gateway.refresh;
    gateway.refresh = async () => ({ ...(await refresh()), user: { ...user, roles: ['organiser'] } });
    await tab.refresh('token-2');
    expect(tab.current()).toMatchObject({ account: { roles: ['organiser'] } });
  });

  it('leaves a voting link for the account of whoever sets a password', async () => {
    const gateway = new Gateway();
    const tab = browser(gateway).tab();
    await tab.start();
    await tab.enter({ code: 'good' });
    await tab.begin(gateway.login);
    expect(await tab.refresh('token-1')).toBe('token-2');
    expect(tab.current()).toMatchObject({ account: { id: 'a1' } });
  });

  it('refreshes once for many requests of a tab', async () => {
    const gateway = new Gateway();
    const { tab, later } = browser(gateway);
    const one = tab();
    await one.start();
    await one.login('alice@example.com', 'alicepass');
    expect(await one.token()).toBe('token-1');
    later(9.9 * 60_000);
    const tokens = await Promise.all([one.token(), one.token(), one.refresh('token-1')]);
    expect(new Set(tokens)).toEqual(new Set(['token-2']));
    expect(gateway.refreshes).toBe(1);
  });

  it('never spends a refresh token twice across three tabs', async () => {
    const gateway = new Gateway();
    const { tab, later } = browser(gateway);
    const tabs = [tab(), tab(), tab()];
    await Promise.all(tabs.map((one) => one.start()));
    await tabs[0]?.login('alice@example.com', 'alicepass');
    later(11 * 60_000);
    // The new tokens of this gateway have ended by then as well, so every tab refreshes in its turn.
    await Promise.all(tabs.map((one) => one.token()));
    expect(gateway.ended).toBe(false);
    expect(tabs.map((one) => one.current().status)).toEqual(['signedIn', 'signedIn', 'signedIn']);
  });

  it('takes the token that another tab got while it waited', async () => {
    const gateway = new Gateway();
    const { tab } = browser(gateway);
    const [one, two] = [tab(), tab()];
    await Promise.all([one.start(), two.start()]);
    await one.login('alice@example.com', 'alicepass');
    expect(await Promise.all([one.refresh('token-1'), two.refresh('token-1')])).toEqual(['token-2', 'token-2']);
    expect(gateway.refreshes).toBe(1);
  });

  it('takes up the session of earlier', async () => {
    const gateway = new Gateway();
    const { tab } = browser(gateway);
    const first = tab();
    await first.start();
    await first.login('alice@example.com', 'alicepass');
    const second = tab();
    await second.start();
    expect(second.current()).toEqual({ status: 'signedIn', account: user });
  });

  it('keeps who it was when the session ends by itself', async () => {
    const gateway = new Gateway();
    const { tab, hinted } = browser(gateway);
    const one = tab();
    await one.start();
    await one.login('alice@example.com', 'alicepass');
    gateway.ended = true;
    expect(await one.refresh('token-1')).toBeNull();
    expect(one.current()).toEqual({ status: 'expired', account: user });
    expect(hinted()).toBe(false);
    // The response to a request in flight reports it a second time.
    const asked = gateway.refreshes;
    expect(await one.refresh('token-1')).toBeNull();
    expect(one.current()).toEqual({ status: 'expired', account: user });
    expect(gateway.refreshes).toBe(asked);
  });

  it('finds out that the session has ended also while a refresh goes on that is content with its token', async () => {
    const gateway = new Gateway();
    const one = browser(gateway).tab();
    await one.start();
    await one.login('alice@example.com', 'alicepass');
    gateway.ended = true;
    // One tab learned of an older token; the other learned that the current token is no longer accepted.
    expect(await Promise.all([one.refresh('token-0'), one.refresh('token-1')])).toEqual(['token-1', null]);
    expect(one.current()).toEqual({ status: 'expired', account: user });
  });

  it('stays signed in while nobody can be asked', async () => {
    const gateway = new Gateway();
    const one = browser(gateway).tab();
    await one.start();
    await one.login('alice@example.com', 'alicepass');
    gateway.offline = true;
    await expect(one.refresh('token-1')).rejects.toMatchObject({ code: 'network' });
    expect(one.current().status).toBe('signedIn');
  });

  it('signs every tab out', async () => {
    const gateway = new Gateway();
    const { tab } = browser(gateway);
    const [one, two] = [tab(), tab()];
    await Promise.all([one.start(), two.start()]);
    await one.login('alice@example.com', 'alicepass');
    expect(two.current().status).toBe('signedIn');
    await two.logout(true);
    expect(one.current()).toEqual({ status: 'anonymous' });
    expect(await one.token()).toBeNull();
  });
});
