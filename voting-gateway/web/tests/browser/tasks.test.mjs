// The task list guides an organiser from the draft to the announced result.
import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { openTab } from './desk.mjs';
import { openPage, test } from './fixtures.mjs';
import { button, callWithToken, inDialog, PEOPLE, pressAndConfirm, runAs, startSession, sticksOut, tokenOf } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

const DAY = 86_400_000;

let app, token, folder;
test.beforeAll(async ({ demo }) => {
  app = demo;
  token = await tokenOf(app.url, PEOPLE.admin);
  folder = temporaryFolder('tasks');
});

const api = (...request) => callWithToken(app.url, token, ...request);

/** Votes with a link's code, without the browser. */
async function vote(id, { code }, choice) {
  const own = mkdtempSync(join(folder, 'voter-'));
  await runAs(own, app.url, ['login', '--link', `${app.url}/vote/${id}#${code}`]);
  await runAs(own, app.url, ['vote', id, '--choice', choice, '--yes']);
}

test.describe('an election', () => {
  test('is led through by what comes next', async () => {
    const times = { start_date: new Date(Date.now() + DAY).toISOString(), end_date: new Date(Date.now() + 9 * DAY).toISOString() };
    const { id } = await api('POST', '/elections', { title: 'Board', secrecy: 'open', timing: 'officer', candidates: ['Ada', 'Ben'], ...times });
    const page = await openPage(app.url);
    page.setDefaultTimeout(20_000);
    const overview = `/app/admin/${id}`;
    await startSession(page, PEOPLE.admin, overview);

    /** Waits until this task is next and is the only highlighted one. Also checks the page at phone width. */
    const comes = async (name) => {
      const next = page.locator('li[aria-current=step]').filter({ has: page.getByRole('heading', { name, exact: true }) });
      await next.waitFor();
      // The previous step's dialog stays open until that step finishes.
      await page.getByRole('dialog').waitFor({ state: 'hidden' });
      assert.equal(await page.locator('li[aria-current=step]').count(), 1);
      assert.ok((await page.locator('main .button-primary').count()) <= 1, `${name}: one button stands out`);
      await audit(page, name);
      await page.setViewportSize({ width: 390, height: 844 });
      assert.deepEqual(await sticksOut(page), [], name);
      await page.setViewportSize({ width: 1280, height: 720 });
      return next;
    };
    /** Presses the main action, which is that of the next task. */
    const press = async (name) => {
      await comes(name);
      await page.locator('main .button-primary').click();
    };
    const send = async (name) => {
      await pressAndConfirm(page, /^Send (the |[\d,]+ invitation)/);
      await page.getByRole('article', { name }).getByRole('heading', { name: / · Done$/ }).waitFor();
      await openTab(page, 'Overview');
    };

    await press('Who may vote');
    await page.getByLabel('A list of voters').fill('Member no.;E-mail;Name\n1;alice@example.com;Alice\n2;;Bob');
    await button(page, 'Add 2 voters').click();
    await page.getByText('Voters 1 to 2 of 2').waitFor();
    await page.goto(overview);

    await press('Announce the election');
    await pressAndConfirm(page, 'Announce the election');

    await press('Email the invitations');
    await send('Invitation 1');

    await press('Send the letters');
    await page.getByRole('article', { name: 'Letter to Bob' }).waitFor();
    await openTab(page, 'Overview');
    await button(await comes('Send the letters'), 'Mark letters as sent').click();

    await press('Open voting');
    await inDialog(page, 'Open voting').click();
    await (await comes('Voting is open')).getByText('0 of 2 have voted').waitFor();
    const { links } = await api('GET', `/elections/${id}/links`);
    await vote(id, links[0], 'Ada');
    await page.getByText('1 of 2 have voted').waitFor();
    await vote(id, links[1], 'Ada');

    await press('Close voting');
    await page.getByLabel('Publish the result at once').uncheck();
    await inDialog(page, 'Close voting').click();
    await press('Publish the result');
    await inDialog(page, 'Publish the result').click();
    await press('Tell the voters the result');
    await send('Result 2');
    await page.getByText('All done').waitFor();
    assert.equal(await page.locator('li[aria-current=step]').count(), 0);
  });
});
