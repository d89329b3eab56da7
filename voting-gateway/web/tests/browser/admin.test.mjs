// The administration: creating and running an election, and access control.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { call, castVote, openDetails, openElection, openWindow, PEOPLE, runVoting, signIn, startApp, tabTo, tokenOf } from './harness.mjs';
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

const button = (page, name) => page.getByRole('button', { name, exact: true });
const inDialog = (page, name) => page.getByRole('dialog').getByRole('button', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const step = (page, name) => page.getByRole('navigation', { name: 'Setup steps' }).getByRole('button', { name }).click();
const csv = (text) => ({ name: 'voters.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });

async function api(method, path, body, type = 'application/json') {
  const headers = { 'content-type': type, authorization: `Bearer ${token}` };
  const answer = await fetch(app.url + path, { method, headers, body: typeof body === 'string' ? body : JSON.stringify(body) });
  const value = await answer.json();
  assert.ok(answer.ok, `${method} ${path}: ${JSON.stringify(value)}`);
  return value;
}

const DAY = 86_400_000;
const times = () => ({ start_date: new Date(Date.now() + DAY).toISOString(), end_date: new Date(Date.now() + 9 * DAY).toISOString() });
const draft = async (title, more = {}) => (await api('POST', '/elections', { title, secrecy: 'open', candidates: ['Ada', 'Bob'], ...times(), ...more })).id;

async function settled(page) {
  await page.locator('h1').waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  await page.waitForTimeout(250);
}

test.describe('setting up', () => {
  test('goes from nothing to an open election that alice can vote in', async ({ browser }) => {
    const { page, faults } = office;
    await page.goto('/app/admin');
    await page.getByRole('link', { name: 'New election' }).click();
    await heading(page, 'Basics');
    await page.getByLabel('Title').fill('Spring assembly');
    await button(page, 'Continue').click();
    await heading(page, 'Questions');
    await page.getByText('In this browser only').waitFor();
    await page.getByLabel('The question').fill('Who chairs?');
    await page.getByLabel('Option 1', { exact: true }).fill('Ada');
    await page.keyboard.press('Enter');
    await page.keyboard.type('Grace');
    await button(page, 'Move option 2 up').click();
    await button(page, 'Remove option 3').click();
    await button(page, 'Add a question').click();
    await page.getByLabel('The question').nth(1).fill('Which of these?');
    await page.getByLabel('Kind of vote').nth(1).selectOption('score');
    await page.getByText('gives each option points').waitFor();
    const second = page.getByRole('region', { name: 'Question 2' });
    for (const [number, name] of [[1, 'Tea'], [2, 'Coffee']]) await second.getByLabel(`Option ${number}`, { exact: true }).fill(name);
    await second.getByLabel('Highest score').fill('3');
    await second.getByText('Give points from 0 to 3').waitFor();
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
    await page.getByText('1 line has a problem').waitFor();
    await page.getByText('“alice@example.com” is already in line 2.').waitFor();
    assert.equal(await button(page, 'Add 1 voter').getAttribute('aria-disabled'), 'true');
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
    await button(page, 'Announce the election').click();
    await inDialog(page, 'Announce the election').click();
    await heading(page, 'Spring assembly');
    await page.locator('.chip', { hasText: 'Scheduled' }).waitFor();
    await button(page, 'Open voting').click();
    await inDialog(page, 'Open voting').click();
    await page.locator('.chip', { hasText: 'Open' }).waitFor();

    const election = await api('GET', `/elections/${id}`);
    assert.deepEqual([election.start_date, election.end_date], ['1970-01-01T00:00:00Z', '9999-12-31T23:59:59.999Z']);
    assert.equal(election.revote, 'last-counts');
    assert.deepEqual(election.contests.map(({ options }) => options.map(({ name }) => name)), [['Grace', 'Ada'], ['Tea', 'Coffee']]);
    assert.equal(election.contests[1].max_score, 3);

    const alice = await openWindow(browser, app.url);
    await signIn(alice.page, PEOPLE.alice);
    await alice.page.getByRole('link', { name: 'Vote in Spring assembly' }).click();
    await alice.page.getByLabel('Grace').check();
    await castVote(alice.page);
    await alice.page.waitForURL('**/receipt');
    await page.getByText('1 of 2 have voted').waitFor();
    await page.getByRole('cell', { name: 'Yes' }).waitFor();
    await alice.page.goto(`/app/admin/${id}`);
    await heading(alice.page, 'You cannot open this page');
    await alice.page.goto('/app/admin');
    await heading(alice.page, 'You cannot open this page');
    assert.equal(await alice.page.getByRole('link', { name: 'Administration' }).count(), 0);
    await alice.context.close();

    await button(page, 'Close voting').click();
    await page.getByLabel('Publish the result at once').uncheck();
    await inDialog(page, 'Close voting').click();
    await page.locator('.chip', { hasText: 'Counted' }).waitFor();
    await button(page, 'Publish the result').click();
    await inDialog(page, 'Publish the result').click();
    await page.locator('.chip', { hasText: 'Final result' }).waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the bundle').click()]);
    assert.match(download.suggestedFilename(), /^election-[0-9a-f]{32}\.bundle$/);
    assert.deepEqual(faults, []);
  });

  test('begins with what is voted on, which brings the rules that people expect', async () => {
    const { page } = office;
    const rulesOf = async (kind, title, names = []) => {
      await page.goto('/app/admin/new');
      await page.getByRole('radio', { name: kind }).check();
      await page.getByLabel('Title').fill(title);
      await button(page, 'Continue').click();
      await page.getByLabel('The question').fill(title);
      assert.equal(await page.locator('.field-error').count(), 0, 'nothing is wrong before anything is typed');
      for (const [place, name] of names.entries()) await page.getByLabel(`Option ${place + 1}`, { exact: true }).fill(name);
      await button(page, 'Save and continue').click();
      await heading(page, 'Dates');
      await page.waitForURL(/\/app\/admin\/[0-9a-f]+\/edit/);
      const { method, seats, max, thresholds, options } = (await api('GET', `/elections/${new URL(page.url()).pathname.split('/')[3]}`)).contests[0];
      return [method, seats, max, thresholds.majority, thresholds.ties, options.map(({ name }) => name).join()];
    };
    assert.deepEqual(await rulesOf('Yes or no', 'Dues'), ['plurality', 1, 1, 'simple', 'fail', 'Yes,No']);
    await step(page, 'Questions');
    assert.equal(await page.getByLabel('Kind of vote').inputValue(), 'motion', 'the saved draft is still one');
    assert.equal(await page.getByLabel('Seats').count(), 0);
    assert.deepEqual(await rulesOf('One post', 'Chair', ['Ada', 'Bob']), ['plurality', 1, 1, 'most-votes', 'lot', 'Ada,Bob']);
    assert.deepEqual(await rulesOf('Several seats', 'Board', ['Ada', 'Bob']), ['plurality', 2, 2, 'most-votes', 'lot', 'Ada,Bob']);
    await step(page, 'Questions');
    await page.getByLabel('What voters do').selectOption('Rank them');
    await page.getByText('Draft saved').waitFor({ state: 'detached' });
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
    assert.equal((await api('GET', `/elections/${new URL(page.url()).pathname.split('/')[3]}`)).contests[0].method, 'scottish-stv');
    assert.deepEqual(await rulesOf('A date', 'Outing', ['2 May', '9 May']), ['approval', 1, 2, 'most-votes', 'lot', '2 May,9 May']);
    assert.deepEqual(await rulesOf('Lists', 'Council', ['Red', 'Blue']), ['sainte-lague', 5, 1, 'most-votes', 'lot', 'Red,Blue']);
  });

  test('makes an option of each line that is pasted', async () => {
    const { page } = office;
    await page.goto('/app/admin/new?step=questions');
    const paste = (number, text) =>
      page.getByLabel(`Option ${number}`, { exact: true }).evaluate((field, pasted) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text', pasted);
        return field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      }, text);
    const names = () => page.getByLabel(/^Option \d+$/).evaluateAll((fields) => fields.map(({ value }) => value));
    assert.equal(await paste(1, 'Ada\n'), true, 'one line is pasted by the browser');
    await paste(1, '• Ada Lovelace\r\n\r\n• Grace Hopper\tCompilers\r\n• Mary\r\n');
    await page.getByLabel('Option 3', { exact: true }).waitFor();
    assert.deepEqual(await names(), ['Ada Lovelace', 'Grace Hopper', 'Mary']);
    assert.equal(await page.getByLabel('Note on option 2').inputValue(), 'Compilers');
    assert.equal(await page.evaluate(() => document.activeElement?.getAttribute('aria-label')), 'Option 3');
    await page.keyboard.type(' Somerville');
    assert.equal((await names())[2], 'Mary Somerville');
  });

  test('begins like an earlier election, without its voters and its past dates', async ({ browser }) => {
    const { context, page, faults } = await openWindow(browser, app.url, { storageState: await office.context.storageState() });
    const asked = { title: 'Who?', method: 'plurality', seats: 2, max: 2, options: [{ name: 'Ada', description: 'Since 2020' }, { name: 'Bob' }] };
    const old = await openElection(app.url, token, { title: 'Board of last year', description: 'For all members', contests: [asked], timing: 'fixed' });
    await api('POST', `/elections/${old}/cancel`, { reason: 'It is over.' });
    await page.goto('/app/admin');
    await page.getByRole('link', { name: 'Use as a template: Board of last year' }).click();
    await heading(page, 'Basics');
    assert.equal(await page.getByLabel('Description').inputValue(), 'For all members');
    await page.getByLabel('Title').fill('Board of this year');
    await step(page, 'Questions');
    await page.getByText('Draft saved').waitFor();
    const id = new URL(page.url()).pathname.split('/')[3];
    const [before, now] = await Promise.all([old, id].map((one) => api('GET', `/elections/${one}`)));
    assert.equal(now.title, 'Board of this year');
    assert.deepEqual(now.contests, before.contests);
    assert.ok(Date.parse(now.start_date) > Date.now(), 'it does not open in the past');
    assert.equal((await api('GET', `/elections/${id}/voters`)).total, 0);
    assert.deepEqual(faults, []);
    await context.close();
  });

  test('copies the link for voters once the election is published', async () => {
    const { page } = office;
    await page.goto(`/app/admin/${await draft('Not yet public')}`);
    await heading(page, 'Not yet public');
    assert.equal(await button(page, 'Copy the link for voters').count(), 0);
    const id = await openElection(app.url, token, { title: 'With a link', candidates: ['Ada', 'Bob'] });
    await office.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto(`/app/admin/${id}`);
    await button(page, 'Copy the link for voters').click();
    await page.getByRole('status').filter({ hasText: 'Copied' }).waitFor({ state: 'attached' });
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), `${new URL(page.url()).origin}/app/elections/${id}`);
  });

  test('shows how a membership list is understood, and lets that be changed', async () => {
    const id = await draft('Members');
    const { page } = office;
    await page.goto(`/app/admin/${id}/edit?step=voters`);
    const list = 'Members 2026\n\nNr.;Vorname;Nachname;E-Mail;Stimmen\n017;Ann;M\xfcller;ann@example.org;12,5\n018;Ben;=1+1;ben@example.org;1\n';
    await page.getByLabel('Or open a file').setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(list, 'latin1') });
    await page.getByText('2 voters will be added').waitFor();
    await page.getByText('One vote is shown as 10.').waitFor();
    await page.getByText('Check that “Müller” looks right.').waitFor();
    await page.getByText('Not read: Nr.').waitFor();
    await page.getByLabel('What “Nr.” means').selectOption('Member number');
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
    await api('POST', `/elections/${id}/voters`, 'Member no,Name,Votes\n1,Ann Lee,1\n2,Ben Lee,0.5\n3,Cyd,1\n', 'text/csv');
    const { page } = office;
    await page.goto(`/app/admin/${id}`);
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

  test('takes ten thousand voters', async () => {
    const id = await draft('Ten thousand');
    const { page } = office;
    await page.goto(`/app/admin/${id}/edit?step=voters`);
    const rows = Array.from({ length: 10_000 }, (_, place) => `voter${place}@example.com,Voter ${place}`);
    await page.getByLabel('Or open a file').setInputFiles(csv(`email,name\n${rows.join('\n')}\n`));
    await button(page, 'Add 10,000 voters').click();
    await page.getByText('Voters 1 to 200 of 10,000').waitFor({ timeout: 60_000 });
    await button(page, 'Next page').click();
    await page.getByText('Voters 201 to 400 of 10,000').waitFor();
    await button(page, 'Previous page').click();
    await page.getByText('Voters 1 to 200 of 10,000').waitFor();
  });

  test('says what is missing and leads there; warns before changes are lost', async () => {
    const { page } = office;
    const id = await draft('Half done');
    await page.goto(`/app/admin/${id}/edit?step=check`);
    await button(page, 'Fix it in Voters: Nobody is on the roll.').click();
    await heading(page, 'Voters');
    assert.equal(await page.evaluate(() => document.activeElement?.tagName), 'H1', 'the heading has the focus');
    await step(page, 'Basics');
    await page.getByLabel('Title').fill('');
    await page.getByText('The title is missing.').first().waitFor();
    await page.getByText('Changes not saved yet').waitFor();
    await page.getByRole('link', { name: 'Elections', exact: true }).click();
    await inDialog(page, 'Stay here').click();
    assert.equal(await page.getByLabel('Title').inputValue(), '');
    await step(page, 'Checklist');
    assert.equal(await button(page, 'Announce the election').getAttribute('aria-disabled'), 'true');
    await button(page, 'Fix it in Basics: The title is missing.').click();
    await page.getByLabel('Title').fill('Half done again');
    await button(page, 'Save and continue').click();
    await heading(page, 'Questions');
    await page.getByText('Draft saved').waitFor();
    assert.equal((await api('GET', `/elections/${id}`)).title, 'Half done again');
    await page.getByLabel('The question').fill('Changed');
    await page.getByRole('link', { name: 'Elections', exact: true }).click();
    await inDialog(page, 'Leave without saving').click();
    await heading(page, 'Elections');
    assert.equal((await api('GET', `/elections/${id}`)).contests[0].title, 'Half done');
  });

  test('shows what the gateway refuses', async () => {
    const { page } = office;
    const id = await draft('Refused');
    await page.goto(`/app/admin/${id}/edit?step=basics`);
    await page.getByLabel('Title').fill('Refused here');
    await page.route(`**/elections/${id}`, (route) =>
      route.request().method() === 'PUT'
        ? route.fulfill({ status: 422, contentType: 'application/problem+json', body: '{"code":"invalid_definition","status":422,"title":"","detail":"contests[0] is odd","type":""}' })
        : route.continue(),
    );
    await button(page, 'Save and continue').click();
    await page.getByRole('alert').getByText('contests[0] is odd').waitFor();
    await heading(page, 'Basics');
    await page.unroute(`**/elections/${id}`);
    await button(page, 'Save and continue').click();
    await heading(page, 'Questions');
  });

  test('leads from a refusal to the step where it is mended, and says it there', async () => {
    const { page } = office;
    const id = await draft('Too late');
    await api('POST', `/elections/${id}/voters`, { voters: [{ email: PEOPLE.alice.email }] });
    await page.goto(`/app/admin/${id}/edit?step=check`);
    await page.route(`**/elections/${id}/publish`, (route) =>
      route.fulfill({ status: 409, contentType: 'application/problem+json', body: '{"code":"too_late","status":409,"title":"","detail":"","type":""}' }),
    );
    await button(page, 'Announce the election').click();
    await inDialog(page, 'Announce the election').click();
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

  test('offers what becomes of ties by the kind of options, and refuses majorities out of reach', async () => {
    const { page } = office;
    const id = await draft('Who wins');
    await page.goto(`/app/admin/${id}/edit?step=questions`);
    await heading(page, 'Questions');
    const ties = page.getByLabel('If there is a tie');
    assert.equal(await ties.inputValue(), 'lot');
    for (const [number, name] of [[1, 'Yes'], [2, 'No']]) await page.getByLabel(`Option ${number}`, { exact: true }).fill(name);
    assert.equal(await ties.inputValue(), 'fail');
    await page.getByLabel('Kind of vote').selectOption('Most votes win');
    await page.getByLabel('Seats').fill('2');
    await page.getByLabel('What winners need').selectOption('simple');
    await page.locator('.field-error', { hasText: 'This many winners cannot all reach this majority' }).waitFor();
    await page.getByLabel('Seats').fill('1');
    await page.getByLabel('Quorum in percent').fill('40');
    await page.getByLabel('The quorum counts').selectOption('weight');
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
    const { thresholds } = (await api('GET', `/elections/${id}`)).contests[0];
    assert.deepEqual(thresholds, { majority: 'simple', quorum_percent: 40, quorum_of: 'weight', ties: 'fail' });
  });

  test('has ties go by the order of the list, and rankings by the settings of their method', async () => {
    const { page } = office;
    const id = await draft('Ties by the list');
    await page.goto(`/app/admin/${id}/edit?step=questions`);
    await page.getByLabel('Kind of vote').selectOption('Condorcet (ranked pairs)');
    await page.getByLabel('If there is a tie', { exact: true }).selectOption('Whoever is listed first wins');
    await page.getByLabel('Unranked candidates').selectOption('Are not compared with others');
    await audit(page, 'settings of a method');
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
    const [{ tie_order, unranked, options }] = (await api('GET', `/elections/${id}`)).contests;
    assert.deepEqual([tie_order, unranked], [options.map(({ name }) => name), 'no-opinion']);
    await step(page, 'Checklist');
    await page.getByText('A tie goes to whoever is listed first').waitFor();
    await step(page, 'Questions');
    await page.getByLabel('Kind of vote').selectOption('Instant runoff');
    await page.getByLabel('If there is a tie in a later stage').selectOption('Earlier stages are ignored');
    assert.equal(await page.getByLabel('Unranked candidates').count(), 0);
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
    const [contest] = (await api('GET', `/elections/${id}`)).contests;
    assert.deepEqual([contest.tie_order?.length, contest.unranked, contest.earlier_stages], [options.length, undefined, 'ignore']);
  });

  test('has names stand in an order drawn for each voter, if that is wanted, and never yes and no', async () => {
    const { page } = office;
    const id = await draft('Names drawn');
    await page.goto(`/app/admin/${id}/edit?step=questions`);
    await page.getByLabel('Names appear').selectOption('in random order for each voter');
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
    assert.equal((await api('GET', `/elections/${id}`)).contests[0].order, 'drawn');
    await step(page, 'Checklist');
    await page.getByText('Names appear: in random order for each voter').waitFor();
    await step(page, 'Questions');
    assert.equal(await page.getByLabel('Names appear').inputValue(), 'drawn');
    for (const [number, name] of [[1, 'Yes'], [2, 'No']]) await page.getByLabel(`Option ${number}`, { exact: true }).fill(name);
    await page.getByLabel('Names appear').waitFor({ state: 'detached' });
    await button(page, 'Save and continue').click();
    await heading(page, 'Dates');
    assert.equal((await api('GET', `/elections/${id}`)).contests[0].order, 'listed');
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
    await tabTo(page, 'Option 1');
    await page.keyboard.type('One');
    await page.keyboard.press('Enter');
    assert.equal(await focus(), 'Option 2');
    await page.keyboard.type('Two');
    await tabTo(page, 'Move option 2 up');
    await page.keyboard.press('Enter');
    assert.equal(await focus(), 'Move option 1 up', 'the focus moves with the option');
    assert.equal(await page.getByLabel('Option 1', { exact: true }).inputValue(), 'Two');
    await tabTo(page, 'Remove option 3');
    await page.keyboard.press('Enter');
    assert.equal(await focus(), 'Option 2', 'the focus goes to a neighbour');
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
  test('cancels with a reason that everyone reads', async () => {
    const { page } = office;
    const id = await openElection(app.url, token, { title: 'To be cancelled', candidates: ['Ada', 'Bob'] });
    await page.goto(`/app/admin/${id}`);
    await button(page, 'Cancel the election').click();
    await inDialog(page, 'Cancel the election').click();
    await page.getByText('Give a reason').waitFor();
    await page.getByLabel('Reason').fill('The list of candidates was wrong.');
    await inDialog(page, 'Cancel the election').click();
    await page.getByText('Reason: The list of candidates was wrong.').waitFor();
    assert.equal((await call(app.url, 'GET', `/elections/${id}`)).cancel_reason, 'The list of candidates was wrong.');
    await page.goto('/app/admin');
    await page.getByRole('region', { name: 'Finished' }).getByText('To be cancelled').waitFor();
  });

  test('freezes a roll, which everyone sees', async ({ browser }) => {
    const id = await draft('Frozen roll');
    const folder = temporaryFolder('credentials');
    await runVoting(app.url, ['voters', 'credentials', '--count', '2', '-o', join(folder, 'credentials')]);
    const made = JSON.parse(readFileSync(join(folder, 'credentials/public.json'), 'utf8'));
    rmSync(folder, { recursive: true });
    const voter = { email: 'alice@example.com', name: 'Alice' };
    await api('POST', `/elections/${id}/voters`, { voters: [voter] });
    const { page, faults } = office;
    await page.goto(`/app/admin/${id}`);
    await page.getByText('alice@example.com').waitFor();
    assert.equal(await button(page, 'Freeze the roll').count(), 0, 'nobody would be left on it');
    await api('POST', `/elections/${id}/credentials`, { credentials: made.credentials ?? made });
    await page.reload();
    await button(page, 'Freeze the roll').click();
    await page.getByRole('dialog').getByText('2 voters have a certified key').waitFor();
    await page.getByRole('dialog').getByText('1 voter has no key').waitFor();
    await audit(page, 'dialog to freeze a roll');
    await inDialog(page, 'Freeze the roll').click();
    await page.getByText('Nobody else can be added.').waitFor();
    assert.equal(await button(page, 'Freeze the roll').count(), 0);
    const late = await fetch(`${app.url}/elections/${id}/voters`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ voters: [{ ...voter, email: 'late@example.com' }] }),
    });
    assert.deepEqual([late.status, (await late.json()).code], [409, 'roll_frozen']);
    await api('POST', `/elections/${id}/publish`, {});
    const { roll_size: roll, frozen_roll: root } = await call(app.url, 'GET', `/elections/${id}`);
    assert.deepEqual([roll, /^[0-9a-f]{64}$/.test(root)], [2, true]);
    const reader = await openWindow(browser, app.url);
    await reader.page.goto(`/app/elections/${id}`);
    await openDetails(reader.page);
    await reader.page.getByText(root).waitFor();
    assert.deepEqual([...faults, ...reader.faults], []);
    await reader.context.close();
  });

  test('shows the audit log to officers alone, and notices what was changed in it', async ({ browser }) => {
    const id = await openElection(app.url, token, { title: 'Written down', candidates: ['Ada', 'Bob'] });
    const { page, faults } = office;
    await page.goto('/app/admin');
    await page.getByRole('link', { name: 'Audit log' }).click();
    await heading(page, 'Audit log');
    const opened = `POST /elections/${id}/open`;
    await page.getByRole('row').filter({ hasText: opened }).filter({ hasText: 'done' }).waitFor();
    await page.getByText('These lines form an unbroken chain').waitFor();
    await page.route('**/audit?*', async (route) => {
      const response = await route.fetch();
      const answer = await response.json();
      await route.fulfill({ response, json: { ...answer, lines: answer.lines.map((line) => line.replace(opened, 'POST /nothing')) } });
    });
    await page.reload();
    await page.getByRole('alert').getByText(/^Line \d+ has been altered/).waitFor();
    assert.match(await page.locator('tr.is-wrong').innerText(), /POST \/nothing/);
    await page.unroute('**/audit?*');
    assert.deepEqual(faults, []);
    const { context, page: voters } = await openWindow(browser, app.url);
    await signIn(voters, PEOPLE.alice);
    assert.equal(await voters.getByRole('link', { name: 'Audit log' }).count(), 0);
    await voters.goto('/app/log');
    await heading(voters, 'You cannot open this page');
    await context.close();
  });

  test('asks who comes without a session to sign in, and leads back', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url);
    await page.goto('/app/admin/new');
    await page.waitForURL('**/app/login?back=%2Fapp%2Fadmin%2Fnew');
    await page.getByLabel('Email address').fill(PEOPLE.admin.email);
    await page.getByLabel('Password').fill(PEOPLE.admin.password);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.waitForURL('**/app/admin/new');
    await heading(page, 'Basics');
    await context.close();
  });
});

