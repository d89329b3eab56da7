// An administrator sets up mail on a server that has none, tests it, and sees a mailing pause at the provider's limit.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { audit } from './audit.mjs';
import { openSetting } from './desk.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { acceptInvitation, openElection, openWindow, pathOf, SECRETARY, startOwnServer, sticksOut, tokenOf } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { ACCESS_TOKEN, PASSWORD, startMailServer, USER } from './mailserver.mjs';

const CLIENT_SECRET = 'a secret of the application';

let mail, provider, app, page, faults;
let isAtLimit = false;
let consents = false;

/** A provider whose consent page answers at once. */
async function startProvider() {
  const http = createServer(async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url, 'http://localhost');
    if (pathname === '/club/authorize') {
      const answer = consents ? { code: 'the code', state: query.get('state') } : { error: 'access_denied' };
      return response
        .writeHead(302, { location: `${app.url}${new URL(query.get('redirect_uri')).pathname}?${new URLSearchParams(answer)}` })
        .end();
    }
    const isKnown = new URLSearchParams(await text(request)).get('client_secret') === CLIENT_SECRET;
    const tokens = isKnown ? { access_token: ACCESS_TOKEN, refresh_token: 'a refresh token' } : { error: 'invalid_client' };
    return response.writeHead(isKnown ? 200 : 401).end(JSON.stringify(tokens));
  });
  await new Promise((resolve) => http.listen(0, '127.0.0.1', resolve));
  return { url: `http://127.0.0.1:${http.address().port}`, stop: () => http.close() };
}

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  mail = await startMailServer((address) =>
    isAtLimit && address !== SECRETARY.email ? [550, '5.4.5 Daily user sending limit exceeded.'] : undefined,
  );
  provider = await startProvider();
  app = await startOwnServer(temporaryFolder('mail-setup'), 'Thornbury');
  ({ page, faults } = await openWindow(browser, app.url, { viewport: { width: 390, height: 844 } }));
  page.setDefaultTimeout(30_000);
  await acceptInvitation(page, pathOf(app.invitation));
  // The menu would close when the next page arrives.
  await page.waitForURL(({ pathname }) => pathname !== '/app/password');
  await page.locator('h1').waitFor();
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  await app?.stop();
  mail?.stop();
  provider?.stop();
});

const press = (name) => page.getByRole('button', { name, exact: true }).click();
const field = (label) => page.getByLabel(label, { exact: true });

async function enterServer() {
  await field('Outgoing server (SMTP)').fill('localhost');
  await field('Encryption for SMTP').selectOption('starttls');
  await field('Port for SMTP').fill(String(mail.port));
}

async function saveAndTest(outcome) {
  await Promise.all([page.waitForResponse((response) => response.request().method() === 'PUT'), press('Save')]);
  await press('Send me a test email');
  await page.getByRole('alert').getByText(outcome).waitFor();
}

test.describe('the mail server', () => {
  test('is set up and tested with a password, which never comes back', async () => {
    await openSetting(page, 'Mail server');
    await page.getByText('Mail is not set up yet.').waitFor();
    await field('Sender').fill('Chess Club <votes@example.org>');
    await enterServer();
    await field('User name').fill(USER);
    await field('Password').fill('wrong');
    await field('Read returned mail from this mailbox').uncheck();
    await page.getByText('More settings').click();
    await field('Trusted certificates').fill(mail.certificate);
    await field('Default language of emails').selectOption({ label: 'Français' });
    await saveAndTest('does not let us sign in');
    await field('Password').fill(PASSWORD);
    await saveAndTest(`A test email was sent to ${SECRETARY.email}`);
    assert.match(mail.taken.at(-1).text, /Votre serveur de vote peut envoyer/);
    assert.match(mail.taken.at(-1).text, /Thornbury/, 'the configured name stands in for a profile');
    await audit(page, 'the mail server');
    assert.deepEqual(await sticksOut(page), []);

    const [loaded] = await Promise.all([page.waitForResponse(/\/mail\/setup$/), page.reload()]);
    assert.ok(!(await loaded.text()).includes(PASSWORD));
    assert.equal(await field('Password').inputValue(), '');
  });

  test('is connected to a provider, which may refuse', async () => {
    await field('Provider').selectOption('microsoft-365');
    assert.equal(await field('Maximum emails per day').inputValue(), '10000');
    await field('Directory (tenant) ID').fill('club');
    await field('Client ID').fill('voting');
    await field('Client secret').fill(CLIENT_SECRET);
    await page.getByText('More settings').click();
    await enterServer();
    await field('Maximum emails per minute').fill('6000');
    await field('Authorisation URL').fill(`${provider.url}/{tenant}/authorize`);
    await field('Token URL').fill(`${provider.url}/{tenant}/token`);
    assert.deepEqual(await sticksOut(page), []);
    await press('Save');
    await page.getByText('Your provider did not allow access').waitFor();

    consents = true;
    await press('Connect the mailbox');
    await page.getByText('Mail is sent as Chess Club').waitFor();
    assert.equal(new URL(page.url()).search, '');
    await press('Send me a test email');
    await page.getByText(`A test email was sent to ${SECRETARY.email}`).waitFor();
    assert.equal(mail.taken.at(-1).method, 'XOAUTH2');
  });

  test('shows why a mailing is paused, and blames no voter', async () => {
    const voters = ['ann', 'ben', 'cy'].map((name) => ({ email: `${name}@example.org` }));
    const token = await tokenOf(app.url, SECRETARY);
    const id = await openElection(app.url, token, { title: 'Board', candidates: ['Ada', 'Bob'] }, voters);
    isAtLimit = true;
    await page.goto(`/app/admin/${id}/mail`);
    await press('Send 3 invitations');
    await page.getByRole('dialog').getByRole('button', { name: 'Send 3 invitations', exact: true }).click();
    await page.getByRole('heading', { name: 'Invitation · Paused' }).waitFor();
    await page.getByText('Your mail provider’s sending limit has been reached.').waitFor();
    await page.getByText('550 5.4.5 Daily user sending limit exceeded.').waitFor();
    const counts = page.getByRole('article', { name: 'Invitation 1' }).locator('dl');
    assert.match(await counts.innerText(), /^Sent\s+0\s+Waiting\s+3$/);
    await audit(page, 'a paused mailing');
    assert.deepEqual(await sticksOut(page), []);

    isAtLimit = false;
    await press('Try now');
    await counts.filter({ hasText: /Sent\s*2/ }).waitFor();
    assert.deepEqual(faults, []);
  });
});
