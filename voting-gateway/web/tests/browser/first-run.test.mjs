// A secretary's whole way from an empty server to 500 invitations for a secret ballot. `PICTURES` names a folder for screenshots.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { openSetting } from './desk.mjs';
import { closeWindows, JOURNEY, test } from './fixtures.mjs';
import { applicationAt, call, freePort, openWindow, runAs, SECRETARY, startServing, sticksOut, tokenOf } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { linkIn, PASSWORD, startMailServer, USER } from './mailserver.mjs';
import { PHONE, press, shows } from './meeting.mjs';
import { workbook } from './workbook.mjs';

const MAX_PRESSES = 25;
const CLUB = 'Thornbury Rowing Club';
const MEMBERS = Array.from({ length: 500 }, (_, at) => [
  1001 + at,
  ['Ann', 'Ben', 'Cem', 'Dora'][at % 4],
  `Miller ${at}`,
  `member${at}@example.org`,
  at % 3 ? 'Rowing' : 'Sailing',
]);
const [folder, share] = ['server', 'share'].map((name) => temporaryFolder(`first-run-${name}`));
const presses = [];

let mail, server, app, page, faults, welcome;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  mail = await startMailServer();
  const init = ['serve', '--init', folder, '--organisation', CLUB, '--listen', `127.0.0.1:${await freePort()}`, '--output', 'json'];
  const { pathname, hash } = new URL(JSON.parse(await runAs(folder, '', init)).welcome_link);
  welcome = pathname + hash;
  server = await startServing(join(folder, 'voting.toml'));
  app = await applicationAt(server.url);
  ({ page, faults } = await openWindow(browser, app.url));
  await page.exposeFunction('notePress', (text) => presses.push(text));
  await page.addInitScript(() => {
    const nameOf = (target) =>
      (target.closest('label') ?? target.labels?.[0] ?? target.closest('a, button') ?? target).textContent.trim();
    addEventListener('click', ({ isTrusted, target }) => isTrusted && window.notePress(nameOf(target)), true);
    // The test sets these without clicking. A list takes one press to open and one to choose.
    addEventListener(
      'change',
      ({ target }) => {
        if (target.type === 'file' || target.type === 'select-one') window.notePress(nameOf(target));
        if (target.type === 'select-one') window.notePress(target.selectedOptions[0].textContent);
      },
      true,
    );
  });
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  app?.stop();
  await server?.stop();
  mail?.stop();
});

const field = (label) => page.getByLabel(label, { exact: true });
const heading = (name) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const follow = (name) => page.getByRole('link', { name, exact: true }).click();
const choose = (name, buffer) =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });

async function type(entries) {
  for (const [label, text] of Object.entries(entries)) await field(label).fill(text);
}

/** Checks the page's accessibility, and that it fits a phone. */
async function look(what) {
  await audit(page, what);
  for (const viewport of [PHONE.viewport, page.viewportSize()]) {
    await page.setViewportSize(viewport);
    assert.deepEqual(await sticksOut(page), [], what);
    if (process.env.PICTURES)
      await page.screenshot({ path: join(process.env.PICTURES, `${what}-${viewport.width}.png`), fullPage: true });
  }
}

async function setUpServer() {
  await page.goto(welcome);
  await type({ 'Your name': 'Jo Baker', 'Email address': SECRETARY.email, 'New password': SECRETARY.password });
  await look('welcome');
  await press(page, 'Create my account');

  await heading('Name and logo');
  assert.equal(await page.locator('[autocomplete=organization]').inputValue(), CLUB);
  await choose('logo.png', await page.screenshot({ clip: { x: 0, y: 0, width: 240, height: 80 } }));
  await page.locator('main img').waitFor();
  await look('organisation');
  await page.locator('main [type=submit]').click();

  await heading('Email');
  await field('Encryption for SMTP').selectOption('starttls');
  await type({
    Sender: 'Rowing Club <votes@example.org>',
    'Outgoing server (SMTP)': 'localhost',
    'Port for SMTP': String(mail.port),
    'User name': USER,
    Password: PASSWORD,
  });
  await field('Read returned mail from this mailbox').uncheck();
  await look('mail');
  await page.getByText('More settings').click();
  await type({ 'Trusted certificates': mail.certificate });
  await press(page, 'Save');

  await heading('Backup');
  assert.equal(mail.taken[0].to, SECRETARY.email, 'the test mail');
  await field('Bucket name').waitFor();
  await look('backup');
  await page.getByRole('radio', { name: 'A folder' }).check();
  await type({ 'Path on the server': share });
  await press(page, 'Test and save');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download the key')]);
  const key = readFileSync(join(folder, 'data/recovery.key'), 'utf8').trim();
  assert.ok(readFileSync(await download.path(), 'utf8').includes(key));
  await look('key');
  await press(page, 'I have saved the key');

  await heading('Members');
  await choose('members.xlsx', workbook({ Members: [['Member no', 'First name', 'Surname', 'Email', 'Section'], ...MEMBERS] }));
  await press(page, 'Import the members');
  await heading('Your server is ready');
  await look('ready');
}