test.describe('pages of the administration', () => {
  let paths;
  test.beforeAll(async () => {
    const id = await draft('Looked at');
    await api('POST', `/elections/${id}/voters`, 'email,name\nalice@example.com,Alice\n', 'text/csv');
    const open = await openElection(app.url, token, { title: 'Looked at while open', candidates: ['Ada', 'Bob'] });
    const steps = ['basics', 'questions', 'dates', 'voters', 'rules', 'check'].map((name) => `/app/admin/${id}/edit?step=${name}`);
    paths = ['/app/log', '/app/admin', '/app/admin/new', '/app/admin/new?step=check', ...steps, `/app/admin/${id}`, `/app/admin/${open}`];
  });

  test('are accessible', async () => {
    const { page, faults } = office;
    faults.length = 0;
    for (const path of paths) {
      await page.goto(path);
      await settled(page);
      await audit(page, path);
    }
    await button(page, 'Cancel the election').click();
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

  test('speak German', async () => {
    const { page } = office;
    await page.goto('/app/admin');
    await page.locator('.menu > summary').click();
    await page.getByText('Deutsch').click();
    await heading(page, 'Verwaltung');
    for (const path of paths) {
      await page.goto(path);
      await settled(page);
      assert.doesNotMatch(await page.locator('main').innerText(), /admin\.\w/, `${path} lacks words`);
    }
  });
});
