// Large text and long words: every main page at 200 per cent on a phone, whether the window is enlarged or only the text.
import assert from 'node:assert/strict';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { call, openElection, openWindow, PEOPLE, startSession, startApp, tokenOf } from './harness.mjs';

const WORD = 'Rindfleischetikettierungsüberwachungsaufgabe';
/** A title of maximum length with no line-break opportunity. */
const ENDLESS = 'Donaudampfschifffahrt'.repeat(15).slice(0, 300);
/** Enlargements of a 390 px phone whose default font size is 18 px. */
const ENLARGED = {
  window: { viewport: { width: 195, height: 422 } },
  text: { viewport: { width: 390, height: 844 }, root: '36px' },
};

const electionOf = (title) => ({
  title,
  description: `${title} ${title}`,
  results: 'public',
  contests: [
    { title, method: 'plurality', options: [{ name: title, description: title }, { name: 'Nein' }] },
    { title: `${title}?`.slice(-300), method: 'borda', options: [{ name: title }, { name: 'Ada' }, { name: 'Ben' }] },
    { title: 'Wie viele Punkte?', method: 'score', max_score: 5, options: [{ name: title }, { name: 'Ada' }] },
  ],
});

let app, admin, word, endless, over;
test.beforeAll(async () => {
  app = await startApp();
  admin = await tokenOf(app.url, PEOPLE.admin);
  const voters = [{ ...PEOPLE.alice, name: WORD }, { ...PEOPLE.bob, name: ENDLESS.slice(0, 100) }];
  const open = (title) => openElection(app.url, admin, electionOf(title), voters);
  [word, endless, over] = [await open(WORD), await open(ENDLESS), await open(`${WORD}!`)];
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

/** Runs in the page. Finds elements that overflow the window, are clipped, or overlap another control. */
function faultsOfLayout() {
  const isSeen = (one) => one.checkVisibility({ visibilityProperty: true, contentVisibilityAuto: true }) && !one.closest('.visually-hidden, .skip, .table-wrap');
  const name = (one) => `${one.tagName} ${one.className} “${one.textContent.trim().slice(0, 40)}”`;
  const all = [...document.querySelectorAll('.frame *')].filter(isSeen);
  const wide = document.documentElement.scrollWidth > document.documentElement.clientWidth ? [`the page is ${document.documentElement.scrollWidth} px wide`] : [];
  const out = all.filter((one) => one.getBoundingClientRect().right > document.documentElement.clientWidth + 1).map((one) => `sticks out: ${name(one)}`);
  const isClipped = (one) => one.scrollWidth > one.clientWidth + 1 && getComputedStyle(one).overflowX !== 'visible' && one.tagName !== 'INPUT' && one.tagName !== 'SELECT';
  const cut = all.filter(isClipped).map((one) => `is cut off: ${name(one)}`);
  const pressed = all.filter((one) => one.matches('a, button, summary, select, label.option'));
  const over = pressed.flatMap((one, at) => pressed.slice(at + 1).filter((other) => !one.contains(other) && overlap(one, other)).map((other) => `${name(one)} lies on ${name(other)}`));
  return [...wide, ...out.slice(0, 3), ...cut.slice(0, 3), ...over.slice(0, 3)];

  function overlap(one, other) {
    // The open menu is meant to cover the page, but not its own button.
    const isOnOneLayer = one.closest('.more-panel') === other.closest('.more-panel');
    if (!isOnOneLayer && one.closest('.menu') !== other.closest('.menu')) return false;
    const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
    return Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  }
}

/** Checks the current page in both enlargements, with all sections expanded. */
async function fits(page, what) {
  await page.locator('h1').first().waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  await page.evaluate(() => document.querySelectorAll('main details').forEach((one) => (one.open = true)));
  for (const [how, { viewport, root = '' }] of Object.entries(ENLARGED)) {
    await page.setViewportSize(viewport);
    await page.evaluate((size) => void (document.documentElement.style.fontSize = size), root);
    assert.deepEqual(await page.evaluate(faultsOfLayout), [], `${what}, ${how} enlarged`);
  }
  await page.evaluate(() => void (document.documentElement.style.fontSize = ''));
  await page.setViewportSize({ width: 390, height: 844 });
}

async function visit(page, paths) {
  for (const path of paths) {
    await page.goto(path);
    await fits(page, path);
  }
}

test.describe('text at 200 per cent, with words that are too long for a line', () => {
  test('fits on the way to a vote, and after it', async ({ browser }) => {
    for (const id of [word, endless]) {
      const { context, page } = await openWindow(browser, app.url, { locale: 'de-DE' });
      const { links } = await call(app.url, 'GET', `/elections/${id}/links`, undefined, PEOPLE.admin);
      await page.goto(`/vote/${id}#${links[0].code}`);
      await page.locator('.option').first().waitFor();
      await fits(page, 'the first question');
      await page.getByRole('radio').first().check();
      await page.getByRole('button', { name: 'Weiter' }).click();
      for (const place of [0, 1]) await page.locator('button.option').nth(place).click();
      await fits(page, 'a ranking');
      await page.getByRole('button', { name: 'Weiter' }).click();
      await page.getByRole('group').getByRole('radio', { name: '4', exact: true }).first().check({ force: true });
      await fits(page, 'points');
      await page.getByRole('button', { name: 'Weiter' }).click();
      await page.getByRole('button', { name: 'Meine Stimme abgeben', disabled: false }).waitFor();
      await fits(page, 'the last page');
      await page.getByRole('button', { name: 'Meine Stimme abgeben' }).click();
      await page.getByText('Dieser Browser hat den Nachweis geprüft.').waitFor();
      await fits(page, 'the receipt');
      const code = await page.locator('main [data-code]').getAttribute('data-code');
      await page.goto(`/app/check?ballot=${code}`);
      await page.getByRole('heading', { name: 'Dieser Stimmzettel ist erfasst' }).waitFor();
      await fits(page, 'a checked ballot');
      await visit(page, [`/app/elections/${id}`, `/app/elections/${id}/result`, `/app/elections/${id}/board`, '/app/results']);
      await context.close();
    }
  });

  test('fits for whoever is not signed in', async () => {
    const page = await openPage(app.url, { locale: 'de-DE' });
    await visit(page, ['/app/elections', '/app/login', '/vote', '/app/check', '/app/forgotten', '/app/nowhere', `/app/elections/${endless}`]);
  });

  test('fits in the result that is final, and its minutes', async ({ browser }) => {
    await call(app.url, 'POST', `/elections/${over}/close`, {}, PEOPLE.admin);
    const { context, page } = await openWindow(browser, app.url, { locale: 'de-DE' });
    await page.goto(`/app/elections/${over}/result`);
    await page.getByText('Endgültig und geprüft').waitFor();
    await visit(page, [`/app/elections/${over}/result`, `/app/elections/${over}/minutes`]);
    await context.close();
  });

  test('fits in the administration', async () => {
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.admin);
    await visit(page, ['/app/admin', '/app/admin/elections', '/app/settings', `/app/admin/${word}`, `/app/admin/${word}/ballot`, `/app/admin/${endless}`, `/app/admin/${word}/mail`, '/app/admin/new', '/app/people']);
  });
});
