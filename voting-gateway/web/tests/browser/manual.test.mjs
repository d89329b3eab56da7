// The manual's tutorial works, and the application's pages lead to the guides that the gateway carries.
import assert from 'node:assert/strict';
import { closeWindows, JOURNEY, openPage, test } from './fixtures.mjs';
import { PEOPLE, startApp, startSession, sticksOut } from './harness.mjs';
import { followTutorial } from './tutorial.mjs';

const GUIDES = [
  ['/app/admin', 'Guide for organisers', 'Running an election'],
  ['/app/admin/new', 'Guide for organisers', 'Running an election'],
  ['/app/trustee', 'Guide for trustees', 'Being a trustee'],
  ['/app/log', 'Guide for auditors', 'Auditing an election'],
  ['/app/elections', 'How to vote', 'How to vote'],
];

let app;
test.beforeAll(async () => {
  app = await startApp();
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

test.describe('the manual', () => {
  test('leads through a first election', JOURNEY, ({ browser }) => followTutorial(browser, app.url));

  test('has a guide for each reader, one tap away and readable on a phone', async () => {
    const page = await openPage(app.url, { viewport: { width: 390, height: 844 } });
    await startSession(page, PEOPLE.admin);
    for (const [path, link, title] of GUIDES) {
      await page.goto(path);
      const [guide] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: link }).click()]);
      await guide.getByRole('heading', { level: 1, name: title }).waitFor();
      await guide.waitForLoadState();
      assert.deepEqual(await sticksOut(guide), [], title);
      await guide.close();
    }
  });
});
