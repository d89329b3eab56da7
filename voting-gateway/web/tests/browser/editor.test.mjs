// Setting up what statutes ask for in the editor, and starting a run-off.
import assert from 'node:assert/strict';
import { expect } from '@playwright/test';
import { audit, auditWithPhone } from './audit.mjs';
import { chooseMore } from './desk.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { openRule, openWindow, PEOPLE, runVoting, startApp, startSession } from './harness.mjs';
import { officeAt } from './office.mjs';

const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 360, height: 740 };
const PDF = Buffer.from('%PDF-1.4\n1 0 obj\n<< /Type /Catalog >>\nendobj\ntrailer\n<< /Root 1 0 R >>\n%%EOF\n');
const NAMES = ['Ann', 'Ben', 'Cleo', 'Dan', 'Eve', 'Finn', 'Gus', 'Hana', 'Ivo', 'Jo', 'Kim', 'Lou'];
/** The first three are youth members. */
const MEMBERS = [
  'Member no,Name,E-mail,Shares,Section',
  ...NAMES.map((name, at) => `${at + 1},${name},${name}@example.org,${1 + (at % 2)},${at < 3 ? 'Youth' : 'Adults'}`),
];

let app, office, page, faults;
test.beforeAll(async ({ browser }) => {
  app = await startApp();
  office = await officeAt(app.url);
  ({ page, faults } = await openWindow(browser, app.url));
  await startSession(page, PEOPLE.admin);
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const press = (name, within = page) => within.getByRole('button', { name, exact: true, disabled: false }).click();
const sees = (text, within = page) => within.getByText(text).first().waitFor();
const region = (name) => page.getByRole('region', { name, exact: true });
const draftId = () => new URL(page.url()).pathname.split('/')[3];

async function toStep(name) {
  await page.getByRole('navigation', { name: 'Setup steps' }).getByRole('button', { name }).click();
  await page.getByRole('heading', { level: 1, name }).waitFor();
}

async function pick(button, within, file) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(button, within)]);
  await chooser.setFiles(file);
}

/** Returns the stored rules of a draft, without what depends on its roll. */
async function rulesOf(id) {
  const { contests, paper } = await office.api('GET', `/elections/${id}`);
  const audiences = (await office.api('GET', `/elections/${id}/audiences`)).contests;
  return {
    paper,
    contests: contests.map(({ audience: _, ...contest }) => contest),
    audiences: audiences.map(({ contest, groups, except }) => ({ contest, groups, except })),
  };
}

async function importMembers() {
  await page.goto('/app/members');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(MEMBERS.join('\n')) });
  await page.getByRole('group', { name: 'Make groups from these columns' }).getByLabel('Section').check();
  await sees('Section: Adults (9), Youth (3)');
  await press('Import the members');
  await page.getByLabel('Youth (3)').waitFor();
}

async function writeSeat(seat) {
  await seat.getByLabel('The question').fill('Youth seat');
  await seat.getByLabel('Candidate 1', { exact: true }).fill('Ann');
  await seat.getByLabel('Candidate 2', { exact: true }).fill('Ben');
  assert.equal(await seat.getByText(/Re-open|Attach|Who may answer/).count(), 0, 'nobody meets these unasked');
  await openRule(seat, 'Re-open nominations');
  for (const number of [1, 2]) await press(`Details of candidate ${number}`, seat);
  const buffer = await page.screenshot({ clip: { x: 0, y: 0, width: 200, height: 200 } });
  await pick('Add a photo: Ann', seat, { name: 'ann.png', mimeType: 'image/png', buffer });
  await seat.getByRole('button', { name: 'Remove the photo: Ann' }).waitFor();
  await press('Add a statement: Ben', seat);
  await page.getByRole('dialog').getByLabel('Statement').fill('More training for beginners.');
  await press('Save the statement');
  await seat.getByRole('button', { name: 'Edit the statement: Ben' }).waitFor();
  await press('Move candidate 1 down', seat);
}

