// An organisation's server with real OpenID Connect providers, and the provider of `voting dev`.
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { openPage, test } from './fixtures.mjs';
import { call, freePort, runAs, SECRETARY, startOn, startServing, voteFor } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { startProvider } from './provider.mjs';

const SECRET = 'a secret: with + and %';
const ROLL = 'Member number,E-mail\n1001,\n1002,ada@example.org\n,ben@example.org\n';
const verified = (user) => ({ email: `${user}@example.org`, email_verified: true });
const people = {
  max: { name: 'Max Meyer', number: 1001 },
  ada: verified('ada'),
  ben: verified('ben'),
  erin: { ...verified('erin'), number: '4711' },
  olga: { ...verified('olga'), groups: ['staff', 'office'] },
  ida: { ...verified('ida'), groups: 'it' },
  gina: { ...verified('gina'), hd: 'example.org' },
  otto: { ...verified('otto'), hasgroups: true },
  mallory: { ...verified('ada'), email_verified: false },
};

const folder = temporaryFolder('providers');
const config = join(folder, 'voting.toml');
let url, university, alumni, google, entra, server, election;

const settings = () => `
[sign_in]
contact = "Election office, room 12"

[sign_in.providers.uni]
name = "University"
issuer = "${university.issuer}"
client_id = "voting"
client_secret_file = "client.secret"
scopes = ["membership"]
member_claim = "number"
organiser_groups = ["office"]
admin_groups = ["it"]

[sign_in.providers.alumni]
name = "Alumni"
issuer = "${alumni.issuer}"
client_id = "voting"
client_secret_file = "client.secret"
domains = ["example.org"]

[sign_in.providers.google]
name = "Google"
issuer = "${google.issuer}"
kind = "google"
client_id = "voting"
client_secret_file = "client.secret"

[sign_in.providers.entra]
name = "Microsoft"
issuer = "${entra.issuer}"
kind = "entra"
client_id = "voting"
client_secret_file = "client.secret"
scopes = ["membership"]
organiser_groups = ["office"]
`;

async function openWithRoll() {
  const { link } = JSON.parse(await runAs(folder, '', ['people', 'add', SECRETARY.email, '--role', 'admin', '--config', config, '--output', 'json']));
  const session = await call(url, 'POST', '/auth/password', { token: link.split('#')[1], password: SECRETARY.password });
  const [start_date, end_date] = [-60_000, 86_400_000].map((offset) => new Date(Date.now() + offset).toISOString());
  const { id } = await call(url, 'POST', '/elections', { title: 'Senate', candidates: ['Grace', 'Alan'], timing: 'officer', secrecy: 'open', start_date, end_date }, SECRETARY);
  await fetch(`${url}/elections/${id}/voters`, { method: 'POST', headers: { authorization: `Bearer ${session.access_token}`, 'content-type': 'text/csv' }, body: ROLL });
  for (const step of ['publish', 'open']) await call(url, 'POST', `/elections/${id}/${step}`, {}, SECRETARY);
  return `/app/elections/${id}`;
}

test.beforeAll(async () => {
  const port = await freePort();
  // The providers are at 127.0.0.1, so the browser really leaves the site.
  url = `http://localhost:${port}`;
  const common = { gateway: url, secret: SECRET, people };
  university = await startProvider({ ...common, id: 'uni', method: 'client_secret_basic', algorithm: 'RS256' });
  alumni = await startProvider({ ...common, id: 'alumni', method: 'client_secret_post', algorithm: 'ES256' });
  [google, entra] = await Promise.all(['google', 'entra'].map((id) => startProvider({ ...common, id, method: 'client_secret_basic', algorithm: 'ES256', claimsInToken: true })));
  alumni.isDown = true; // the server must start without it
  await runAs(folder, '', ['serve', '--init', folder, '--organisation', 'University', '--listen', `127.0.0.1:${port}`, '--public-url', url]);
  writeFileSync(join(folder, 'client.secret'), `${SECRET}\n`, { mode: 0o600 });
  appendFileSync(config, settings());
  server = await startServing(config);
  alumni.isDown = false;
  election = await openWithRoll();
});
test.afterAll(async () => {
  await server?.stop();
  for (const provider of [university, alumni, google, entra]) provider?.stop();
});

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const arrival = (page, path) => page.waitForURL((at) => at.pathname === path);

