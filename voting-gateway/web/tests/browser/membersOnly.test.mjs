// What is made in the browser is for members only: visitors are asked for a code, and members and the projector get in.
import assert from 'node:assert/strict';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { call, castVote, openDetails, openWindow, PEOPLE, startSession, voted } from './harness.mjs';
import { PHONE, press, shows } from './meeting.mjs';

const TITLE = 'Expel the treasurer';

let app, office;
test.beforeAll(async ({ browser, demo }) => {
  app = demo;
  office = await openWindow(browser, app.url);
  await startSession(office.page, PEOPLE.admin);
});
test.afterAll(closeWindows);

const asAdmin = (method, path, body) => call(app.url, method, path, body, PEOPLE.admin);
const enrol = (id) => asAdmin('POST', `/elections/${id}/voters`, { voters: [{ email: 'ann@example.org' }] });

test('hides an election from visitors, and lets a member vote and verify', async () => {
  const { id } = await asAdmin('POST', '/elections', {
    title: TITLE,
    candidates: ['Yes', 'No'],
    timing: 'officer',
    secrecy: 'open',
  });
  await office.page.goto(`/app/admin/${id}/edit?step=rules`);
  await Promise.all([
    office.page.waitForResponse((response) => response.request().method() === 'PUT'),
    office.page.getByLabel('Members only').check(),
  ]);
  await enrol(id);
  for (const step of ['publish', 'open']) await asAdmin('POST', `/elections/${id}/${step}`, {});
  const [{ code }] = (await asAdmin('GET', `/elections/${id}/links`)).links;

  const page = await openPage(app.url, PHONE);
  await page.goto(`/app/elections/${id}`);
  await page.getByLabel('Access code').fill(code);
  assert.ok(!(await page.content()).includes(TITLE));
  await press(page, 'Continue');
  await page.getByRole('heading', { level: 1, name: TITLE }).waitFor();
  await page.goto(`/app/elections/${id}/vote`);
  await page.getByLabel('Yes').check();
  await castVote(page);
  await voted(page);

  await asAdmin('POST', `/elections/${id}/close`, {});
  await page.goto(`/app/elections/${id}/board`);
  await openDetails(page);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download bundle')]);
  assert.equal(await download.failure(), null);
  assert.deepEqual(office.faults, []);
});

test('starts elections and meetings as members-only, and gives the projector a link', async () => {
  await office.page.goto('/app/admin/new?step=rules');
  assert.equal(await office.page.getByLabel('Members only').isChecked(), true);

  await office.page.goto('/app/admin/meetings/new');
  await office.page.getByLabel('Title', { exact: true }).fill(TITLE);
  await press(office.page, 'Create the meeting');
  await office.page.waitForURL(/meetings\/[0-9a-f]{32}$/);
  const id = office.page.url().slice(-32);
  await enrol(id);
  await asAdmin('POST', `/meetings/${id}/announce`, {});
  await office.page.reload();
  const link = await office.page.locator('a[href*="/screen#pass="]').getAttribute('href');

  const visitor = await openPage(app.url);
  await visitor.goto(`/app/meetings/${id}/screen`);
  await visitor.getByLabel('Access code').waitFor();
  const projector = await openPage(app.url);
  await projector.goto(link);
  await shows(projector, TITLE);
  await asAdmin('POST', `/meetings/${id}/open`, {});
  await projector.locator('.screen-foot').waitFor();
  assert.deepEqual(office.faults, []);
});
