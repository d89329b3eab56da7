// Browsers as people have them: translated, with forced colours, zoomed in, with names in other scripts, and with a wrong clock.
import assert from 'node:assert/strict';
import { expect } from '@playwright/test';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { openWindow, toLastPage } from './harness.mjs';
import { officeAt } from './office.mjs';

const DAY = 86_400_000;
const optionsOf = (...names) => names.map((name) => ({ name }));

test.afterAll(closeWindows);

/** Opens an election, and returns its id and its only voter's link. */
async function ballotWith(url, contests, rules = {}) {
  const office = await officeAt(url);
  const voters = [{ email: 'ann@example.org', name: 'Ann' }];
  const id = await office.draft(
    'Settings',
    { secrecy: 'open', candidates: undefined, contests, timing: 'fixed', ...rules },
    voters,
  );
  await office.api('POST', `/elections/${id}/publish`);
  await office.until(id, ({ phase }) => phase === 'open');
  const [link] = Object.values(await office.links(id));
  return { id, link };
}

/** Runs in the page. Replaces each text node as a translator would, but keeps the words. */
function translate(manner) {
  const main = document.querySelector('main');
  if (manner === 'merged') main.normalize();
  const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) texts.push(walker.currentNode);
  for (const text of texts.filter(({ parentElement }) => !parentElement.closest('font, select'))) {
    const font = document.createElement('font');
    font.append(text.data);
    if (manner === 'inserted') {
      text.parentNode.insertBefore(font, text);
      text.parentNode.removeChild(text);
    } else {
      text.replaceWith(manner === 'plain' ? text.data : font);
    }
  }
}

test('a translated page follows every change', async ({ browser, demo }) => {
  const contests = [{ title: 'Chair', method: 'schulze', max: 3, options: optionsOf('Ada', 'Bob', 'Cyd') }];
  const { link } = await ballotWith(demo.url, contests);
  for (const manner of ['replaced', 'inserted', 'merged', 'plain']) {
    const { context, page, faults } = await openWindow(browser, demo.url);
    const press = async (name) => {
      const button = page.getByRole('button', { name });
      await button.waitFor();
      await page.evaluate(translate, manner);
      await button.click();
    };
    const lines = page.locator('.ranked-line .option-words');
    await page.goto(link);
    for (const name of ['Ada', 'Bob', 'Cyd']) await press(new RegExp(`^Rank as .*${name}`));
    await press('Move Cyd up');
    await press('Move Cyd up');
    await expect(lines, manner).toHaveText(['1. Cyd', '2. Ada', '3. Bob']);
    await press(/take out: Ada/);
    await expect(lines, manner).toHaveText(['1. Cyd', '2. Bob']);
    await expect(page.locator('.rank-number'), manner).toHaveText(['', '2', '1']);
    await expect(page.locator('.option .visually-hidden').first(), manner).toHaveText('Rank as number 3:');
    assert.deepEqual(faults, []);
    await context.close();
  }
});

test('with forced colours, an answer shows the focus and the choice', async ({ demo }) => {
  const contests = [{ title: 'Board', method: 'approval', options: optionsOf('Ada', 'Bob'), rules: { ballot: 'yes-no' } }];
  const { link } = await ballotWith(demo.url, contests);
  const page = await openPage(demo.url, { forcedColors: 'active' });
  await page.goto(link);
  const ada = page.getByRole('group', { name: 'Ada' });
  await ada.getByLabel('Yes').check();
  await expect(ada.getByLabel('Yes')).toHaveCSS('opacity', '1');
  await page.keyboard.press('Tab');
  const withoutFocus = await ada.screenshot();
  await page.keyboard.press('Shift+Tab');
  assert.ok(!withoutFocus.equals(await ada.screenshot()), 'the focus is visible');
});

test('the points that are left cover no control, and names from right to left keep clear of their points', async ({ demo }) => {
  const options = optionsOf('ليلى حسن', ...'ABCDEFGHIJ');
  const { link } = await ballotWith(demo.url, [
    { title: 'Projects', method: 'score', max_score: 5, options, rules: { total_points: 9 } },
  ]);
  const page = await openPage(demo.url);
  await page.goto(link);
  const counter = page.locator('p', { hasText: /^Points left/ });
  // The first is a screen of 1280 × 1024 at 400 per cent.
  for (const height of [256, 640]) {
    await page.setViewportSize({ width: 320, height });
    await page.getByLabel('J', { exact: true }).focus();
    for (let step = 0; step < 20; step++) {
      await page.keyboard.press('Shift+Tab');
      const focused = await page.locator(':focus').boundingBox();
      const box = await counter.boundingBox();
      assert.ok(focused.y >= box.y + box.height, `at a height of ${height}, step ${step}`);
    }
  }

  await page.getByLabel('ليلى حسن', { exact: true }).fill('5');
  await toLastPage(page);
  const [name, points] = await page.locator('.review-line').evaluate(({ firstChild: text }) =>
    ['ح', '5'].map((sign) => {
      const range = new Range();
      range.setStart(text, text.data.indexOf(sign));
      range.setEnd(text, text.data.indexOf(sign) + 1);
      return range.getBoundingClientRect().x;
    }),
  );
  assert.ok(name < points, 'the points follow the name');
});

test('the closing time names its zone, and the time left goes by the server’s clock', async ({ browser, demo }) => {
  const end = new Date(Date.now() + 2.5 * 3_600_000).toISOString();
  const { id, link } = await ballotWith(demo.url, [{ title: 'Chair', method: 'plurality', options: optionsOf('Ada', 'Bob') }], {
    end_date: end,
  });
  const { page } = await openWindow(browser, demo.url);
  await page.clock.install({ time: Date.now() - 3 * DAY });
  await page.goto(link);
  await page.getByLabel('Ada', { exact: true }).waitFor();
  await page.goto(`/app/elections/${id}`);
  await expect(page.getByText('You can vote until')).toHaveText(/\d\d:\d\d CES?T \(in 2 hours\)$/);
});