async function writeMotion(motion) {
  await motion.getByLabel('Kind of vote').selectOption('Motion');
  await motion.getByLabel('Title of the motion').fill('x'.repeat(301));
  await sees('The title is too long. The limit is 300 characters', motion);
  await motion.getByLabel('Wording of the motion').fill('The club buys the boathouse from Dan. '.repeat(20));
  await pick('Attach a PDF', motion, { name: 'Contract.pdf', mimeType: 'application/pdf', buffer: PDF });
  await motion.getByRole('button', { name: 'Remove: Contract' }).waitFor();
  await openRule(motion, 'Majority');
  await motion.getByLabel('What the motion needs').selectOption('Three quarters of the votes');
  await sees(/at least 3\/4 of the votes cast.* that is 68 votes/, motion);
  await motion.getByLabel('What the motion needs').selectOption('other');
  await motion.getByLabel('At least, or more than').selectOption('more-than');
  await motion.getByLabel('Fraction of').selectOption('with-abstentions');
  await sees('that is 76 votes', motion);
}

test('the editor sets up a youth seat, a motion and paper, and keeps it all attached', async () => {
  await importMembers();
  await page.goto('/app/admin/new');
  await page.getByLabel('Title').fill('General meeting');
  await toStep('Questions');
  await writeSeat(region('Question 1'));
  await press('Add a question');
  await writeMotion(region('Question 2'));
  await auditWithPhone(page, 'the questions');

  await toStep('Checklist');
  await page.getByRole('button', { name: /^Fix it in Questions: Question 2: The title is too long/ }).click();
  await page.locator('[id="contests[1].title"]:focus').fill('Boathouse');
  await page.getByRole('button', { name: /^Edit question 1/ }).click();
  await openRule(region('Question 1'), 'Who may answer');

  const [seat, motion] = [region('1. Youth seat'), region('2. Boathouse')];
  await sees('12 are already on the roll');
  await seat.getByLabel('Youth (3)').check();
  await seat.getByLabel('Votes are counted').selectOption('head');
  await press('Save and count', seat);
  await sees('Only 3 voters may answer', seat);
  await press('Change', motion);
  await motion.getByLabel('Leave someone out').fill('dan');
  await press('Leave out Dan (4)', motion);
  await sees('Dan (4) may not answer', motion);
  await auditWithPhone(page, 'who may answer');
  await press('Save and count', motion);
  await sees('11 voters may answer', motion);

  await toStep('Rules');
  await page.getByText('Paper ballots', { exact: true }).click();
  await page.getByLabel('Voters may also vote on paper').check();
  await page.getByLabel('The paper ballot counts').check();
  await toStep('Checklist');

  // Whatever is saved from here on has made the round trip.
  await page.reload();
  await toStep('Questions');
  await press('Move question 1 down');
  await toStep('Checklist');
  for (const text of [
    'Contract',
    'The club buys the boathouse',
    'except 1 person',
    'Section: Youth',
    'More training for beginners.',
    'Counted by head',
    'stays vacant',
    'The paper ballot counts',
  ])
    await sees(text);
  await sees('Question 2: Only 3 voters may answer');
  await sees('more than three quarters');
  await region('2. Youth seat').getByRole('img', { name: 'Photo of Ann' }).waitFor();
  await page.getByText('Try the ballot').click();
  await page.getByLabel('Abstain').waitFor();
  await auditWithPhone(page, 'the checklist');

  const id = draftId();
  const rules = await rulesOf(id);
  const [first, second] = rules.contests;
  assert.deepEqual(
    [first.motion, first.options.map(({ name }) => name), first.attachments[0].name],
    [true, ['For', 'Against'], 'Contract'],
  );
  assert.deepEqual(first.required_majority, { numerator: 3, denominator: 4, comparison: 'more-than', base: 'with-abstentions' });
  assert.deepEqual(
    [second.options.map(({ name }) => name), second.reopen, second.by_head],
    [['Ben', 'Ann', 'Re-open nominations'], 2, true],
  );
  assert.deepEqual(
    second.presentations.map(({ option, photo, statement }) => [option, Boolean(photo), Boolean(statement)]),
    [
      [0, false, true],
      [1, true, false],
    ],
  );
  assert.deepEqual(rules.audiences, [
    { contest: 0, groups: [], except: ['4'] },
    { contest: 1, groups: [{ column: 'Section', value: 'Youth' }], except: [] },
  ]);
  assert.equal(rules.paper, 'paper-wins');

  await press('Announce the election');
  await press('Announce the election', page.getByRole('dialog'));
  await chooseMore(page, 'Use as a template');
  await toStep('Voters');
  assert.notEqual(draftId(), id);
  assert.deepEqual(await rulesOf(draftId()), rules);

  // The name that the gateway made follows the groups, also in a copy.
  await press('Change', region('2. Youth seat'));
  await region('2. Youth seat').getByLabel('Adults (9)').check();
  await press('Save and count');
  await region('2. Youth seat').getByRole('button', { name: 'Change' }).waitFor();
  assert.equal((await office.api('GET', `/elections/${draftId()}`)).contests[1].audience.name, 'Section: Youth, Adults');
  assert.deepEqual(faults, []);
});

