// The page of a simulated run: one file, opened from the disk.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { runVoting, sticksOut } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

const folder = temporaryFolder('simulated');
const file = join(folder, 'run.html');
/** A placeholder address: the simulator contacts no gateway. */
const NOBODY = 'http://localhost:9';

test.beforeAll(async () => {
  await runVoting(NOBODY, ['simulate', '--seed', 49, '--page', file]);
});

async function openRun(options) {
  const page = await openPage(undefined, options);
  const asked = [];
  page.on('request', (request) => asked.push(request.url()));
  page.setDefaultTimeout(20_000);
  await page.goto(pathToFileURL(file).href);
  return { page, asked };
}

const said = (page) => page.locator('#words').textContent();
const lines = (page) => page.getByRole('listbox', { name: 'Story' }).getByRole('option');
const selected = (page) => page.locator('#lines [aria-selected=true]');
const finals = (page) => page.locator('#figures div', { hasText: 'final blocks' }).locator('dd');
/** Returns the number of non-transparent pixels in the lanes. */
const inked = (page) =>
  page.locator('#lanes').evaluate((canvas) => {
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    return data.filter((value, at) => at % 4 === 3 && value > 0).length;
  });

test.describe('a simulated run', () => {
  test('plays to a final block, with nothing from elsewhere', async () => {
    const { page, asked } = await openRun();
    assert.match(await finals(page).textContent(), /^0 of \d+$/);
    const before = await inked(page);
    await page.getByLabel('Speed').selectOption('8');
    await page.getByRole('button', { name: 'Play' }).click();
    await finals(page).filter({ hasText: /^[1-9]/ }).waitFor();
    await page.getByRole('button', { name: 'Pause' }).click();
    assert.ok((await inked(page)) > 2 * before, 'lanes, messages and marks are drawn');
    assert.equal(await selected(page).locator('span').textContent(), await said(page));
    assert.deepEqual(asked, [pathToFileURL(file).href]);
  });

  test('goes event by event, block by block and fault by fault, by keyboard too', async () => {
    const { page } = await openRun();
    const story = await lines(page).locator('span').allTextContents();
    assert.equal(await said(page), story[0]);
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    assert.equal(await said(page), story[1]);
    const block = story.find((line) => / makes block .* final: height 1,/.test(line));
    await page.keyboard.press('Shift+ArrowRight');
    assert.equal(await said(page), block);
    assert.match(await finals(page).textContent(), /^1 of/);
    await page.getByRole('button', { name: 'Next fault' }).press('Enter');
    assert.match(await selected(page).locator('svg').getAttribute('class'), /fault|crash/);
    await lines(page).nth(40).click();
    assert.equal(await said(page), story[40]);
    await page.keyboard.press('End');
    assert.equal(await said(page), story.at(-1));
  });

  test('goes from event to event for those who want less motion', async () => {
    const { page } = await openRun({ reducedMotion: 'reduce' });
    await page.getByLabel('Speed').selectOption('8');
    const moments = await page.evaluate(async () => {
      const seen = [];
      const clock = document.getElementById('clock');
      const watched = new Promise((resolve) => {
        new MutationObserver(() => seen.push(clock.textContent) === 20 && resolve([...seen])).observe(clock, { childList: true });
      });
      document.getElementById('play').click();
      return watched;
    });
    const times = await page.locator('#lines time').allTextContents();
    assert.deepEqual(moments, times.slice(1, 21));
  });

  test('passes the audit in both themes, and fits a phone', async () => {
    for (const colorScheme of ['light', 'dark']) {
      const { page } = await openRun({ colorScheme, viewport: { width: 390, height: 844 } });
      await page.keyboard.press('Shift+ArrowRight');
      // Remove most of the thousands of similar lines. Keep the selected one, which the list refers to.
      await page.evaluate(() => [...document.querySelectorAll('#lines > :not([aria-selected=true])')].slice(50).forEach((line) => line.remove()));
      await audit(page, colorScheme);
      assert.deepEqual(await sticksOut(page), []);
    }
  });
});
