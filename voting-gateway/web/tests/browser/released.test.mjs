// Compatibility with the browser and server data of the releases. The READMEs in tests/released/ describe it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { closeWindows, test } from './fixtures.mjs';
import { applicationAt, call, castVote, demoElection, openDetails, openWindow, PEOPLE, revealBallots, signIn, startOn, startServing, voted, WEB } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

const RELEASED = join(WEB, '../../tests/released/1');
const stored = JSON.parse(readFileSync(join(RELEASED, 'browser.json'), 'utf8'));
const keptFor = (store, election) => stored.database.stores[store].find(({ key }) => key[1] === election).value;
const folder = temporaryFolder('released');

/** Runs in the page. */
async function putBack({ localStorage: texts, database: { name, version, stores } }) {
  const revived = async (value) => {
    if (value === null || typeof value !== 'object') return value;
    if (value.$key) return crypto.subtle.importKey('jwk', value.$key, 'Ed25519', false, ['sign']);
    if (value.$bytes) return Uint8Array.from(atob(value.$bytes), (letter) => letter.charCodeAt(0));
    for (const field of Object.keys(value)) value[field] = await revived(value[field]);
    return value;
  };
  Object.assign(localStorage, texts);
  await revived(stores);
  const request = indexedDB.open(name, version);
  request.onupgradeneeded = () => {
    for (const [store, entries] of Object.entries(stores)) {
      const objects = request.result.createObjectStore(store);
      for (const { key, value } of entries) objects.add(value, key);
    }
  };
  await new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror }));
  request.result.close();
}

/** Opens Carol's saved browser profile at a gateway. Its cookie has long expired. */
async function carolAt(address) {
  const front = await applicationAt(address);
  stops.push(front.stop);
  const window = await openWindow(browser, front.url);
  await revealBallots(window.page);
  await window.page.goto('/version'); // same origin, but does not load the application
  await window.page.evaluate(putBack, stored);
  await signIn(window.page, PEOPLE.carol);
  return { ...window, url: front.url };
}

const stops = [];
let browser, page, faults, url;
test.beforeAll(async ({ browser: chromium }) => {
  browser = chromium;
  execFileSync('python3', ['-m', 'tarfile', '-e', join(RELEASED, 'server.tar.xz'), folder]);
  const gateway = await startOn(join(folder, 'data'));
  stops.push(gateway.stop);
  ({ page, faults, url } = await carolAt(gateway.url));
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  for (const stop of stops.reverse()) await stop();
});

test('a receipt of the first version is shown, and holds', async () => {
  const id = await demoElection(url, 'Board election');
  const { code } = JSON.parse(Object.entries(stored.localStorage).find(([name]) => name.endsWith(id))[1]);
  await page.route('**/ballots/*/receipt', (route) => route.abort()); // force the use of the stored receipt
  await page.goto(`/app/elections/${id}/receipt`);
  assert.equal(await page.locator('main [data-code]').getAttribute('data-code'), code);
  await page.unrouteAll();
  await openDetails(page);
  await page.getByRole('link', { name: 'Check it on the public list' }).click();
  await page.getByRole('heading', { name: 'This ballot is recorded' }).waitFor();
  assert.deepEqual(faults, []);
});

test('a sealed ballot that the first version could not send is cast', async () => {
  const id = await demoElection(url, 'Bicycle shed (sealed)');
  const [sent] = await Promise.all([page.waitForRequest('**/votes/*'), page.goto(`/app/elections/${id}/vote`)]);
  await voted(page);
  assert.equal(sent.postDataJSON().ballot, keptFor('pending', id).bytes.$bytes);
  assert.equal((await call(url, 'GET', `/elections/${id}`)).voted, 2, 'with that of Alice');
  assert.deepEqual(faults, []);
});

test('a key of the first version signs a ballot', async () => {
  const id = await demoElection(url, 'Evening for the weekly meeting');
  await page.goto(`/app/elections/${id}/vote`);
  await page.getByLabel('Tuesday').check();
  const [sent] = await Promise.all([page.waitForRequest('**/votes/*'), castVote(page)]);
  await voted(page);
  assert.ok(Buffer.from(sent.postDataJSON().ballot, 'base64').includes(keptFor('keys', id).publicKey, 0, 'hex'));
  assert.deepEqual(faults, []);
});

test('the network that the first version pinned stays the only one', async ({ demo }) => {
  const other = await carolAt(demo.gatewayUrl);
  await other.page.goto(`/app/elections/${await demoElection(other.url, 'Bicycle shed (sealed)')}/vote`);
  await other.page.getByLabel(/^Yes/).check();
  await other.page.getByRole('button', { name: 'Continue' }).click();
  await other.page.getByText('a different network from the one this browser knows').waitFor({ state: 'attached' });
});

test('a member who followed links with 2bb13a85 keeps her receipt, and her unsent ballot is cast', async () => {
  const [release, club] = [join(RELEASED, '../2bb13a85'), temporaryFolder('released')];
  const [kept, links] = ['browser.json', 'links.json'].map((name) => JSON.parse(readFileSync(join(release, name), 'utf8')));
  execFileSync('python3', ['-m', 'tarfile', '-e', join(release, 'server.tar.xz'), club]);
  const server = await startServing(join(club, 'server/voting.toml'), '--listen', '127.0.0.1:0');
  const front = await applicationAt(server.url);
  stops.push(server.stop, front.stop);
  const fay = await openWindow(browser, front.url);
  await revealBallots(fay.page);
  await fay.page.goto('/version');
  await fay.page.evaluate(putBack, kept);

  const [sent] = await Promise.all([fay.page.waitForRequest('**/votes/*'), fay.page.goto(links.Unsent[6])]);
  await voted(fay.page);
  assert.equal(sent.postDataJSON().ballot, kept.database.stores.pending[0].value.bytes.$bytes);

  const { code } = JSON.parse(Object.entries(kept.localStorage).find(([name]) => name.startsWith('voting.receipt.'))[1]);
  await fay.page.route('**/ballots/*/receipt', (route) => route.abort());
  await fay.page.goto(links.Cast[6]);
  await fay.page.getByRole('link', { name: 'My receipt' }).click();
  assert.equal(await fay.page.locator('main [data-code]').getAttribute('data-code'), code);
  assert.deepEqual(fay.faults, []);
});
