// Personal data: a hold, the retention period, erasing an election, and one member's data.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { auditWithPhone } from './audit.mjs';
import { chooseMore, openSetting, openTab } from './desk.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { openWindow, PEOPLE, startApp, startSession } from './harness.mjs';
import { officeAt } from './office.mjs';

const VOTERS = [
  { email: 'ann@example.org', name: 'Ann Lee' },
  { email: 'ben@example.org', name: 'Ben Ott' },
];

let app, office, page, faults, id;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  app = await startApp();
  office = await officeAt(app.url);
  id = await office.open(await office.draft('Committee', { secrecy: 'open' }, VOTERS));
  await office.api('POST', `/elections/${id}/close`);
  await office.api('POST', '/members', { voters: VOTERS });
  ({ page, faults } = await openWindow(browser, app.url));
  await startSession(page, PEOPLE.admin, '/app/members');
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click();
const confirm = (name) => press(name, page.getByRole('dialog'));

/** Waits for a text, and checks the page's accessibility and that it fits a phone. */
async function shows(text) {
  await page.getByText(text).waitFor();
  await auditWithPhone(page, text);
}

test('an administrator exports and erases one member, and sets a retention period', async () => {
  await chooseMore(page, 'Export or erase one member’s data');
  const member = page.getByLabel('Member number or email address');
  await member.fill('nobody@example.org');
  await press('Download their data');
  await page.getByText('No member has this number or address.').waitFor();
  await member.fill('ann@example.org');
  const [download] = await Promise.all([page.waitForEvent('download'), press('Download their data')]);
  assert.equal(JSON.parse(readFileSync(await download.path(), 'utf8')).rolls[0].title, 'Committee');
  await page.route('**/members/export', (route) => route.fulfill({ json: { rolls: [], left_out: ['1'], to_check: ['2'] } }), {
    times: 1,
  });
  await press('Download their data');
  await shows('One election may list somebody else under this number or address');
  await shows('The name or the address under this number was changed');
  await press('Erase from the list');
  await confirm('Erase for good');
  await shows('“Committee” keeps the entry under their number or address');
  await openSetting(page, 'Retention');
  await page.getByLabel('Days to keep the data').fill('90');
  await press('Set the period');
  await confirm('Erase automatically');
  await shows('erased 90 days after');
});

test('an election is put on hold, released and erased, and its page says so', async () => {
  await page.goto(`/app/admin/${id}`);
  await chooseMore(page, 'Erase personal data');
  await shows('They will be erased automatically on');
  await press('Keep it for a dispute');
  await page.getByLabel('Reason').fill('A <b>challenge</b>');
  await confirm('Put on hold');
  await shows('A <b>challenge</b>');
  await press('Lift the hold');
  await confirm('Lift the hold');
  await press('Erase personal data');
  await confirm('Erase for good');
  await shows('The data of 2 voters was erased on');
  await openTab(page, 'Voters');
  await page.getByText('The names and addresses have been erased.').waitFor();
  assert.equal(await page.getByText('Ben Ott').count(), 0);

  await page.goto(`/app/elections/${id}`);
  await shows('The voters’ personal data was erased on');
  assert.deepEqual(faults, []);
});
