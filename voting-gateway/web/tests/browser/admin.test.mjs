// The administration: creating and running an election, and access control.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { chooseMore, openTab } from './desk.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { button, call, callWithToken, castVote, chooseMethod, inDialog, openDetails, openElection, openRule, openWindow, PEOPLE, pressAndConfirm, runVoting, signIn, startApp, tabTo, tokenOf } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

let app, token, office;
test.beforeAll(async ({ browser }) => {
  app = await startApp();
  token = await tokenOf(app.url, PEOPLE.admin);
  // All tests share one window.
  office = await openWindow(browser, app.url);
  office.page.setDefaultTimeout(15_000);
  await signIn(office.page, PEOPLE.admin, '/app/admin');
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const heading = (page, name) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const step = (page, name) => page.getByRole('navigation', { name: 'Setup steps' }).getByRole('button', { name }).click();
const csv = (text) => ({ name: 'voters.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });

const api = (...request) => callWithToken(app.url, token, ...request);

const DAY = 86_400_000;
const times = () => ({ start_date: new Date(Date.now() + DAY).toISOString(), end_date: new Date(Date.now() + 9 * DAY).toISOString() });
const draft = async (title, more = {}) => (await api('POST', '/elections', { title, secrecy: 'open', candidates: ['Ada', 'Bob'], ...times(), ...more })).id;

async function settled(page) {
  await page.locator('h1').waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  await page.waitForTimeout(250);
}

test.describe('setting up', () => {
  test('goes from nothing to an open election that alice can vote in', async () => {
    const { page, faults } = office;
    await page.goto('/app/admin');
    await page.getByRole('link', { name: 'New election' }).click();
    await heading(page, 'Basics');
    await page.getByLabel('Title').fill('Spring assembly');
    await button(page, 'Continue').click();
    await heading(page, 'Questions');
    await page.getByText('In this browser only').waitFor();
    await page.getByLabel('The question').fill('Who chairs?');
    await page.getByLabel('Candidate 1', { exact: true }).fill('Ada');
    await page.keyboard.press('Enter');
    await page.keyboard.type('Grace');
    await page.keyboard.press('Enter');
    await button(page, 'Move candidate 2 up').click();
    await button(page, 'Remove candidate 3').click();
    await button(page, 'Add a question').click();
    await page.getByLabel('The question').fill('Which of these?');
    await chooseMethod(page, 'score');
    await page.getByText('gives each option points').waitFor();
    const second = page.getByRole('region', { name: 'Question 2' });
    for (const [number, name] of [[1, 'Tea'], [2, 'Coffee']]) await second.getByLabel(`Option ${number}`, { exact: true }).fill(name);
    await second.getByLabel('Highest score').fill('3');
    await page.getByRole('region', { name: 'Preview' }).getByText('Give points from 0 to 3').waitFor();
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
    await page.waitForURL(/\/app\/admin\/[0-9a-f]+\/edit\?step=dates/);
    const id = new URL(page.url()).pathname.split('/')[3];
    await page.getByLabel('Time zone').selectOption('America/New_York');
    await page.getByLabel('Voting opens').fill('2030-01-02T08:00');
    await page.getByText('In UTC: Wed, 2 Jan 2030, 13:00').waitFor();
    await page.getByLabel('Voting closes').fill('2030-01-05T08:00');
    await page.getByText('Open for 3 days.').waitFor();
    await page.getByLabel(/^By hand/).check();
    await page.getByLabel('Voting opens').waitFor({ state: 'detached' });
    await page.getByLabel(/^Automatically/).check();
    await page.getByText('In UTC: Wed, 2 Jan 2030, 13:00').waitFor();
    await page.getByLabel(/^By hand/).check();
    await button(page, 'Save and continue').click();
    await heading(page, 'Voters');

    await page.getByLabel('Or open a file').setInputFiles(csv('\uFEFFemail,name\r\nalice@example.com,Alice\r\nALICE@example.com,Alice\r\n'));
    await page.getByText('Is anyone on the list twice?').waitFor();
    await button(page, 'Leave it as it is').click();
    await page.getByText('1 line has a problem').waitFor();
    await page.getByText('“alice@example.com” is already in line 2.').first().waitFor();
    assert.equal(await button(page, 'Add 1 voter').count(), 0);
    await button(page, 'Discard the list').click();
    assert.equal((await api('GET', `/elections/${id}/voters`)).total, 0, 'all or nothing');
    await page.getByLabel('A list of voters').fill('email,name\nalice@example.com,Alice\nbob@example.com,Bob');
    await button(page, 'Add 2 voters').click();
    await page.getByText('Voters 1 to 2 of 2').waitFor();
    await step(page, 'Rules');
    await page.getByText('under a pseudonym').waitFor();
    await page.getByLabel(/^Open/).check();
    await page.getByLabel(/^The last ballot counts/).check();
    await button(page, 'Save and continue').click();
    await page.getByText('Everything is ready').waitFor();
    await pressAndConfirm(page, 'Announce the election');
    await heading(page, 'Spring assembly');
    await page.locator('.chip', { hasText: 'Announced' }).waitFor();
    await pressAndConfirm(page, 'Open voting');
    await page.locator('.chip', { hasText: 'Open' }).waitFor();

    const election = await api('GET', `/elections/${id}`);
    assert.deepEqual([election.start_date, election.end_date], ['1970-01-01T00:00:00Z', '9999-12-31T23:59:59.999Z']);
    assert.equal(election.revote, 'last-counts');
    assert.deepEqual(election.contests.map(({ options }) => options.map(({ name }) => name)), [['Grace', 'Ada'], ['Tea', 'Coffee']]);
    assert.equal(election.contests[1].max_score, 3);

    const alice = await openPage(app.url);
    await signIn(alice, PEOPLE.alice);
    await alice.getByRole('link', { name: 'Vote in Spring assembly' }).click();
    await alice.getByLabel('Grace').check();
    await castVote(alice);
    await alice.waitForURL('**/receipt');
    await page.getByText('1 of 2 have voted').waitFor();
    await openTab(page, 'Voters');
    await page.getByRole('cell', { name: 'Yes' }).waitFor();
    await openTab(page, 'Overview');
    await alice.goto(`/app/admin/${id}`);
    await heading(alice, 'You cannot open this page');
    await alice.goto('/app/admin');
    await heading(alice, 'You cannot open this page');
    assert.equal(await alice.getByRole('link', { name: 'Today' }).count(), 0);

    await button(page, 'Close voting').click();
    await page.getByLabel('Publish the result at once').uncheck();
    await inDialog(page, 'Close voting').click();
    await page.locator('.chip', { hasText: 'Counted' }).waitFor();
    await pressAndConfirm(page, 'Publish the result');
    await page.locator('.chip', { hasText: 'Final result' }).waitFor();
    await openTab(page, 'Result');
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the bundle').click()]);
    assert.match(download.suggestedFilename(), /^election-[0-9a-f]{32}\.bundle$/);
    assert.deepEqual(faults, []);
  });

  test('makes a candidate of each line that is pasted', async () => {
    const { page } = office;
    await page.goto('/app/admin/new?step=questions');
    const paste = (number, text) =>
      page.getByLabel(`Candidate ${number}`, { exact: true }).evaluate((field, pasted) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text', pasted);
        return field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      }, text);
    const names = () => page.getByLabel(/^Candidate \d+$/).evaluateAll((fields) => fields.map(({ value }) => value));
    assert.equal(await paste(1, 'Ada\n'), true, 'one line is pasted by the browser');
    await paste(1, '• Ada Lovelace\r\n\r\n• Grace Hopper\tCompilers\r\n• Mary\r\n');
    await page.getByLabel('Candidate 3', { exact: true }).waitFor();
    assert.deepEqual(await names(), ['Ada Lovelace', 'Grace Hopper', 'Mary']);
    assert.equal(await page.getByLabel('Note on candidate 2').inputValue(), 'Compilers');
    assert.equal(await page.evaluate(() => document.activeElement?.getAttribute('aria-label')), 'Candidate 3');
    await page.keyboard.type(' Somerville');
    assert.equal((await names())[2], 'Mary Somerville');
  });

  test('shows how a membership list is understood, and lets that be changed', async () => {
    const id = await draft('Members');
    const { page } = office;
    await page.goto(`/app/admin/${id}/edit?step=voters`);
    const list = 'Members 2026\n\nKarte;Vorname;Nachname;E-Mail;Stimmen\n017;Ann;M\xfcller;ann@example.org;12,5\n018;Ben;=1+1;ben@example.org;1\n';
    await page.getByLabel('Or open a file').setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(list, 'latin1') });
    await page.getByText('2 voters will be added').waitFor();
    await page.getByText('They are counted exactly').waitFor();
    await page.getByText('Check that “Müller” looks right.').waitFor();
    await page.getByText('Not read: Karte').waitFor();
    await page.getByText('Change how the columns are read').click();
    await page.getByLabel('What “Karte” means').selectOption('Member number');
    await page.getByText('Not read:').waitFor({ state: 'detached' });
    await audit(page, 'columns of a list');
    await button(page, 'Add 2 voters').click();
    await page.getByText('Voters 1 to 2 of 2').waitFor();
    const { voters } = await api('GET', `/elections/${id}/voters`);
    assert.deepEqual(voters.map(({ label, name, weight }) => [label, name, weight]), [['017', 'Ann Müller', 125], ['018', 'Ben =1+1', 10]]);

    // The list again, with a correction.
    await page.getByLabel('A list of voters').fill('Member no\tE-mail\n017\tann@example.com\n018\t\n');
    await page.getByText('Email address ann@example.org → ann@example.com').waitFor();
    await button(page, 'Import the list').click();
    await page.getByRole('cell', { name: '017 · ann@example.com' }).waitFor();
  });

  test('searches the roll, corrects a voter and strikes one out, with the keyboard', async () => {
    const id = await draft('Corrected');
    await api('POST', `/elections/${id}/voters`, 'Member no,Name,Votes\n1,Ann Lee,1\n2,Ben Lee,0.5\n3,Cyd,1\n');
    const { page } = office;
    await page.goto(`/app/admin/${id}/voters`);
    await page.getByLabel('Search the roll').fill('lee');
    await page.getByText('Voters 1 to 2 of 2').waitFor();
    await button(page, 'Change Ben Lee').press('Enter');
    const dialog = page.getByRole('dialog');
    await audit(page, 'dialog of a voter');
    await dialog.getByLabel('Email address').fill('ben@example.org');
    await dialog.getByLabel('Weight of the vote').fill('2,5');
    await page.keyboard.press('Tab');
    await inDialog(page, 'Save').press('Enter');
    await page.getByRole('cell', { name: '2 · ben@example.org' }).waitFor();
    await page.getByRole('cell', { name: '2.5', exact: true }).waitFor();
    await button(page, 'Change Ann Lee').click();
    await inDialog(page, 'Remove from the roll').click();
    await page.getByText('Ann Lee will be removed from the roll').waitFor();
    await inDialog(page, 'Remove from the roll').click();
    await page.getByText('Voters 1 to 1 of 1').waitFor();
    await page.getByLabel('Search the roll').fill('nobody');
    await page.getByText('No voters match.').waitFor();
    const { voters } = await api('GET', `/elections/${id}/voters`);
    assert.deepEqual(voters.map(({ label, weight }) => [label, weight]), [['2', 25], ['3', 10]]);
  });

  test('leads from a refusal to the step where it is mended, and says it there', async () => {
    const { page } = office;
    const id = await draft('Too late');
    await api('POST', `/elections/${id}/voters`, { voters: [{ email: PEOPLE.alice.email }] });
    await page.goto(`/app/admin/${id}/edit?step=check`);
    await page.route(`**/elections/${id}/publish`, (route) =>
      route.fulfill({ status: 409, contentType: 'application/problem+json', body: '{"code":"too_late","status":409,"title":"","detail":"","type":""}' }),
    );
    await pressAndConfirm(page, 'Announce the election');
    await page.getByRole('alert').getByText('The closing time has passed').waitFor();
    await audit(page, 'a refusal');
    await button(page, 'Fix it in Dates').click();
    await heading(page, 'Dates');
    await page.getByText('The closing time has passed').waitFor();
    await page.unroute(`**/elections/${id}/publish`);
    await page.getByLabel('Voting closes', { exact: true }).fill('2020-01-01T08:00');
    await page.locator('.field-error', { hasText: 'It must close after it opens.' }).waitFor();
    await audit(page, 'a wrong time');
    await page.reload();
  });

  test('has accessible settings for a method', async () => {
    const { page } = office;
    const id = await draft('Ties by the list');
    await page.goto(`/app/admin/${id}/edit?step=questions`);
    await chooseMethod(page, 'Condorcet (ranked pairs)');
    await openRule(page, 'Ties');
    await page.getByLabel('If there is a tie', { exact: true }).selectOption('Whoever is listed first wins');
    await audit(page, 'the rule for ties');
    await openRule(page, 'Incomplete rankings');
    await page.getByLabel('Unranked candidates').selectOption('Are not compared with others');
    await audit(page, 'settings of a method');
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
  });

  test('works with the keyboard alone', async () => {
    const { page } = office;
    const focus = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label'));
    await page.goto('/app/admin/new');
    await heading(page, 'Basics');
    await tabTo(page, 'Title');
    await page.keyboard.type('By keyboard');
    await tabTo(page, 'Continue');
    await page.keyboard.press('Enter');
    await heading(page, 'Questions');
    await tabTo(page, 'The question');
    await page.keyboard.type('Which?');
    await tabTo(page, 'Candidate 1');
    await page.keyboard.type('One');
    await page.keyboard.press('Enter');
    assert.equal(await focus(), 'Candidate 2');
    await page.keyboard.type('Two');
    await page.keyboard.press('Enter');
    assert.equal(await focus(), 'Candidate 3');
    await page.getByLabel('Candidate 2', { exact: true }).focus();
    await tabTo(page, 'Move candidate 2 up');
    await page.keyboard.press('Enter');
    assert.equal(await focus(), 'Move candidate 1 up', 'the focus moves with the candidate');
    assert.equal(await page.getByLabel('Candidate 1', { exact: true }).inputValue(), 'Two');
    await tabTo(page, 'Remove candidate 3');
    await page.keyboard.press('Enter');
    assert.equal(await focus(), 'Candidate 2', 'the focus goes to a neighbour');
    await tabTo(page, 'Save and continue');
    await page.keyboard.press('Enter');
    await heading(page, 'Dates');
    await tabTo(page, 'Save and continue');
    await page.keyboard.press('Enter');
    await heading(page, 'Voters');
    await tabTo(page, 'A list of voters');
    await page.keyboard.type('email\nalice@example.com');
    await button(page, 'Add 1 voter').waitFor();
    await tabTo(page, 'Add 1 voter');
    await page.keyboard.press('Enter');
    await page.getByText('Voters 1 to 1 of 1').waitFor();
    await tabTo(page, 'Save and continue');
    await page.keyboard.press('Enter');
    await heading(page, 'Rules');
    await tabTo(page, 'Secret');
    await page.keyboard.press('ArrowDown');
    assert.equal(await page.getByLabel(/^Secret, guarded/).isChecked(), true);
    await page.keyboard.press('ArrowDown');
    assert.equal(await page.getByLabel(/^Open/).isChecked(), true);
    await tabTo(page, 'Save and continue');
    await page.keyboard.press('Enter');
    await tabTo(page, 'Announce the election');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    assert.equal(await page.evaluate(() => document.activeElement?.innerText), 'Announce the election', 'the focus returns');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').waitFor();
    await tabTo(page, 'Announce the election');
    await page.keyboard.press('Enter');
    await heading(page, 'By keyboard');
  });
});

test.describe('running', () => {
  test('freezes a roll, which everyone sees', async () => {
    const id = await draft('Frozen roll');
    const folder = temporaryFolder('credentials');
    await runVoting(app.url, ['voters', 'credentials', '--count', '2', '-o', join(folder, 'credentials')]);
    const made = JSON.parse(readFileSync(join(folder, 'credentials/public.json'), 'utf8'));
    rmSync(folder, { recursive: true });
    const voter = { email: 'alice@example.com', name: 'Alice' };
    await api('POST', `/elections/${id}/voters`, { voters: [voter] });
    const { page, faults } = office;
    await page.goto(`/app/admin/${id}/voters`);
    await page.getByText('alice@example.com').waitFor();
    assert.equal(await button(page, 'Freeze the roll').count(), 0, 'nobody would be left on it');
    await api('POST', `/elections/${id}/credentials`, { credentials: made.credentials ?? made });
    await page.reload();
    await button(page, 'Freeze the roll').click();
    await page.getByRole('dialog').getByText('2 voters have a certified key').waitFor();
    await page.getByRole('dialog').getByText('1 voter has no key').waitFor();
    await audit(page, 'dialog to freeze a roll');
    await inDialog(page, 'Freeze the roll').click();
    await button(page, 'Freeze the roll').first().waitFor({ state: 'detached' });
    await openTab(page, 'Overview');
    await page.getByText('Nobody else can be added.').waitFor();
    const late = await fetch(`${app.url}/elections/${id}/voters`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ voters: [{ ...voter, email: 'late@example.com' }] }),
    });
    assert.deepEqual([late.status, (await late.json()).code], [409, 'roll_frozen']);
    await api('POST', `/elections/${id}/publish`, {});
    const { roll_size: roll, frozen_roll: root } = await call(app.url, 'GET', `/elections/${id}`);
    assert.deepEqual([roll, /^[0-9a-f]{64}$/.test(root)], [2, true]);
    const reader = await openPage(app.url);
    await reader.goto(`/app/elections/${id}`);
    await openDetails(reader);
    await reader.getByText(root).waitFor();
    assert.deepEqual(faults, []);
  });
});