test(`takes at most ${MAX_PRESSES} presses from an empty server to 500 invitations`, JOURNEY, async () => {
  await setUpServer();
  await follow('Create an election');
  await type({ Title: 'Board 2030' });
  await press(page, 'Continue');
  await type({ 'The question': 'Who should chair the board?', 'Candidate 1': 'Ada', 'Candidate 2': 'Grace' });
  await press(page, 'Save and continue');
  await page.getByRole('radio', { name: 'By hand' }).check();
  for (const step of ['Dates', 'Voters', 'Rules']) {
    await heading(step);
    await press(page, 'Save and continue');
  }
  await shows(page, '500 voters on the roll');
  await press(page, 'Announce and invite voters');
  await shows(page.getByRole('dialog'), 'Voting opens now.');
  await look('invite');
  await press(page, 'Send 500 invitations');
  await shows(page, '500 invitations are on their way');

  console.log(`${presses.length} presses: ${presses.join(' | ')}`);
  assert.ok(presses.length <= MAX_PRESSES, presses.join('\n'));
  const id = new URL(page.url()).pathname.split('/')[3];
  const headers = { authorization: `Bearer ${await tokenOf(app.url, SECRETARY)}` };
  const get = async (path) => (await fetch(`${app.url}/elections/${id}${path}`, { headers })).json();
  const [{ phase, secrecy }, { mailings }] = await Promise.all([get(''), get('/mailings')]);
  assert.deepEqual([phase, secrecy, mailings.map(({ kind }) => kind)], ['open', 'sealed', ['invitation']]);
  // The sign-in above sends the secretary an alert, which may come first.
  const isInvitation = ({ to }) => /^member\d+@/.test(to);
  const first = (await mail.until((taken) => taken.some(isInvitation))).find(isInvitation);
  assert.ok(linkIn(first).includes(id));
  const { sent, waiting } = (await get('/mailings')).mailings[0].counts;
  assert.equal(sent + waiting, MEMBERS.length);
});

test('reminds the administrator of a step until it is done, and lets them skip it', JOURNEY, async () => {
  await page.goto('/app/admin');
  await page.getByRole('heading', { name: 'Under way' }).waitFor();
  assert.equal(await page.getByRole('link', { name: 'Finish setting up' }).count(), 0);
  await openSetting(page, 'Backup');
  await shows(page, `This server is being copied to ${share}`);
  await page.getByRole('checkbox', { name: 'Confirm a vote only once it is in the copy', checked: true }).waitFor();
  assert.equal((await call(server.url, 'GET', '/network/copy', undefined, SECRETARY)).waits, true);
  await look('stored');
  await press(page, 'Stop copying');
  await press(page.getByRole('dialog'), 'Stop copying');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });

  await page.goto('/app/admin');
  await shows(page, 'One step is left');
  await look('reminder');
  await follow('Finish setting up');
  await page.getByRole('radio', { name: 'A folder' }).check();
  await type({ 'Path on the server': join(share, 'missing') });
  await press(page, 'Test and save');
  await shows(page.getByRole('alert'), 'this folder does not exist');
  await follow('Skip this step');
  await heading('Almost ready');
  assert.deepEqual(faults, []);
});
