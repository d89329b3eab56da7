// The standing list of members: importing it twice, and filling rolls from it.
import assert from 'node:assert/strict';
import { auditWithPhone } from './audit.mjs';
import { chooseMore } from './desk.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { openWindow, PEOPLE, startApp, startSession } from './harness.mjs';
import { officeAt } from './office.mjs';
import { workbook } from './workbook.mjs';

const HEADINGS = ['Member no', 'Name', 'E-mail', 'Section', 'Shoe size'];
const ANN = [1, 'Ann Lee', 'ann@example.org', 'Rowing', 38];
const DAN = [4, 'Dan Roe', 'dan@example.org', 'Chess', 44];
const CLUB = [HEADINGS, ANN, [2, 'Ben Ott', 'ben@example.org', 'Chess', 43], [3, 'Cleo Oz', 'cleo@example.org', 'Tennis', 39], DAN];
const CLUB_LATER = [
  HEADINGS,
  ANN,
  [2, 'Ben Ott', 'ben@example.org', 'Tennis', 43],
  DAN,
  [5, 'Eve Poe', 'eve@example.org', 'Rowing', 40],
];

let app, office, page, faults;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  app = await startApp();
  office = await officeAt(app.url);
  ({ page, faults } = await openWindow(browser, app.url));
  await startSession(page, PEOPLE.admin, '/app/members');
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const press = (name) => page.getByRole('button', { name, exact: true, disabled: false }).click();
const upload = (rows) =>
  page
    .locator('input[type=file]')
    .setInputFiles({ name: 'members.xlsx', mimeType: 'application/octet-stream', buffer: workbook({ Members: rows }) });
const labels = async (id) => (await office.api('GET', `/elections/${id}/voters`)).voters.map(({ label }) => label);

/** Opens the voters of a new draft. */
async function newDraft(title) {
  const id = await office.draft(title, { secrecy: 'open' }, []);
  await page.goto(`/app/admin/${id}/edit?step=voters`);
  return id;
}

test('the list is imported with groups, and again with who joined, changed and left', async () => {
  await upload(CLUB);
  await page.getByRole('group', { name: 'Make groups from these columns' }).getByLabel('Section').check();
  await page.getByText('Section: Chess (2), Rowing (1), Tennis (1)').waitFor();
  await press('Import the members');
  await page.getByLabel('Chess (2)').check();
  await page.getByText('Members 1 to 2 of 2').waitFor();
  await auditWithPhone(page, 'the member list');

  await chooseMore(page, 'Import a new version');
  await upload(CLUB_LATER);
  const changes = page.getByRole('region', { name: 'What will change' });
  await changes.getByText('1 left').waitFor();
  assert.match(
    await changes.innerText(),
    /1 joined\s+Eve Poe \(5\)\s+1 changed\s+Ben Ott \(2\) Section: Chess → Tennis\s+1 left\s+Cleo Oz \(3\)/,
  );
  assert.equal((await office.api('GET', '/members?search=cleo')).found, 1, 'nothing has changed yet');
  await auditWithPhone(page, 'the changes');
  await press('Replace the member list');
  await page.getByLabel('Rowing (2)').waitFor();
  assert.equal((await office.api('GET', '/members?search=cleo')).found, 0);
});

test('an election takes two groups, and the next takes its roll without some voters', async () => {
  const first = await newDraft('Boat committee');
  await page.getByLabel('Rowing (2)').check();
  await page.getByLabel('Tennis (1)').check();
  await page.getByText('3 voters will be added.').waitFor();
  await auditWithPhone(page, 'groups for a roll');
  await press('Put them on the roll');
  await page.getByText('Voters 1 to 3 of 3').waitFor();
  assert.deepEqual(await labels(first), ['1', '2', '5']);
  await office.open(first);

  const second = await newDraft('Run-off');
  await page.getByLabel('Take voters from').selectOption({ label: 'Boat committee (3)' });
  await page.getByText('3 voters will be added.').waitFor();
  await press('Put them on the roll');
  await press('Select several voters');
  await page.getByLabel('Everybody on this page').check();
  await page.getByLabel('Ben Ott').uncheck();
  await auditWithPhone(page, 'a selection');
  await press('Remove 2 voters');
  await page.getByText('Ann Lee, Eve Poe will not be able to vote.').waitFor();
  await press('Remove');
  await page.getByText('Voters 1 to 1 of 1').waitFor();
  assert.deepEqual([await labels(first), await labels(second)], [['1', '2', '5'], ['2']]);
  assert.deepEqual(faults, []);
});

test('a member is added, and a card sends a link, shows the code and prints a letter', async () => {
  await page.goto('/app/members');
  await press('Add a member');
  await page.getByLabel('Name', { exact: true }).fill('Fay Orr');
  await page.getByLabel('Email address').fill('fay@example.org');
  await auditWithPhone(page, 'a new member');
  await press('Add the member');
  const election = page.getByRole('region', { name: 'Boat committee' });
  await election.getByRole('button', { name: 'Add to the roll' }).waitFor();
  // An address in the path must not be taken for a file.
  await page.reload();
  await election.getByRole('button', { name: 'Add to the roll' }).click();
  await auditWithPhone(page, 'a missing member');

  await page.goto('/app/members/1');
  await election.getByRole('button', { name: 'Send the link' }).click();
  await election.getByRole('button', { name: 'Show the code' }).click();
  await election.getByRole('img', { name: 'QR code of the voting link' }).waitFor();
  await auditWithPhone(page, 'a card');
  await press('Hide the code');
  await election.getByRole('button', { name: 'Print one letter' }).click();
  await page.getByRole('article', { name: 'Letter to Ann Lee' }).waitFor();
  await auditWithPhone(page, 'one letter');
  assert.deepEqual(faults, []);
});
