// A server that is restored from a backup: what voters, the organiser, a trustee and the public see.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import {
  applicationAt,
  castVote,
  freePort,
  openWindow,
  PEOPLE,
  revealBallots,
  runVoting,
  signIn,
  startOn,
  startSession,
  verifyEverything,
  voted,
  voteFor,
} from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { readMinutes } from './minutes.mjs';
import { officeAt } from './office.mjs';

const folder = temporaryFolder('restored');
const [data, backup, trusteeKey] = ['data', 'server.backup', 'trustee.key'].map((name) => join(folder, name));
const ROLL = [{ email: PEOPLE.alice.email }, { email: 'link@example.org' }, { email: 'early@example.org' }];
const LINK = 'link@example.org';

let port, gateway, app, office, alice, byLink, ids, links;

async function vote(page, path, choice) {
  await page.goto(path);
  await voteFor(page, choice);
}

/** Stops the server, lets `work` replace its folder, and starts it at the same address. */
async function restart(work) {
  await gateway.stop();
  await work();
  gateway = await startOn(data, port);
  office = await officeAt(app.url);
}

/** Fills the browser's cache with the board's tiles, or finds out whether those from before are in the way. */
async function verifyBoard(page, id) {
  await verifyEverything(page, id);
  await page.getByText('All checks passed so far').waitFor();
}

const shows = (page, text) => page.getByText(text).first().waitFor();

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  port = await freePort();
  gateway = await startOn(data, port);
  app = await applicationAt(gateway.url);
  office = await officeAt(app.url);
  const { public_key: key } = JSON.parse(await runVoting(app.url, ['trustee', 'keygen', trusteeKey, '--output', 'json']));
  const sealed = await office.draft(
    'Sealed',
    { sealing: { threshold: 1, min_ballots: 1, trustees: [{ name: 'Rosa', key }] } },
    ROLL,
  );
  ids = {
    sealed: await office.open(sealed, () => runVoting(app.url, ['trustee', 'ceremony', sealed, '--key', trusteeKey, '--yes'])),
    first: await office.open(await office.draft('First counts', { secrecy: 'open' }, ROLL)),
    last: await office.open(await office.draft('Last counts', { secrecy: 'open', revote: 'last-counts' }, ROLL)),
  };
  links = { sealed: await office.links(ids.sealed), first: await office.links(ids.first) };
  [{ page: alice }, { page: byLink }] = await Promise.all([openWindow(browser, app.url), openWindow(browser, app.url)]);
  await startSession(alice, PEOPLE.alice);
  await vote(alice, `/app/elections/${ids.last}/vote`, 'Ada');
  await runVoting(app.url, ['vote', app.url + links.first['early@example.org'], '--choice', 'Ada']);

  await restart(() => runVoting(app.url, ['backup', 'create', '--data', data, '-o', backup]));
  ids.gone = await office.open(await office.draft('Gone', { secrecy: 'open' }, ROLL));
  links.gone = await office.links(ids.gone);
  for (const name of ['first', 'last', 'gone']) await vote(alice, `/app/elections/${ids[name]}/vote`, 'Bob');
  for (const name of ['gone', 'sealed']) await vote(byLink, links[name][LINK], 'Bob');
  await verifyBoard(byLink, ids.sealed);

  await restart(async () => {
    renameSync(data, `${data}.lost`);
    mkdirSync(data);
    cpSync(join(`${data}.lost`, 'identity.json'), join(data, 'identity.json'));
    await runVoting(app.url, ['backup', 'restore', backup, '--data', data, '--yes']);
    cpSync(data, `${data}.restored`, { recursive: true });
  });
  await alice.context().clearCookies();
  await signIn(alice, PEOPLE.alice);
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  app?.stop();
  await gateway?.stop();
});

