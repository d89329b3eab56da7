// An organisation's own rules, from the saved ones to the result that explains itself.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openTab } from './desk.mjs';
import { closeWindows, JOURNEY, test } from './fixtures.mjs';
import { button, castVote, openRule, openWindow, PEOPLE, pressAndConfirm, startApp, startSession, voted } from './harness.mjs';
import { officeAt } from './office.mjs';

const BOARD = { method: 'approval', seats: 2, limits: [{ label: 'employer', at_most: 1 }] };
const EMPLOYERS = { Ada: 'Acme', Bob: 'Acme', Cyd: 'Bolt' };
/** Bob comes second, but works where Ada does. */
const BALLOTS = [['Ada', 'Bob'], ['Ada', 'Bob', 'Cyd'], ['Ada']];
const CAP = /No two .*employer/;

const step = (page, name) => page.getByRole('navigation', { name: 'Setup steps' }).getByRole('button', { name }).click();

test.afterAll(closeWindows);

test(
  'saved rules with a cap are read back, and the result says why somebody was passed over',
  JOURNEY,
  async ({ browser, defer }) => {
    // Saved rules belong to the whole organisation, so this test has its own.
    const app = await startApp();
    defer(() => app.stop());
    const office = await officeAt(app.url);
    await office.api('PUT', '/rules/Board', { document: BOARD });
    const voters = BALLOTS.map((_, number) => ({ email: `member${number}@example.com` }));
    const id = await office.draft('Board election', { secrecy: 'open', candidates: Object.keys(EMPLOYERS) }, voters);

    const { page, faults } = await openWindow(browser, app.url);
    await startSession(page, PEOPLE.admin, `/app/admin/${id}/edit?step=questions`);
    await page.getByText('Saved rules and rules files', { exact: true }).click();
    await page.getByLabel('Saved rules').selectOption('Board');
    await button(page, 'Use these rules').click();
    const inWords = page.getByRole('region', { name: 'What these rules say' });
    const flaw = page.getByText('no candidate has the label');
    await flaw.waitFor();
    for (const [name, employer] of Object.entries(EMPLOYERS)) await page.getByLabel(`employer of ${name}`).fill(employer);
    await flaw.waitFor({ state: 'detached' });
    await inWords.getByText(CAP).waitFor();
    await audit(page, 'the editor for rules');

    await step(page, 'Checklist');
    await page.getByText('Everything is ready').waitFor();
    await page.getByText(CAP).first().waitFor();
    await pressAndConfirm(page, 'Announce the election');
    await pressAndConfirm(page, 'Open voting');
    await office.until(id, ({ phase }) => phase === 'open');

    for (const [number, link] of Object.values(await office.links(id)).entries()) {
      const voter = await openWindow(browser, app.url);
      await voter.page.goto(link);
      for (const name of BALLOTS[number]) await voter.page.getByRole('checkbox', { name }).check();
      await castVote(voter.page);
      await voted(voter.page);
      await voter.context.close();
    }

    await office.api('POST', `/elections/${id}/close`, { publish: true });
    await page.locator('.chip', { hasText: 'Final result' }).waitFor();
    await openTab(page, 'Result');
    await page.getByText(/Bob was passed over, .*Acme/).waitFor();
    assert.deepEqual(faults, []);
  },
);

test('a ranking with a reserved seat and “Re-open nominations” fits in two screens', async ({ browser, defer }) => {
  const app = await startApp();
  defer(() => app.stop());
  const office = await officeAt(app.url);
  const id = await office.draft('Delegates', { secrecy: 'secret', candidates: ['Ada', 'Bob', 'Cyd', 'Dan'] }, []);
  const { page } = await openWindow(browser, app.url, { viewport: { width: 1280, height: 800 } });
  await startSession(page, PEOPLE.admin, `/app/admin/${id}/edit?step=questions`);
  await page.getByLabel('Kind of vote').selectOption('Several seats');
  await page.getByLabel('What voters do').selectOption('Rank them');
  await openRule(page, 'Reserved seat');
  await page.getByLabel('Label', { exact: true }).fill('gender');
  await page.getByLabel('Reserved for').fill('woman');
  await page.getByLabel('If a winner breaks a limit').selectOption('move-up');
  await page.getByLabel('Ada stands for the reserved seat').check();
  await audit(page, 'a reserved seat');
  await openRule(page, 'Re-open nominations');
  await page.locator('.question [aria-busy=false]').waitFor({ state: 'attached' });
  await page.evaluate(() => window.scrollTo(0, 0));
  const first = await page.getByLabel('Candidate 1', { exact: true }).boundingBox();
  const foot = await page.locator('.wizard-foot').boundingBox();
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  assert.ok(first.y + first.height <= foot.y, `the first candidate starts at ${first.y}, and the buttons at ${foot.y}`);
  assert.ok(height <= 1600, `the page is ${height} pixels high`);
});
