// Drafts that could be lost: by leaving the wizard, or to another administrator.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openSection } from './desk.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { callWithToken, inDialog, openWindow, PEOPLE, startSession, tokenOf } from './harness.mjs';

let app, token, office;
test.beforeAll(async ({ browser, demo }) => {
  app = demo;
  token = await tokenOf(app.url, PEOPLE.admin);
  office = await openWindow(browser, app.url);
  office.page.setDefaultTimeout(15_000);
  await startSession(office.page, PEOPLE.admin);
});
test.afterAll(closeWindows);

const heading = (page, name) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const asked = (page) => page.getByRole('dialog', { name: 'Leave without saving?' });

const api = (...request) => callWithToken(app.url, token, ...request);

const DAY = 86_400_000;
const definition = (title) => ({ title, secrecy: 'open', candidates: ['Ada', 'Bob'], start_date: new Date(Date.now() + DAY).toISOString(), end_date: new Date(Date.now() + 9 * DAY).toISOString() });
const draft = async (title) => (await api('POST', '/elections', definition(title))).id;

test.describe('leaving the wizard', () => {
  /** Navigates from the election list through the administration to the wizard, and enters some text. */
  async function typed(page) {
    await page.goto('/app/elections');
    await heading(page, 'Elections');
    await openSection(page, 'Today');
    await page.getByRole('link', { name: 'New election' }).click();
    await heading(page, 'Basics');
    await page.getByLabel('Title').click();
    await page.keyboard.type('Unsaved');
  }

  test('asks at the browser’s Back, stays, and then leads where it was to lead', async () => {
    const { page, faults } = office;
    await typed(page);
    await page.goBack();
    await asked(page).waitFor();
    await audit(page, 'asked before leaving');
    assert.equal(new URL(page.url()).pathname, '/app/admin/new');
    await inDialog(page, 'Stay here').click();
    await asked(page).waitFor({ state: 'hidden' });
    assert.equal(await page.getByLabel('Title').inputValue(), 'Unsaved');
    await page.goBack();
    await asked(page).waitFor();
    await page.keyboard.press('Escape');
    await asked(page).waitFor({ state: 'hidden' });
    assert.equal(await page.getByLabel('Title').inputValue(), 'Unsaved');
    await page.goBack();
    await inDialog(page, 'Leave without saving').click();
    await heading(page, 'Today');
    assert.equal(new URL(page.url()).pathname, '/app/admin');
    await page.goBack();
    await heading(page, 'Elections');
    assert.equal(await asked(page).count(), 0);
    assert.deepEqual(faults, []);
  });

  test('goes back from step to step without asking, and asks at the first', async () => {
    const { page } = office;
    await typed(page);
    await page.getByRole('button', { name: 'Continue' }).click();
    await heading(page, 'Questions');
    await page.goBack();
    await heading(page, 'Basics');
    assert.equal(await asked(page).count(), 0);
    assert.equal(await page.getByLabel('Title').inputValue(), 'Unsaved');
    await page.goBack();
    await inDialog(page, 'Leave without saving').click();
    await heading(page, 'Today');
  });

  test('has the browser ask when the window closes, and nobody once all is saved', async () => {
    const { page } = office;
    const id = await draft('To be saved');
    const window = await office.context.newPage();
    await window.goto(`/app/admin/${id}/edit`);
    await window.getByLabel('Title').click();
    await window.keyboard.type(' again');
    const [dialog] = await Promise.all([window.waitForEvent('dialog'), window.close({ runBeforeUnload: true })]);
    assert.equal(dialog.type(), 'beforeunload');
    await dialog.dismiss();
    await window.getByRole('button', { name: 'Save and continue' }).click();
    await heading(window, 'Questions');
    await window.getByText('Draft saved').waitFor();
    await Promise.all([window.waitForEvent('close'), window.close({ runBeforeUnload: true })]);
    await page.goto('/app/admin');
  });
});