test.describe('after a restore', () => {
  test('the organiser is led to a mail for everybody who is not recorded', async ({ browser }) => {
    const { page, faults } = await openWindow(browser, app.url);
    await startSession(page, PEOPLE.admin, `/app/admin/${ids.first}`);
    await page.getByRole('link', { name: 'Write to everybody whose vote is not recorded' }).click();
    await page.getByRole('button', { name: 'Preview the email' }).click();
    await shows(page.getByRole('region', { name: 'How it will look' }), 'had to be restored from a backup');
    await page.getByRole('button', { name: 'Send the reminder' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Send the reminder', exact: true }).click();
    await page.getByRole('heading', { name: 'Reminder · Done' }).waitFor();
    const { mails } = await office.api('GET', '/outbox');
    assert.deepEqual(
      mails
        .filter(({ subject }) => subject === 'First counts: we have no vote from you')
        .map(({ to }) => to)
        .sort(),
      [PEOPLE.alice.email, LINK],
    );
    assert.deepEqual(faults, []);
  });

  test('a voter is told, votes again, and still has the old receipt', async () => {
    const path = `/app/elections/${ids.first}`;
    await alice.goto(path);
    await shows(alice, 'Please vote again.');
    await shows(alice, 'votes may have been lost');
    await audit(alice, 'the election after a restore');
    await alice.goto(`${path}/receipt`);
    await alice.getByRole('heading', { level: 1, name: 'This vote is no longer recorded' }).waitFor();
    await vote(alice, `${path}/vote`, 'Ada');
    await shows(alice, 'You have voted again since');
    const download = alice.waitForEvent('download');
    await alice.getByRole('button', { name: 'Save the receipt as evidence' }).click();
    const file = await (await download).path();
    assert.equal(JSON.parse(readFileSync(file, 'utf8')).election_id, ids.first);
    await alice.goto('/app/check');
    await alice.locator('input[type=file]').setInputFiles(file);
    await shows(alice, 'Your vote was lost');
  });

  test('a voter whose earlier ballot survived is told that the later one is lost', async () => {
    await alice.goto(`/app/elections/${ids.last}/receipt`);
    await shows(alice, 'that one counts for now');
    await vote(alice, `/app/elections/${ids.last}/vote`, 'Ada');
    await shows(alice, 'You have voted again since');
  });

  test('voters are told that a whole election is gone', async () => {
    for (const [page, path] of [
      [alice, '/app/elections'],
      [alice, `/app/elections/${ids.gone}`],
      [alice, `/app/elections/${ids.gone}/receipt`],
      [byLink, links.gone[LINK]],
    ]) {
      await page.goto(path);
      await shows(page, 'The election that you voted in is not in the backup either');
    }
  });

  test('a sealed ballot is cast again, and the trustee confirms before decrypting', async ({ browser }) => {
    await byLink.goto(links.sealed[LINK]);
    await shows(byLink, 'Your vote was lost');
    await vote(byLink, links.sealed[LINK], 'Ada');
    await verifyBoard(byLink, ids.sealed);
    await office.api('POST', `/elections/${ids.sealed}/close`);
    const { page } = await openWindow(browser, app.url);
    await page.goto(`/app/trustee/${ids.sealed}`);
    await page.getByLabel('Your key file', { exact: true }).setInputFiles(trusteeKey);
    await shows(page, 'Comparing the two results could reveal');
    await audit(page, 'the trustee’s warning');
    await page.getByRole('button', { name: 'Continue' }).click({ force: true });
    assert.equal(await page.getByRole('progressbar').count(), 0);
    await page.getByLabel('Nobody decrypted this election before').check();
    assert.equal((await office.api('GET', `/elections/${ids.sealed}`)).sealing.decrypted, false);
    await page.getByRole('button', { name: 'Continue' }).click();
    await office.until(ids.sealed, ({ phase }) => phase === 'tallied');
  });

  test('the result and the minutes mention it', async ({ browser }) => {
    await office.api('POST', `/elections/${ids.first}/close`);
    await alice.goto(`/app/elections/${ids.first}/result`);
    await shows(alice, 'counts only if it was cast again');
    await readMinutes(alice, 'counts only if it was cast again');
    // The same restore, as if the server had waited for its copy.
    const { page } = await openWindow(browser, app.url);
    const election = await office.api('GET', `/elections/${ids.first}`);
    await page.route(`${app.url}/elections/${ids.first}`, (route) =>
      route.fulfill({ json: { ...election, restores: [{ ...election.restores[0], lost_from: undefined }] } }),
    );
    await page.goto(`/app/elections/${ids.first}/result`);
    await shows(page, 'No confirmed vote should be missing');
    assert.equal(await page.getByText('may have been lost').count(), 0);
  });

  test('a ballot that goes missing without a restore is an alarm', async () => {
    await restart(() => {
      rmSync(data, { recursive: true });
      renameSync(`${data}.restored`, data);
    });
    await alice.context().clearCookies();
    await signIn(alice, PEOPLE.alice, `/app/elections/${ids.first}`);
    await shows(alice, 'Nothing in the public record explains this');
  });
});

test('a ballot that the gateway holds is called pending until it is recorded', async ({ browser }) => {
  const id = await office.open(await office.draft('Slow', { secrecy: 'open' }, ROLL));
  const { page } = await openWindow(browser, app.url);
  // Requests keep their real time limit. A jump of the clock would otherwise abort any that happens to be under way.
  await page.context().addInitScript(() => {
    window.realTimeout = AbortSignal.timeout;
  });
  await page.clock.install();
  let isHeld = true;
  await revealBallots(page);
  await page.route('**/votes/*', async (route) => {
    await route.fetch();
    await route.fulfill({ status: 202, json: { status: 'pending' } });
  });
  await page.route('**/ballots/*', (route) => (isHeld ? route.fulfill({ json: { status: 'pending' } }) : route.continue()));
  await page.goto((await office.links(id))[LINK]);
  await page.evaluate(() => {
    AbortSignal.timeout = window.realTimeout;
  });
  await page.getByLabel('Ada', { exact: true }).check();
  const answered = page.waitForResponse('**/votes/*');
  await castVote(page);
  await answered;
  await page.clock.fastForward(5_000);
  await shows(page, 'Your vote has arrived, but is not recorded yet');
  for (let minute = 0; minute < 3; minute++) {
    await Promise.all([page.waitForResponse('**/ballots/*'), page.clock.fastForward(60_000)]);
    await shows(page, 'Your vote has arrived, but is not recorded yet');
    assert.equal(await page.getByText('We don’t know yet').count(), 0);
  }
  isHeld = false;
  await voted(page);
});