test.describe('pages of the administration', () => {
  let paths;
  test.beforeAll(async () => {
    const id = await draft('Looked at');
    await api('POST', `/elections/${id}/voters`, 'email,name\nalice@example.com,Alice\n');
    const open = await openElection(app.url, token, { title: 'Looked at while open', candidates: ['Ada', 'Bob'] });
    const cancelled = await openElection(app.url, token, { title: 'Looked at when cancelled', candidates: ['Ada', 'Bob'] });
    await api('POST', `/elections/${cancelled}/cancel`, { reason: 'The list of candidates was wrong.' });
    const steps = ['basics', 'questions', 'dates', 'voters', 'rules', 'check'].map((name) => `/app/admin/${id}/edit?step=${name}`);
    paths = ['/app/log', '/app/admin', '/app/admin/elections', '/app/settings', '/app/admin/new', '/app/admin/new?step=check', ...steps, `/app/admin/${id}`, `/app/admin/${open}`];
  });

  test('are accessible', async () => {
    const { page, faults } = office;
    faults.length = 0;
    for (const path of paths) {
      await page.goto(path);
      await settled(page);
      await audit(page, path);
    }
    await chooseMore(page, 'Cancel the election');
    await page.getByRole('dialog').waitFor();
    await audit(page, 'dialog');
    await page.goto(paths.find((path) => path.endsWith('voters')));
    await page.getByLabel('A list of voters').fill('email,name\nnobody,=1\nalice@example.com,Alice');
    await page.getByText('1 line has a problem').waitFor();
    await audit(page, 'bad list');
    await page.getByLabel('A list of voters').fill('email,name\n"open');
    await page.getByRole('alert').waitFor();
    await audit(page, 'unreadable list');
    await button(page, 'Discard the list').click();
    assert.deepEqual(faults, []);
  });

  test('fit 320 × 568 without scrolling sideways', async () => {
    const { page } = office;
    await page.setViewportSize({ width: 320, height: 568 });
    for (const path of paths) {
      await page.goto(path);
      await settled(page);
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
      assert.ok(wide <= 0, `${path} is ${wide} px too wide`);
    }
    await page.setViewportSize({ width: 1280, height: 720 });
  });
});
