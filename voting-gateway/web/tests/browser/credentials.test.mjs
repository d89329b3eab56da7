// Voter keys generated offline, from the voter list through the mail to the vote. No server sees a key.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { call, callWithToken, PEOPLE, runAs, sticksOut, tokenOf, voteFor } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { linkIn, startMailServer } from './mailserver.mjs';

const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const DAY = 86_400_000;

let folder, mail, app, admin;
test.beforeAll(async ({ demo }) => {
  app = demo;
  folder = temporaryFolder('credentials');
  mail = await startMailServer();
  admin = await tokenOf(app.url, PEOPLE.admin);
});
test.afterAll(() => mail?.stop());

const post = (path, body = {}) => callWithToken(app.url, admin, 'POST', path, body);

/** Creates an election whose keys are generated offline and mailed. Returns its id and the links by address. */
async function invited(title, more) {
  const list = join(folder, `${title}.csv`);
  writeFileSync(list, 'Mitgliedsnummer;Name;E-Mail\n17;Ann Lee;ann@example.org\n18;Ben;ben@example.org\n19;Cem;cem@example.org\n');
  const keys = join(folder, title);
  await runAs(folder, '', ['voters', 'credentials', '--file', list, '-o', keys]);
  const times = { start_date: new Date(Date.now() - 60_000).toISOString(), end_date: new Date(Date.now() + DAY).toISOString() };
  const { id } = await post('/elections', { title, candidates: ['Ada', 'Bob'], timing: 'officer', ...times, ...more });
  await post(`/elections/${id}/credentials`, JSON.parse(await readFile(join(keys, 'public.json'), 'utf8')));
  await post(`/elections/${id}/roll/freeze`);
  await post(`/elections/${id}/publish`);
  if (!more) {
    // The simulated trustees hold their ceremony by themselves.
    while ((await call(app.url, 'GET', `/elections/${id}/ceremony`)).phase !== 'done')
      await new Promise((wait) => setTimeout(wait, 50));
    await post(`/elections/${id}/publish`);
  }
  await post(`/elections/${id}/open`);
  const config = join(folder, 'mail.toml');
  writeFileSync(config, `public_url = "${app.url}"\n${mail.settings}`);
  await runAs(folder, '', ['voters', 'send', keys, '--election', id, '--mail', config]);
  const letters = mail.taken.filter((letter) => letter.text.includes(id));
  return { id, links: Object.fromEntries(letters.map((letter) => [letter.to, linkIn(letter)])) };
}

test.describe('keys by mail', () => {
  test('a link works for a whole meeting', async () => {
    const [list, keys, config] = ['meeting.csv', 'meeting', 'meeting.toml'].map((name) => join(folder, name));
    writeFileSync(list, 'Member no;Name;E-Mail\n17;Ann Lee;ann@example.org\n');
    writeFileSync(config, `public_url = "${app.url}"\n${mail.settings}`);
    await runAs(folder, '', ['voters', 'credentials', '--file', list, '-o', keys]);
    const { id } = await post('/meetings', { title: 'Annual meeting' });
    await post(`/elections/${id}/credentials`, JSON.parse(await readFile(join(keys, 'public.json'), 'utf8')));
    await post(`/meetings/${id}/open`);
    await runAs(folder, '', ['voters', 'send', keys, '--election', id, '--mail', config]);
    const page = await openPage(app.url, PHONE);
    await page.goto(linkIn(mail.taken.find(({ text }) => text.includes(id))));
    await page.getByRole('button', { name: 'Check in', exact: true }).click();
    await page.getByRole('button', { name: 'Check out', exact: true }).waitFor();
    await post(`/meetings/${id}/votes`, { contests: [{ title: 'Adjourn', motion: true }] });
    await page.getByLabel('For', { exact: true }).check();
    await page.getByRole('button', { name: /^Cast / }).click();
    await page.locator('main').getByText('You have voted', { exact: true }).first().waitFor();
  });

  test('a link opens the ballot on a phone, and signs it there', async () => {
    const { id, links } = await invited('Board', { secrecy: 'open' });
    const link = links['ann@example.org'];
    const secret = link.split('#')[1];
    const page = await openPage(app.url, PHONE);
    page.setDefaultTimeout(15_000);
    const asked = [];
    page.on('request', (request) =>
      asked.push(`${request.url()} ${request.postData() ?? ''} ${JSON.stringify(request.headers())}`),
    );
    await page.goto(link);
    await page.getByRole('heading', { level: 1, name: 'Board' }).waitFor();
    await audit(page, 'ballot');
    assert.deepEqual(await sticksOut(page), []);
    await page.reload();
    await voteFor(page, 'Ada');
    assert.ok(asked.length > 5 && !asked.some((request) => request.includes(secret)), 'no server is told the key');
    assert.equal((await call(app.url, 'GET', `/elections/${id}`)).voted, 1);

    // The link is reusable: on another device, it shows that the vote is recorded.
    const other = await openPage(app.url);
    await other.goto(link);
    await other.getByText('You have voted').first().waitFor();
  });

  test('a sealed ballot is signed with the key as well', async () => {
    const { id, links } = await invited('Sealed board');
    const page = await openPage(app.url, PHONE);
    page.setDefaultTimeout(60_000);
    await page.goto(links['ben@example.org']);
    await voteFor(page, 'Bob');
    assert.equal((await call(app.url, 'GET', `/elections/${id}`)).voted, 1);
  });

  test('a mistake in a link is told from a key of another election', async () => {
    const { links } = await invited('First', { secrecy: 'open' });
    const second = await invited('Second', { secrecy: 'open' });
    const link = links['cem@example.org'];
    const page = await openPage(app.url, PHONE);
    await page.goto(link.slice(0, -1));
    await page.getByText('The link or code is wrong.').waitFor();
    await audit(page, 'mistake');
    assert.deepEqual(await sticksOut(page), []);
    // The whole link can be pasted where a code is asked for.
    await page.getByLabel('Access code').fill(link);
    await page.getByRole('button', { name: 'Go to the ballot' }).click();
    await page.getByRole('heading', { level: 1, name: 'First' }).waitFor();

    await page.goto('/vote');
    await page.goto(`/vote/${second.id}#${link.split('#')[1]}`);
    await page.getByText('Your link is not for this election.').waitFor();
  });
});