async function choose(page, provider, back = '/app/elections') {
  await page.goto(`/app/login?back=${encodeURIComponent(back)}`);
  await press(page, `Use my ${provider} account`);
}

async function enter(page, user) {
  await page.getByLabel('User', { exact: true }).fill(user);
  await press(page, 'Enter');
}

/** Signs in at the university, in a new window. */
async function pageOf(user, back) {
  const page = await openPage(url);
  await choose(page, 'University', back);
  await enter(page, user);
  return page;
}

/** Waits for the user's first page, and returns the user that the cookie belongs to. */
async function userOf(page) {
  await page.waitForURL(/\/app\/(elections|admin)$/);
  const { user, code } = await page.evaluate(async () => (await fetch('/auth/refresh', { method: 'POST' })).json());
  return user ?? assert.fail(code);
}

/** Writes a copy of the configuration with one mistake. */
function mistyped(right, wrong) {
  const file = join(folder, 'mistyped.toml');
  writeFileSync(file, readFileSync(config, 'utf8').replace(settings(), settings().replace(right, wrong)), { mode: 0o600 });
  return file;
}

test.describe('real providers', () => {
  test('take a voter with a member number straight to the ballot', async () => {
    const page = await pageOf('max');
    await arrival(page, `${election}/vote`);
    await voteFor(page, 'Grace');
    assert.doesNotMatch(await page.content(), /\.invalid/);
  });

  test('find a voter by an address, if it is verified', async () => {
    await arrival(await pageOf('ada'), `${election}/vote`);
    const refused = await pageOf('mallory');
    await refused.getByText('did not send us a verified email address or a member number').waitFor();
    await refused.getByText('Technical details', { exact: true }).click();
    await refused.getByText('Authentik does that for everyone by default').waitFor();
  });

  test('tell someone who is not on the roll why, and whom to ask', async () => {
    for (const back of [election, undefined]) {
      const main = (await pageOf('erin', back)).locator('main');
      for (const text of [/not on .* list of voters/, '4711', 'erin@example.org', 'Election office, room 12']) await main.getByText(text).first().waitFor();
    }
  });

  test('give roles by group, and take them away', async () => {
    assert.deepEqual((await userOf(await pageOf('ida'))).roles, ['voter', 'admin']);
    assert.deepEqual((await userOf(await pageOf('olga'))).roles, ['voter', 'organiser']);
    people.olga.groups = ['staff'];
    assert.deepEqual((await userOf(await pageOf('olga'))).roles, ['voter']);
  });

  test('explain a refusal', async () => {
    const page = await openPage(url);
    await choose(page, 'University');
    await press(page, 'Refuse');
    await page.getByText('Your organisation did not sign you in').waitFor();
    assert.equal(new URL(page.url()).search, '');
  });

  test('explain an outage, and work again after it', async () => {
    const page = await openPage(url);
    alumni.isDown = true;
    await choose(page, 'Alumni');
    await page.getByText('sign-in service cannot be reached').waitFor();
    assert.ok(await userOf(await pageOf('erin')), 'the other provider works');
    alumni.isDown = false;
    // The gateway pauses for a moment after a failure.
    await expect(() => call(url, 'POST', '/auth/providers/alumni/start', {})).toPass({ intervals: [200], timeout: 60_000 });
    await press(page, 'Use my Alumni account');
    await enter(page, 'ben');
    await arrival(page, `${election}/vote`);
  });

  test('may replace their key at any time', async () => {
    const user = await userOf(await pageOf('erin'));
    university.rotateKey();
    assert.deepEqual(await userOf(await pageOf('erin')), user);
  });

  test('keep two tabs apart', async () => {
    const first = await openPage(url);
    const tabs = [[first, `${election}/vote`], [await first.context().newPage(), '/app/account']];
    for (const [tab, back] of tabs) {
      await choose(tab, 'University', back);
      await tab.getByLabel('User', { exact: true }).waitFor();
    }
    for (const [tab, back] of tabs) {
      await enter(tab, 'ada');
      await arrival(tab, back);
    }
  });

  test('ask again for a confirmation', async () => {
    const page = await pageOf('erin', '/app/account');
    await page.getByRole('button', { name: /^Set up/ }).click();
    const [aside] = await Promise.all([page.context().waitForEvent('page'), press(page, 'Confirm with University')]);
    await Promise.all([page.waitForResponse((response) => response.url().endsWith('/authenticator-setup') && response.ok()), enter(aside, 'erin')]);
  });

  test('confirm without asking again, if they are Google', async () => {
    const page = await openPage(url);
    await choose(page, 'Google', '/app/account');
    await enter(page, 'gina');
    await page.getByRole('button', { name: /^Set up/ }).click();
    await Promise.all([page.waitForResponse((response) => response.url().endsWith('/authenticator-setup') && response.ok()), press(page, 'Confirm with Google')]);
  });

  test('have it explained when they leave out the groups', async () => {
    const page = await openPage(url);
    await choose(page, 'Microsoft');
    await enter(page, 'otto');
    await page.getByText('so many groups that Microsoft did not tell us').waitFor();
    await page.getByRole('link', { name: 'Continue' }).click();
    await arrival(page, '/app/elections');
  });

  test('end their session when the person signs out here', async () => {
    const page = await pageOf('erin');
    await arrival(page, '/app/elections');
    await page.locator('.menu > summary').click();
    await press(page, 'Sign out');
    await press(page, 'Leave');
    await arrival(page, '/app/login');
    await press(page, 'Use my University account');
    await page.getByLabel('User', { exact: true }).waitFor();
  });

  test('end the session here when the person signs out there', async () => {
    const [page, otherDevice] = [await pageOf('erin'), await pageOf('erin')];
    for (const device of [page, otherDevice]) assert.ok(await userOf(device));
    await page.goto(`${university.issuer}/session/end`);
    await press(page, 'Leave');
    await page.getByText('You have left').waitFor();
    await page.goto('/app/account');
    await arrival(page, '/app/login');
    assert.ok(await userOf(otherDevice));
  });

  test('have their mistyped settings named', async () => {
    await assert.rejects(runAs(folder, '', ['serve', '--config', mistyped('member_claim', 'member_clam')]), /member_clam/);
    await assert.rejects(runAs(folder, '', ['serve', '--config', mistyped('client.secret', 'lost.secret')]), /providers\.uni: client_secret_file/);
    const report = join(folder, 'report.json');
    await assert.rejects(runAs(folder, url, ['doctor', '--config', mistyped(alumni.issuer, `${alumni.issuer}/`), '--report', report]));
    const findings = readFileSync(report, 'utf8');
    assert.match(findings, /uni: \S+ answers; it must allow the redirect URI/);
    assert.match(findings, /alumni: the setting `issuer` is .* but the provider states/);
    assert.ok(!findings.includes(SECRET));
  });
});

test.describe('the provider of the demonstration', () => {
  test('leads to the same account after a restart', async () => {
    const users = [];
    while (users.length < 2) {
      const demo = await startOn(join(folder, 'demo'));
      try {
        const page = await openPage(demo.url);
        await choose(page, 'Demo University');
        await page.getByRole('button', { name: 'Max' }).click();
        users.push(await userOf(page));
      } finally {
        await demo.stop();
      }
    }
    assert.equal(users[0].name, 'Max Meyer');
    assert.deepEqual(users[1], users[0]);
  });
});
