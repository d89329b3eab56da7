// Signing in and one's own account: passkeys, codes, confirmations, sessions, tokens, devices and the demonstration's provider.
//
// Passkeys are bound to the gateway's origin, so these tests use the embedded application. SHOTS names a folder for screenshots.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { openTab } from './desk.mjs';
import { oneTimeCode, plugIn, withoutAutofill } from './factors.mjs';
import { openPage, test } from './fixtures.mjs';
import { button, call, castVote, demoElection, freePort, heading, mailTexts, openElection, PEOPLE, runAs, signIn, startGateway, startServing, sticksOut, tokenOf, voted, VOTING } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { startProxy } from './proxy.mjs';

const PASSWORD = 'correct horse battery staple';
const SIZES = { zoomed: { width: 195, height: 422 }, phone: { width: 390, height: 844 }, desktop: { width: 1280, height: 900 } };

let gateway, url, folder;
test.beforeAll(async () => {
  folder = temporaryFolder('account');
  gateway = await startGateway();
  url = gateway.url;
});
test.afterAll(() => gateway?.stop());

const press = (within, name) => button(within, name).click();
const follow = (page, name) => page.locator('main').getByRole('link', { name, exact: true }).click();
const sees = (within, text) => within.getByText(text).first().waitFor();
const dialog = (page) => page.getByRole('dialog');
const asking = (page) => page.getByRole('dialog', { name: 'Confirm that it is you' });
const entries = (page, name) => page.getByRole('region', { name }).getByRole('listitem');
const statusWith = async (token, path) => (await fetch(url + path, { headers: { authorization: `Bearer ${token}` } })).status;

async function enter(within, label, text) {
  await within.getByLabel(label, { exact: true }).fill(text);
  await within.getByLabel(label, { exact: true }).press('Enter');
}

/** Opens a new browser profile, which the gateway sees as a new device. */
async function newDevice({ at = url, autofill = false, ...options } = {}) {
  const page = await openPage(at, options);
  if (!autofill) await withoutAutofill(page.context());
  return page;
}

/** Audits what is shown, and checks that it fits every screen. */
async function inspect(page, name) {
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  for (const [size, viewport] of Object.entries(SIZES)) {
    await page.setViewportSize(viewport);
    const overflows = await page.locator('dialog[open]').evaluateAll((all) => all.map((one) => one.scrollWidth > one.clientWidth));
    if (process.env.SHOTS) await page.screenshot({ path: join(process.env.SHOTS, `${name}-${size}.png`), fullPage: overflows.length === 0 });
    assert.deepEqual([...(await sticksOut(page)), ...overflows.filter(Boolean)], [], `${name}, ${size}`);
  }
  await audit(page, name);
}

/** Waits until the outbox has `count` such mails, and returns the texts of all, newest first. */
const mailsTo = ({ email }, subject, count) => mailTexts(url, (mail) => mail.to === email && subject.test(mail.subject), count);

