// Gateways below a path, behind proxies that keep or strip the prefix. Uses the embedded build.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { acceptInvitation, linksOf, openDetails, openElection, openWindow, PEOPLE, runAs, SECRETARY, startServing, tokenOf, voted, voteFor } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { startProxy } from './proxy.mjs';

const MEMBERS = [{ email: 'ada@example.org' }, { email: 'bob@example.org' }];
/** Voting links also contain `/vote`, which must not cause a conflict. */
const PATH = '/vote';

let folder, club, browser;
/** Two proxies for the same two gateways: one forwards the path prefix, and the other strips it. */
const hosts = {};

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser: chromium, demo }) => {
  browser = chromium;
  folder = temporaryFolder('path');
  const places = { kept: [], stripped: [] };
  for (const way of ['kept', 'stripped']) hosts[way] = await startProxy(places[way]);
  const init = ['serve', '--init', folder, '--organisation', 'Chess Club', '--listen', '127.0.0.1:0'];
  await runAs(folder, '', [...init, '--public-url', hosts.kept.url + PATH]);
  club = await startServing(join(folder, 'voting.toml'));
  for (const way of ['kept', 'stripped']) {
    places[way].push({ path: PATH, target: club.url, stripped: way === 'stripped' }, { target: demo.gatewayUrl });
  }
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  for (const { stop } of Object.values(hosts)) stop();
  await club?.stop();
});

/** Opens a window at a gateway. `wrong` collects requests that fail or go elsewhere. */
async function openAt(home, options) {
  const { context, page, faults } = await openWindow(browser, home, options);
  const wrong = [];
  const isElsewhere = (address) => !`${address.replace(/^ws/, 'http')}/`.startsWith(`${home}/`);
  page.on('websocket', (socket) => isElsewhere(socket.url()) && wrong.push(socket.url()));
  page.on('response', (answer) => {
    if (isElsewhere(answer.url()) || answer.status() === 404) wrong.push(`${answer.status()} ${answer.url()}`);
  });
  const close = async () => {
    assert.deepEqual([...faults, ...wrong], []);
    await context.close();
  };
  return { page, close };
}

async function signIn(page, home, { email, password }) {
  await page.goto(`${home}/app/login`);
  await page.getByLabel('Email address').fill(email);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.waitForURL(`${home}/app/${email === SECRETARY.email ? 'admin' : 'elections'}`);
}

test.describe('below a path of a host', () => {
  test('sends the first administrator a link that leads there', async () => {
    const server = ['--config', join(folder, 'voting.toml'), '--set', `listen=127.0.0.1:${new URL(club.url).port}`];
    const { link } = JSON.parse(await runAs(folder, '', ['people', 'add', SECRETARY.email, '--role', 'admin', ...server, '--output', 'json']));
    const home = hosts.kept.url + PATH;
    const { page, close } = await openAt(home);
    await acceptInvitation(page, link);
    await page.waitForURL(`${home}/app/admin`);
    await close();
  });

  for (const way of ['kept', 'stripped']) {
    test(`holds an election where the path is ${way}`, async () => {
      const home = hosts[way].url + PATH;
      const token = await tokenOf(home, SECRETARY);
      const id = await openElection(home, token, { title: `The path is ${way}`, candidates: ['Ada', 'Grace'] }, MEMBERS);
      const [link] = await linksOf(home, token, id);
      assert.ok(link.url.startsWith(`${hosts.kept.url}${PATH}/vote/${id}#`), link.url);

      const office = await openAt(home);
      await office.page.goto(home);
      await office.page.waitForURL(`${home}/app/elections`);
      await signIn(office.page, home, SECRETARY);
      await office.page.goto(`${home}/app/admin/${id}`);
      await office.page.getByText('0 of 2 have voted').waitFor();

      const member = await openAt(home, { viewport: { width: 390, height: 844 } });
      await member.page.goto(link.url.replace(hosts.kept.url, hosts[way].url));
      await voteFor(member.page, 'Ada');
      await office.page.getByText('1 of 2 have voted').waitFor();
      assert.equal(member.page.url(), `${home}/app/elections/${id}/receipt`);
      await member.page.reload();
      await voted(member.page);
      await member.close();

      // The verifier is a separately loaded script.
      await office.page.goto(`${home}/app/elections/${id}/board`);
      await openDetails(office.page);
      await office.page.getByRole('button', { name: 'Verify everything' }).click();
      await office.page.getByText('The list is valid').waitFor();
      await office.page.goto(`${home}/count`);
      await office.page.getByLabel('Choose a file').setInputFiles({ name: 'trip.csv', mimeType: 'text/csv', buffer: Buffer.from('rank1\nVienna\n') });
      await office.page.getByRole('button', { name: 'Count', exact: true }).click();
      await office.page.getByRole('heading', { name: 'Elected: Vienna' }).waitFor();
      await office.page.goto(`${home}/docs`);
      await office.page.getByRole('link', { name: 'Start', exact: true }).click();
      await office.page.waitForURL(`${home}/app/admin`);
      await office.close();
    });
  }

  test('goes on there when the gateway is asked without its proxy', async () => {
    const { page, close } = await openAt(club.url);
    await page.goto(`${club.url}/app/check`);
    await page.getByRole('heading', { level: 1, name: 'Check a ballot' }).waitFor();
    assert.equal(page.url(), `${club.url}${PATH}/app/check`);
    await close();
  });

  test('leaves the gateway at the root of the host alone', async () => {
    const [home, root] = [hosts.stripped.url + PATH, hosts.stripped.url];
    const page = await openPage(home);
    const beside = await page.context().newPage();
    const nameOf = (shown) => shown.locator('.menu-name').innerText();
    await signIn(page, home, SECRETARY);
    const secretary = await nameOf(page);
    await signIn(beside, root, PEOPLE.alice);
    await beside.getByText('Alice', { exact: false }).first().waitFor();
    assert.equal(await nameOf(page), secretary, 'nobody else is signed in here');
    await page.reload();
    await page.getByRole('link', { name: 'Today' }).first().waitFor();
    await beside.locator('.menu > summary').click();
    await beside.getByRole('button', { name: 'Sign out', exact: true }).click();
    await beside.waitForURL(`${root}/app/login`);
    await page.reload();
    await page.getByRole('link', { name: 'Today' }).first().waitFor();
  });
});