test('with 200 voters and five questions, each step shows its main action and fits three screens', async () => {
  const options = NAMES.slice(0, 6).map((name) => ({ name }));
  const contests = [
    { title: 'Board', method: 'plurality', seats: 4, max: 4, options },
    { title: 'Chair', method: 'instant-runoff', options },
    { title: 'Youth seat', method: 'plurality', options, by_head: true },
    ...['Boathouse', 'Dues'].map((title) => ({
      title,
      motion: true,
      text: 'The club buys the boathouse from Dan. '.repeat(5).trim(),
    })),
  ];
  const voters = Array.from({ length: 200 }, (_, at) => ({ email: `member${at}@example.org` }));
  const id = await office.draft('Long evening', { candidates: undefined, contests, secrecy: 'secret' }, voters);
  await page.setViewportSize(DESKTOP);
  await page.goto(`/app/admin/${id}/edit`);
  const lastToLoad = {
    Questions: 'Add photos',
    Dates: 'By hand',
    Voters: 'Voters 1 to 200',
    Rules: 'Voting again',
    Checklist: 'Everything is ready',
    Basics: 'Description',
  };
  for (const [step, text] of Object.entries(lastToLoad)) {
    await toStep(step);
    await sees(text);
    await expect(page.locator('.wizard-foot .button-primary:visible'), step).toBeInViewport({ ratio: 1 });
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    assert.ok(height <= 3 * DESKTOP.height, `${step} is ${height} pixels long`);
  }

  await toStep('Questions');
  await sees('Choose up to 4.', region('Preview'));
  await page.setViewportSize(PHONE);
  await press('Preview');
  await page.getByRole('dialog').getByLabel('Cleo').check();
  await audit(page, 'the preview on a phone');
  await page.setViewportSize(DESKTOP);
  assert.deepEqual(faults, []);
});

test('one press opens a run-off between the top two', async () => {
  const choices = ['Ada', 'Ada', 'Bob', 'Bob', 'Eve'];
  const contests = [
    { title: 'Chair', method: 'plurality', majority: 'simple', options: ['Ada', 'Bob', 'Eve'].map((name) => ({ name })) },
  ];
  const voters = choices.map((_, at) => ({ email: `voter${at}@example.org` }));
  const id = await office.open(await office.draft('First round', { candidates: undefined, contests, secrecy: 'secret' }, voters));
  for (const [at, link] of Object.values(await office.links(id)).entries())
    await runVoting(app.url, ['vote', app.url + link, '--choice', choices[at]]);
  await office.api('POST', `/elections/${id}/close`, { publish: false });
  await office.until(id, ({ phase }) => phase === 'tallied');
  await office.api('POST', `/elections/${id}/publish-result`);

  await page.goto(`/app/admin/${id}`);
  await region('Run-off: Chair').getByLabel('The top two').check();
  await auditWithPhone(page, 'the offer of a run-off');
  await press('Start the run-off');
  await page.getByRole('button', { name: 'Close voting' }).waitFor();
  const runOff = await office.api('GET', `/elections/${draftId()}`);
  assert.deepEqual(
    [runOff.phase, runOff.secrecy, runOff.roll_size, runOff.contests[0].options.map(({ name }) => name)],
    ['open', 'sealed', 5, ['Ada', 'Bob']],
  );
  await page.goBack();
  await page.getByRole('link', { name: 'Run-off: Chair' }).waitFor();
  assert.equal(await page.getByRole('button', { name: 'Start the run-off' }).count(), 0, 'there is no second one');
  assert.deepEqual(faults, []);
});