const setupLink = (text) => text.match(/\/app\/password#\S+/)[0];

/** Invites an organiser, who sets a password and opens their account. */
async function newOrganiser(name) {
  const person = { email: `${name.toLowerCase()}@example.org`, password: PASSWORD };
  await call(url, 'POST', '/people', { email: person.email, name, roles: ['organiser'] }, PEOPLE.admin);
  const page = await newDevice();
  const authenticator = await plugIn(page);
  await page.goto(setupLink((await mailsTo(person, /./))[0]));
  await enter(page, 'New password', PASSWORD);
  await follow(page, 'Add a passkey');
  await heading(page, 'My account');
  return { person, page, authenticator };
}

async function keepCodes(page) {
  await button(page, 'I have saved them').waitFor();
  const codes = await dialog(page).getByRole('listitem').allInnerTexts();
  await press(page, 'I have saved them');
  assert.equal(new Set(codes).size, 10);
  return codes;
}

async function addFirstPasskey(page) {
  await press(page, 'Add a passkey');
  await enter(page, 'Name', 'Laptop');
  return keepCodes(page);
}

async function signOut(page) {
  await page.locator('.header .menu > summary').click();
  await press(page, 'Sign out');
  await heading(page, 'Sign in');
}

async function firstStep(page, { email, password }) {
  await page.goto('/app/login?back=/app/account');
  await page.getByLabel('Email address').fill(email);
  await enter(page, 'Password', password);
  await sees(page, 'One more step');
}

test.describe('passkeys', () => {
  test('are recommended to administrators, who can decline, and not to voters', async () => {
    const page = await newDevice();
    await page.goto('/app/login');
    await button(page, 'Use a passkey').waitFor();
    await inspect(page, 'login');
    await signIn(page, PEOPLE.admin, '/app/admin');
    await sees(page, 'Protect your account with a passkey');
    await inspect(page, 'advice');
    await press(page, 'Not now');
    await button(page, 'Not now').waitFor({ state: 'detached' });
    await signOut(page);
    await signIn(page, PEOPLE.bob);
    await heading(page, 'Elections');
    assert.equal(await button(page, 'Not now').count(), 0);
  });

  test('are added, renamed and removed, and sign in without an address', async () => {
    const { person, page, authenticator } = await newOrganiser('Pia');
    await addFirstPasskey(page);
    await press(page, 'Add a passkey');
    await enter(page, 'Name', 'Phone');
    await sees(page, 'already has a passkey for your account');
    await inspect(page, 'passkey-add');
    const laptop = await authenticator.credentials();
    await authenticator.hold([]);
    await press(page, 'Create the passkey');
    await press(page, 'Rename Phone');
    await enter(page, 'Name', 'Pia’s <b>phone</b>');
    await button(page, 'Remove Pia’s <b>phone</b>').waitFor();
    assert.equal(await entries(page, 'Passkeys').count(), 2);
    await mailsTo(person, /A passkey was added/, 2);
    await inspect(page, 'account');

    const other = await newDevice();
    await plugIn(other, laptop);
    await other.goto('/app/login');
    await press(other, 'Use a passkey');
    await heading(other, 'Today');
    assert.equal(await button(other, 'Not now').count(), 0, 'she has a passkey');
    await signOut(other);
    await firstStep(other, person);
    await inspect(other, 'second-step-passkey');
    await press(other, 'Use a passkey');
    await press(other, 'Remove Laptop');
    await inspect(other, 'passkey-remove');
    await press(dialog(other), 'Remove');
    await sees(other, 'The passkey has been removed.');
    await signOut(other);
    await press(other, 'Use a passkey');
    await sees(other, 'This passkey does not work here');

    const suggesting = await newDevice({ autofill: true, locale: 'de-DE' });
    await plugIn(suggesting, await authenticator.credentials());
    await suggesting.goto('/app/login?back=/app/account');
    await heading(suggesting, 'Mein Konto');
    await inspect(suggesting, 'account-de');
  });

  test('fail on another origin that relays everything to the gateway', async ({ defer }) => {
    const { page, authenticator } = await newOrganiser('Finn');
    await addFirstPasskey(page);
    // The relay differs only in its port, so the browser signs, and the gateway must notice.
    const relay = await startProxy([{ target: url }], (request, response) => {
      Object.assign(request.headers, { origin: url, host: new URL(url).host });
      if (request.url !== '/auth/methods') return false;
      response.end(JSON.stringify({ passkey_origin: relay.url, providers: [] }));
      return true;
    });
    defer(relay.stop);
    const misled = await newDevice({ at: relay.url });
    await plugIn(misled, await authenticator.credentials());
    await misled.goto('/app/login');
    await press(misled, 'Use a passkey');
    await sees(misled, 'This passkey does not work here');
    await misled.goto(`${url}/app/login`);
    await press(misled, 'Use a passkey');
    await heading(misled, 'Today');
  });
});

test.describe('a second factor', () => {
  test('is a code from an app or a recovery code, and each works once', async () => {
    const { person, page } = await newOrganiser('Toni');
    await press(page, 'Set up an app');
    const key = await dialog(page).locator('code').innerText();
    assert.equal(new URL(await dialog(page).getByRole('link').getAttribute('href')).searchParams.get('secret'), key.replaceAll(' ', ''));
    await inspect(page, 'authenticator');
    const used = oneTimeCode(key);
    await enter(page, 'One-time code', used);
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save as a file')]);
    await page.keyboard.press('Escape');
    await inspect(page, 'recovery-codes');
    const old = await keepCodes(page);
    assert.ok(readFileSync(await file.path(), 'utf8').includes(old.join('\n')));

    await signOut(page);
    await firstStep(page, person);
    await enter(page, 'One-time code', used);
    await sees(page, 'This code is incorrect');
    await inspect(page, 'second-step-code');
    await enter(page, 'One-time code', oneTimeCode(key, Date.now() + 30_000));
    await press(page, 'Get new codes');
    await press(page, 'Replace the codes');
    const [fresh] = await keepCodes(page);

    await signOut(page);
    await firstStep(page, person);
    await press(page, 'Use a recovery code');
    await enter(page, 'Recovery code', old[0]);
    await sees(page, 'This code is incorrect');
    await enter(page, 'Recovery code', fresh.toLowerCase());
    await sees(page, 'You have 9 left.');
    await press(page, 'Remove the app');
    await press(dialog(page), 'Remove');
    await button(page, 'Set up an app').waitFor();
  });

  test('outlasts a password reset, until an administrator removes it', async () => {
    const { person, page } = await newOrganiser('Rita');
    await addFirstPasskey(page);
    await mailsTo(person, /A passkey was added/);
    await call(url, 'POST', '/auth/forgotten', { email: person.email });
    const other = await newDevice();
    await other.goto(setupLink((await mailsTo(person, /./, 3))[0]));
    await enter(other, 'New password', 'passwordpassword');
    await sees(other, 'Many people use this password');
    person.password = 'ein ganz anderes Passwort';
    await enter(other, 'New password', person.password);
    await sees(other, 'Now sign in with it and your second factor.');
    await inspect(other, 'password-set');
    await firstStep(other, person);

    const admin = await newDevice();
    await signIn(admin, PEOPLE.admin, '/app/people');
    await press(admin, 'Change Rita');
    await inspect(admin, 'person');
    await press(admin, 'Remove second factors');
    await inspect(admin, 'factors-remove');
    await press(admin, 'Remove second factors');
    await sees(admin, 'Rita no longer has a second factor.');
    await press(other, 'Use a passkey');
    await sees(other, 'This sign-in has expired');
    await signIn(other, person, '/app/admin');
  });

  test('is set up first where the organisation requires it', async ({ defer }) => {
    const home = mkdtempSync(join(folder, 'club-'));
    const config = join(home, 'voting.toml');
    await runAs(home, '', ['serve', '--init', home, '--organisation', 'Chess Club', '--listen', `127.0.0.1:${await freePort()}`]);
    appendFileSync(config, '\n[sign_in]\nrequire_second_factor = true\ncontact = "office@example.org"\n');
    const server = await startServing(config);
    defer(server.stop);
    const { link } = JSON.parse(await runAs(home, '', ['people', 'add', 'secretary@example.org', '--role', 'admin', '--config', config, '--output', 'json']));
    const page = await newDevice({ at: new URL(link).origin });
    await page.goto('/app/login');
    assert.equal(await page.getByRole('link', { name: 'office@example.org' }).getAttribute('href'), 'mailto:office@example.org');
    await page.goto(link);
    await enter(page, 'New password', PASSWORD);
    await sees(page, 'First set up a second factor');
    await inspect(page, 'factor-required');

    await page.goto('/app/people');
    await follow(page, 'Set up a second factor');
    await press(page, 'Set up an app');
    await enter(asking(page), 'Password', PASSWORD);
    await enter(page, 'One-time code', oneTimeCode(await dialog(page).locator('code').innerText()));
    await keepCodes(page);
    await press(page, 'Remove the app');
    await press(dialog(page), 'Remove');
    await sees(page, 'Your role needs a second factor.');
    await press(page, 'Cancel');
    await follow(page, 'Continue');
    await button(page, 'Change secretary').waitFor();
  });

  test('is asked again before an election opens and before its roll or links are read', async () => {
    const { person, page } = await newOrganiser('Conny');
    const dates = { start_date: new Date(Date.now() - 60_000), end_date: new Date(Date.now() + 86_400_000) };
    const { id } = await call(url, 'POST', '/elections', { title: 'Treasurer', candidates: ['Ada', 'Bob'], timing: 'officer', secrecy: 'open', ...dates }, person);
    await call(url, 'POST', `/elections/${id}/voters`, { voters: Array.from({ length: 201 }, (_, number) => ({ email: `member-${number}@example.org` })) }, person);
    await call(url, 'POST', `/elections/${id}/publish`, {}, person);
    const [code] = await addFirstPasskey(page);

    await page.goto(`/app/admin/${id}/voters`);
    await page.getByRole('button', { name: /^Next/ }).click();
    await press(asking(page), 'Cancel');
    await press(page, 'First page');
    await openTab(page, 'Overview');
    await press(page, 'Open voting');
    await press(dialog(page), 'Open voting');
    await button(asking(page), 'Use a passkey').waitFor();
    await inspect(page, 'confirm');
    await page.keyboard.press('Escape');
    await sees(dialog(page), 'Nothing was done');
    assert.equal((await call(url, 'GET', `/elections/${id}`)).phase, 'scheduled');
    await press(dialog(page), 'Open voting');
    await press(asking(page), 'Use a passkey');
    await page.locator('.chip', { hasText: 'Open' }).waitFor();

    await page.goto(`/app/admin/${id}/letters`);
    await press(asking(page), 'Cancel');
    await sees(page, 'Nothing was done');
    // A refetch asks nothing, or its dialog would cover the button.
    await Promise.all([page.waitForResponse('**/links'), page.evaluate(() => dispatchEvent(new Event('visibilitychange')))]);
    await press(page, 'Confirm that it is you');
    await press(page, 'Use a recovery code');
    await enter(page, 'Recovery code', code);
    await page.getByRole('checkbox', { name: '201' }).waitFor();

    await call(url, 'POST', `/elections/${id}/close`, {}, PEOPLE.admin);
    await page.goto(`/app/admin/${id}/voters`);
    await press(page, 'Save the list of who voted');
    const [saved] = await Promise.all([page.waitForEvent('download'), press(asking(page), 'Use a passkey')]);
    assert.match(readFileSync(await saved.path(), 'utf8'), /member-200@example.org/);
  });
});

test.describe('an account', () => {
  test('reports a new device, lists and ends its session, and changes its password', async () => {
    const { person, page } = await newOrganiser('Sam');
    const other = await newDevice({ userAgent: 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0' });
    await signIn(other, person, '/app/keyboard');
    await page.reload();
    assert.match(await entries(page, 'Sessions').filter({ hasText: 'Firefox' }).innerText(), /With a password.*Signed in .*\d\d:\d\d/s);
    await press(page, 'End the session on Firefox, Linux');
    await sees(page, 'The session has been ended.');
    await other.locator('.menu > summary').click();
    await other.getByRole('link', { name: 'My account' }).click();
    await sees(other, 'Sign in again');
    await inspect(other, 'sign-in-again');
    await enter(dialog(other), 'Password', PASSWORD);
    await button(other, 'End this session').waitFor();

    const password = '投票は みんなの ための ものです 🗳';
    await press(page, 'Change the password');
    await inspect(page, 'password-change');
    await enter(page, 'New password', password);
    await enter(asking(page), 'Password', 'not the password');
    await sees(page, 'The password is incorrect.');
    await inspect(page, 'confirm-password');
    await enter(asking(page), 'Password', PASSWORD);
    await sees(page, 'Your password has been changed.');
    await other.reload();
    await heading(other, 'Sign in');
    await page.reload();
    await press(page, 'End this session');
    await heading(page, 'Sign in');
    await signIn(page, { ...person, password }, '/app/admin');

    await mailsTo(person, /Your password was changed/);
    const alerts = await mailsTo(person, /A new device signed in/);
    assert.deepEqual(alerts.map((text) => text.match(/Device: (\w+)/)[1]), ['Firefox'], 'known devices cause no mail');
  });

  test('shows a program’s token once, and revokes it', async () => {
    const { page } = await newOrganiser('Tom');
    await press(page, 'New token');
    await page.getByLabel('Name', { exact: true }).fill('Member database');
    await page.getByLabel(/^Rolls/).check();
    assert.equal(await page.getByLabel(/^Audit log/).count(), 0, 'not among his roles');
    await inspect(page, 'token-new');
    await enter(page, 'Days until it expires', '7');
    const token = await dialog(page).locator('code').innerText();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await press(page, 'Copy the token');
    await sees(dialog(page), 'Copied');
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), token);
    await inspect(page, 'token-shown');
    await press(page, 'I have saved it');
    await sees(entries(page, 'Tokens'), 'Read, Rolls');
    const ends = Date.parse(await entries(page, 'Tokens').locator('time').getAttribute('datetime'));
    assert.equal(Math.round((ends - Date.now()) / 86_400_000), 7);
    assert.ok(!(await page.content()).includes(token));
    assert.deepEqual([await statusWith(token, '/elections'), await statusWith(token, '/account')], [200, 403]);
    await press(page, 'Revoke Member database');
    await press(dialog(page), 'Revoke');
    await sees(page, 'The token has been revoked.');
    assert.equal(await statusWith(token, '/elections'), 401);
  });
});

test.describe('a device', () => {
  const poll = ({ device_code }) => call(url, 'POST', '/auth/device/poll', { device_code });

  test('that runs `voting login` is approved with a passkey', async ({ defer }) => {
    const { person, page } = await newOrganiser('Cleo');
    await addFirstPasskey(page);
    await signOut(page);
    const home = mkdtempSync(join(folder, 'terminal-'));
    const login = spawn(VOTING, ['login', '--no-browser'], { env: { ...process.env, VOTING_STATE_DIR: home, VOTING_URL: url }, stdio: ['ignore', 'ignore', 'pipe'] });
    defer(() => login.kill());
    const ended = once(login, 'close');
    let said = '';
    const code = await new Promise((resolve, reject) => {
      login.stderr.on('data', (part) => (said += part).match(/\b[0-9A-Z]{4}-[0-9A-Z]{4}\b/)?.forEach(resolve));
      login.on('close', () => reject(new Error(said)));
    });

    await page.goto(`/app/device#${code}`);
    await press(page, 'Use a passkey');
    await sees(page, code);
    await sees(page, 'Command line (voting)');
    await inspect(page, 'device');
    await press(page, 'Approve');
    await heading(page, 'The device is approved');
    await inspect(page, 'device-approved');
    assert.deepEqual(await ended, [0, null], said);
    assert.ok(said.includes(`${url}/app/device`), said);
    assert.ok((await runAs(home, url, ['whoami'])).includes(person.email));
  });

  test('is found by its typed code, and denied', async () => {
    const request = await call(url, 'POST', '/auth/device');
    const page = await newDevice();
    await signIn(page, PEOPLE.carol, '/app/device');
    await enter(page, 'Code from your terminal', '123');
    await sees(page, 'The code has 8 letters and digits.');
    await enter(page, 'Code from your terminal', '0000-0000');
    await sees(page, 'This code is incorrect');
    await inspect(page, 'device-typed');
    await enter(page, 'Code from your terminal', request.user_code.toLowerCase());
    await press(page, 'Deny');
    await heading(page, 'The request was denied');
    await assert.rejects(poll(request), /device_denied/);
  });

  test('at another address cannot be approved by a link alone', async () => {
    const request = await call(url, 'POST', '/auth/device');
    const page = await newDevice();
    // Browser and test share an address.
    await page.route('**/account/approvals/*', async (route) => {
      if (route.request().method() !== 'GET') return route.fallback();
      return route.fulfill({ json: { ...(await (await route.fetch()).json()), address: '203.0.113.7', same_address: false } });
    });
    await page.goto(`/app/device#${request.user_code}`);
    await page.getByLabel('Email address').fill(PEOPLE.carol.email);
    await enter(page, 'Password', PEOPLE.carol.password);
    await sees(page, 'This request comes from another network');
    assert.equal(await button(page, 'Approve').count(), 0);
    assert.ok(!(page.url() + (await page.content())).includes(request.user_code), 'there is no code to copy');
    await inspect(page, 'device-elsewhere');
    await enter(page, 'Code from your terminal', request.user_code);
    await press(page, 'Approve');
    await heading(page, 'The device is approved');
    assert.equal((await poll(request)).session.user.email, PEOPLE.carol.email);
  });
});

test.describe('the demonstration’s provider', () => {
  const PROVIDER = 'Use my Demo University account';
  const choose = (page, name) => page.getByRole('button', { name }).click();

  async function signInAs(page, name) {
    await press(page, PROVIDER);
    await page.waitForURL((address) => !address.pathname.startsWith('/app/'));
    await choose(page, name);
  }

  /** Signs in through a button that opens the provider in a new tab. */
  async function signInAside(page, label, name) {
    const [tab] = await Promise.all([page.context().waitForEvent('page'), press(page, label)]);
    await Promise.all([tab.waitForEvent('close'), choose(tab, name)]);
  }

  test('leads a voter to the ballot that they came for, also after a refusal', async () => {
    const id = await demoElection(url, 'Board election');
    const page = await newDevice();
    await page.goto(`/app/elections/${id}`);
    await page.locator('main').getByRole('link', { name: 'Sign in' }).click();
    await signInAs(page, 'Cancel');
    await sees(page, 'Your organisation did not sign you in.');
    assert.equal(page.url(), `${url}/app/signed-in`);
    await inspect(page, 'provider-refused');
    await follow(page, 'Start again');
    await signInAs(page, 'Alice');
    await page.waitForURL(`**/${id}/vote`);
    await page.locator('.option input').first().check();
    await castVote(page);
    await voted(page);
    await Promise.all([page.waitForEvent('load'), signOut(page)]);
    await button(page, PROVIDER).waitFor();
  });

  test('is offered to someone whom a roll does not know by address', async () => {
    const id = await openElection(url, await tokenOf(url, PEOPLE.admin), { title: 'Senate', candidates: ['Ada', 'Bob'] }, [PEOPLE.alice]);
    const page = await newDevice();
    await signIn(page, PEOPLE.bob, `/app/elections/${id}`);
    await button(page, PROVIDER).waitFor();
    await inspect(page, 'try-provider');
    await signInAs(page, 'Alice');
    await page.waitForURL(`**/${id}/vote`);
    await page.locator('.option input').first().check();
  });

  test('tells people on no roll what was looked for, and whom to ask', async () => {
    const page = await newDevice();
    await page.goto('/app/login');
    await signInAs(page, 'Erin');
    await sees(page, 'We looked for the address erin@');
    await sees(page, 'For help, contact: admin@example.com');
    await inspect(page, 'no-roll');

    const id = await openElection(url, await tokenOf(url, PEOPLE.admin), { title: 'Staff council', candidates: ['Ada', 'Bob'] });
    const max = await newDevice();
    await max.goto(`/app/elections/${id}/vote`);
    await signInAs(max, 'Max');
    await sees(max, 'We looked for the member number 1001.');
    await inspect(max, 'not-on-roll');
    // Simulate a service without a contact.
    await max.route('**/auth/methods', (route) => route.fulfill({ json: { providers: [] } }));
    await max.reload();
    await sees(max, `For help, contact: ${(await call(url, 'GET', `/elections/${id}`)).created_by}`);
    await max.goto('/app/account');
    await sees(max, 'Member number 1001');
    assert.doesNotMatch(await max.content(), /\.invalid/);
  });

  test('keeps a device’s code, confirms and resumes in another tab, and is followed by the second factor', async () => {
    const { user_code: code, device_code } = await call(url, 'POST', '/auth/device');
    const page = await newDevice();
    await plugIn(page);
    await page.goto(`/app/device#${code}`);
    await signInAs(page, 'Olga');
    await sees(page, code);
    await page.reload();
    await press(page, 'Approve');
    await asking(page).waitFor();
    await inspect(page, 'confirm-provider');
    await signInAside(page, 'Confirm with Demo University', 'Olga');
    await heading(page, 'The device is approved');

    await page.goto('/app/account');
    await press(page, 'Add a passkey');
    const { session } = await call(url, 'POST', '/auth/device/poll', { device_code });
    await fetch(`${url}/auth/logout-everywhere`, { method: 'POST', headers: { authorization: `Bearer ${session.access_token}` } });
    await enter(page, 'Name', 'Kept');
    await signInAside(page, PROVIDER, 'Olga');
    await press(page, 'Create the passkey');
    await keepCodes(page);

    await page.context().clearCookies();
    await page.reload();
    await signInAs(page, 'Olga');
    await sees(page, 'One more step');
    await inspect(page, 'provider-second-step');
    await press(page, 'Use a passkey');
    await button(page, 'Rename Kept').waitFor();
  });
});
