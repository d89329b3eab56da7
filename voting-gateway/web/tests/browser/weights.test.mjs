// A sealed election whose weights give votes away: the organiser's warning, the voter's, and the result that waits.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { openWindow, PEOPLE, runVoting, startSession, toLastPage, voted } from './harness.mjs';
import { officeAt } from './office.mjs';

let app;
test.beforeAll(({ demo }) => {
  app = demo;
});
test.afterAll(closeWindows);

const SHARES = [48211, 20533, 9107, 7750, 3318, 1502, 977, 405, 230, 96, 41, 12];

test('everybody is warned of revealing weights, and the result waits', async ({ browser }) => {
  const office = await officeAt(app.url);
  const id = await office.draft(
    'Merger',
    {},
    SHARES.map((weight, number) => ({ email: `holder${number}@example.org`, weight })),
  );
  const admin = await openPage(app.url);
  await startSession(admin, PEOPLE.admin);
  for (const path of [`/app/admin/${id}`, `/app/admin/${id}/edit?step=voters`, `/app/admin/${id}/edit?step=check`]) {
    await admin.goto(path);
    await admin.getByText('These weights may reveal how people vote').waitFor();
  }
  await audit(admin, 'the warning before publishing');

  await office.open(id);
  const [first, ...others] = Object.values(await office.links(id));
  const { page: voter } = await openWindow(browser, app.url);
  await voter.goto(first);
  await voter.getByLabel('Ada', { exact: true }).check();
  await toLastPage(voter);
  await voter.getByText('Your vote may not stay secret').waitFor();
  assert.equal(await voter.getByText('This is a secret vote').count(), 0);
  await audit(voter, 'the warning before casting');
  await voter.getByRole('button', { name: 'Cast my vote' }).click();
  await voted(voter);
  for (const [number, link] of others.entries())
    await runVoting(app.url, ['vote', app.url + link, '--choice', number % 2 ? 'Ada' : 'Bob']);

  await office.api('POST', `/elections/${id}/close`);
  await office.until(id, ({ phase }) => phase === 'tallied');
  await voter.goto(`/app/elections/${id}/result`);
  await voter.getByText('The result is not published yet').waitFor();
  await admin.goto(`/app/admin/${id}`);
  await admin.getByRole('button', { name: 'Publish the result' }).click();
  await admin.getByRole('dialog').getByText('anyone can work out from the totals and the weights').waitFor();
});