test.describe('a draft that another program has written', () => {
  test('keeps everything that nobody has touched when its title is corrected', async () => {
    const { page } = office;
    const contest = {
      title: 'Which of these?',
      method: 'approval',
      options: [{ name: 'Ada', description: 'One line\nand another' }, { name: 'Bob', description: '' }, { name: 'Eve', description: 'Here' }],
      ...{ min: 2, max: 3, allow_blank: false, majority: 'two-thirds', quorum_percent: 33, withdrawn: [0] },
    };
    const rules = { secrecy: 'open', timing: 'fixed', results: 'public', revote: 'last-counts' };
    // In Berlin, 02:30 occurs twice that night. Voting closes at the second one.
    const times = { start_date: '2030-10-01T06:00:59Z', end_date: '2030-10-27T01:30:00Z' };
    const { id } = await api('POST', '/elections', { title: 'Bord', description: 'One\n\ntwo', contests: [contest], ...rules, ...times });
    const stored = async () => {
      const { context, ballot_context, ...election } = await api('GET', `/elections/${id}`);
      return election;
    };
    const before = await stored();
    await page.goto(`/app/admin/${id}/edit`);
    await heading(page, 'Basics');
    await page.getByLabel('Title').fill('Board');
    await page.getByRole('button', { name: 'Save and continue' }).click();
    await heading(page, 'Questions');
    assert.equal(await page.getByLabel('Note on option 1').inputValue(), 'One line\nand another');
    await page.getByRole('button', { name: 'Save and continue' }).click();
    await heading(page, 'Dates');
    assert.equal(await page.getByLabel('Voting opens', { exact: true }).inputValue(), '2030-10-01T08:00:59');
    assert.equal(await page.getByLabel('Voting closes', { exact: true }).inputValue(), '2030-10-27T02:30');
    await audit(page, 'a time that comes twice');
    assert.deepEqual(await stored(), { ...before, title: 'Board' });

    await page.getByLabel('Voting closes: this hour occurs twice').selectOption({ label: 'The first time, 00:30 UTC' });
    await page.getByRole('button', { name: 'Save and continue' }).click();
    await heading(page, 'Voters');
    assert.deepEqual(await stored(), { ...before, title: 'Board', end_date: '2030-10-27T00:30:00Z', closes_at: '2030-10-27T00:30:00Z' });
  });
});

test.describe('two administrators on one draft', () => {
  const conflict = (page) => page.getByRole('dialog', { name: 'Somebody else has changed this draft' });
  const titleOf = async (id) => (await api('GET', `/elections/${id}`)).title;

  /** Opens a draft that someone else then changes, so that the local edit is not saved. */
  async function overtaken(title) {
    const { page } = office;
    const id = await draft(title);
    await page.goto(`/app/admin/${id}/edit`);
    await heading(page, 'Basics');
    await api('PUT', `/elections/${id}`, definition(`${title} of theirs`));
    await page.getByLabel('Title').fill(`${title} of mine`);
    await page.getByRole('button', { name: 'Save and continue' }).click();
    await conflict(page).waitFor();
    assert.equal(await titleOf(id), `${title} of theirs`);
    return { page, id };
  }

  test('neither is lost unseen: theirs is taken, and saving goes on from it', async () => {
    const { page, id } = await overtaken('Budget');
    await conflict(page).getByText('Yours: Budget of mine').waitFor();
    await conflict(page).getByText('Theirs: Budget of theirs').waitFor();
    await audit(page, 'somebody else has changed it');
    await page.keyboard.press('Escape');
    await conflict(page).waitFor({ state: 'hidden' });
    assert.equal(await page.getByLabel('Title').inputValue(), 'Budget of mine');
    await page.getByText('Changes not saved yet').waitFor();
    await page.getByRole('button', { name: 'Save and continue' }).click();
    await inDialog(page, 'Take theirs').click();
    await conflict(page).waitFor({ state: 'hidden' });
    await page.getByText('Draft saved').waitFor();
    assert.equal(await page.getByLabel('Title').inputValue(), 'Budget of theirs');
    await page.getByLabel('Title').fill('Budget of both');
    await page.getByRole('button', { name: 'Save and continue' }).click();
    await heading(page, 'Questions');
    assert.equal(await titleOf(id), 'Budget of both');
    assert.deepEqual(office.faults, []);
  });
});
