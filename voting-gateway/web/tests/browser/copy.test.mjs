// A server waits for its continuous copy, whose folder goes away and comes back: what the administrator and a voter see.
import assert from 'node:assert/strict';
import { mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { closeWindows, test } from './fixtures.mjs';
import {
  call,
  castVote,
  linksOf,
  openElection,
  openWindow,
  pathOf,
  SECRETARY,
  signIn,
  startOwnServer,
  sticksOut,
  tokenOf,
  voted,
} from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

let share, app;
test.beforeAll(async () => {
  const folder = temporaryFolder('copy');
  share = join(folder, 'share');
  mkdirSync(share);
  app = await startOwnServer(folder, 'Chess Club', 'to = "share"\nwait = true\n');
  await call(app.gatewayUrl, 'POST', '/auth/password', { token: app.invitation.split('#')[1], password: SECRETARY.password });
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

test('warns the administrator, and keeps a ballot pending, until the copy is back', async ({ browser }) => {
  const token = await tokenOf(app.gatewayUrl, SECRETARY);
  const id = await openElection(app.gatewayUrl, token, { title: 'Board', candidates: ['Ada', 'Bob'] });
  const [{ url: link }] = await linksOf(app.gatewayUrl, token, id);
  const office = await openWindow(browser, app.url, PHONE);
  const voter = await openWindow(browser, app.url, PHONE);
  for (const { page } of [office, voter]) page.setDefaultTimeout(60_000);
  const warning = office.page.getByRole('alert').filter({ hasText: 'The continuous copy cannot be written' });
  const asked = office.page.waitForResponse(/\/network\/copy$/);
  await signIn(office.page, SECRETARY, '/app/admin');
  await asked;
  assert.equal(await warning.count(), 0);

  renameSync(share, `${share}-unmounted`);
  await voter.page.goto(pathOf(link));
  await voter.page.getByLabel('Ada', { exact: true }).check();
  await castVote(voter.page);
  await voter.page.getByText('Your vote has arrived, but is not recorded yet').first().waitFor();
  assert.match(await warning.innerText(), /New ballots stay pending.*last complete on.*this folder does not exist/s);
  assert.deepEqual(await sticksOut(office.page), []);

  renameSync(`${share}-unmounted`, share);
  await voted(voter.page);
  await warning.waitFor({ state: 'detached' });
  assert.deepEqual([...office.faults, ...voter.faults], []);
});
