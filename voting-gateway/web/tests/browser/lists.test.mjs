// A club's ordinary workbook becomes the right roll, without leaving the page.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { button, PEOPLE, startSession, sticksOut, tabTo } from './harness.mjs';
import { officeAt } from './office.mjs';
import { workbook } from './workbook.mjs';

let app, office;
test.beforeAll(async ({ demo }) => {
  app = demo;
  office = await officeAt(app.url);
});

const HEADINGS = ['Mem. No.', 'First name', 'Surname', 'Email', 'Section', 'Status'];
const MISTYPED = 1_007;
const GUEST = 1_100;

/** 530 members, of whom 29 have resigned or died. The first 64 are couples who share an address. */
const MEMBERS = Array.from({ length: 530 }, (_, at) => {
  const home = at < 64 ? at - (at % 2) : at;
  const status = at >= 200 && at < 229 ? (at % 4 ? 'Resigned' : 'Deceased') : 'Active';
  return [1_001 + at, `Given${at}`, `Family${home}`, `home${home}@example.org`, at % 3 ? 'Tennis' : 'Judo', status];
});

function clubWorkbook(members) {
  const typed = members.map((row) => (row[0] === MISTYPED ? row.with(3, 'home6.example.org') : row));
  const [adults, juniors] = [typed.filter(([number]) => number <= 1_470), typed.filter(([number]) => number > 1_470)];
  return workbook({ Adults: [['Members'], HEADINGS, ...adults, [adults.length, 'Total']], Juniors: [HEADINGS, ...juniors] });
}

const upload = (page, name, buffer) =>
  page.getByLabel('Or open a file').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });

async function openDraft(page, title) {
  const id = await office.draft(title, { secrecy: 'open' }, []);
  await page.goto(`/app/admin/${id}/edit?step=voters`);
  return id;
}

async function rollOf(id) {
  const { voters } = await office.api('GET', `/elections/${id}/voters?limit=1000`);
  return voters.map(({ label, email }) => `${label} ${email}`).sort();
}

const entitled = (members) =>
  members
    .filter(([number, , , , , status]) => status === 'Active' && number !== GUEST)
    .map(([number, , , email]) => `${number} ${email}`)
    .sort();

test("a club's workbook becomes the right roll, and the next one needs no choices", async () => {
  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin);
  const id = await openDraft(page, 'Annual meeting');
  await upload(page, 'members.xlsx', clubWorkbook(MEMBERS));
  await page.getByText('Question 1 of 3').waitFor();
  await audit(page, 'a question about a list');
  await button(page, 'Read Juniors too').click();
  await page.getByLabel('Active (501)').check();
  await audit(page, 'the statuses of a list');
  await button(page, 'Continue').click();

  await page.getByText('“home6.example.org” is not an email address.').waitFor();
  await button(page, 'Correct: Adults, line 9').click();
  await audit(page, 'correcting a row');
  await page.getByRole('dialog').getByLabel('Email').fill('home6@example.org');
  await page.keyboard.press('Enter');
  await page.getByText('501 voters will be added.').waitFor();
  await page.getByText('1 row looks like a total and is left out').waitFor();
  await page.getByText('Filter, correct or skip rows').click();
  await page.getByLabel('Find a row').fill(`${GUEST}`);
  await button(page, 'Skip: Adults, line 102').click();
  await button(page, 'Add 500 voters').click();
  await page.getByText('Voters 1 to 200 of 500').waitFor();
  assert.deepEqual(await rollOf(id), entitled(MEMBERS));

  // A year later the list is sorted the other way, and somebody else has resigned.
  const later = MEMBERS.map((row) => (row[0] === 1_300 ? row.with(5, 'Resigned') : row)).reverse();
  const next = await openDraft(page, 'Next annual meeting');
  await upload(page, 'members-next.xlsx', clubWorkbook(later));
  await page.getByText('Your choices from last time have been applied').waitFor();
  await button(page, 'Add 499 voters').click();
  await page.getByText('Voters 1 to 200 of 499').waitFor();
  assert.deepEqual(await rollOf(next), entitled(later));

  await upload(page, 'members-next.xlsx', clubWorkbook(later));
  await page.getByText('Your choices from last time have been applied').click();
  await button(page, 'Forget these choices').click();
  await button(page, 'Read Juniors too').waitFor();
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('listChoices'))), []);
});

test('rows are filtered on a phone, by keyboard', async () => {
  const page = await openPage(app.url, { viewport: { width: 360, height: 740 } });
  await startSession(page, PEOPLE.admin);
  await openDraft(page, 'Judo section');
  await page
    .getByLabel('A list of voters')
    .fill('Card,Email,Section\nK1,lee@example.org,Judo\nK2,lee@example.org,Judo\nK3,cy@example.org,Tennis');
  await tabTo(page, 'Use “Card” as the member number');
  await page.keyboard.press('Enter');
  await page.getByText('3 voters will be added.').waitFor();
  await page.getByText('Filter, correct or skip rows').focus();
  await page.keyboard.press('Enter');
  await tabTo(page, 'Filter by a column');
  await page.keyboard.type('Section');
  await tabTo(page, 'Tennis (1)');
  await page.keyboard.press('Space');
  await page.getByText('2 voters will be added.').waitFor();
  await page.getByText('Only rows where “Section” is: Judo').waitFor({ state: 'attached' });
  await tabTo(page, 'Include: Line 4');
  await page.keyboard.press('Enter');
  await page.getByText('3 voters will be added.').waitFor();
  assert.deepEqual(await sticksOut(page), []);
  await audit(page, 'the rows on a phone');
});
