// What only a real browser does: it keeps pages for the Back button, has tabs and a wheel, and stays open across an upgrade.
import assert from 'node:assert/strict';
import { chromium } from 'playwright-core';
import { closeWindows, test } from './fixtures.mjs';
import { castVote, LAUNCH_OPTIONS, openWindow, sticksOut, toLastPage, voted } from './harness.mjs';
import { PHONE, press, shows } from './meeting.mjs';
import { officeAt } from './office.mjs';

const ROLL = ['Ada Lark', 'Ben Lark', 'Cyd Moor'].map((name) => ({ name, email: `${name.slice(0, 3).toLowerCase()}@example.org` }));
const [ADA, BEN] = ROLL.map(({ email }) => email);

let url, office;
test.beforeAll(async ({ demo }) => {
  ({ url } = demo);
  office = await officeAt(url);
});
test.afterAll(closeWindows);

async function election(rules) {
  const id = await office.open(await office.draft('Board', { secrecy: 'open', ...rules }, ROLL));
  return { id, links: await office.links(id) };
}

/** Makes the scripts that match answer 404 until the page is loaded again, as after an upgrade. */
async function upgrade(page, scripts) {
  let isOld = true;
  page.on('request', (request) => {
    isOld &&= !request.isNavigationRequest();
  });
  await page.context().route(scripts, (route) => (isOld ? route.fulfill({ status: 404 }) : route.continue()));
}

test('Back never leads into the page of the member before, and the page names its member on a phone', async ({ defer }) => {
  // The headless shell has no back-forward cache, and Playwright turns that of the whole browser off.
  const executablePath = process.env.WHOLE_CHROMIUM ?? '/usr/bin/chromium';
  const browser = await chromium.launch({ ...LAUNCH_OPTIONS, executablePath, ignoreDefaultArgs: ['--disable-back-forward-cache'] });
  defer(() => browser.close());
  const { id, links } = await election();
  const { page } = await openWindow(browser, url, { viewport: { width: 320, height: 640 } });
  await page.addInitScript(() =>
    addEventListener(
      'pageshow',
      ({ persisted }) => persisted && localStorage.setItem('kept', document.getElementById('root').textContent),
    ),
  );
  await page.goto(links[ADA]);
  await page.getByLabel('Bob', { exact: true }).check();
  await toLastPage(page);
  await shows(page.locator('.header'), 'Ada Lark');
  assert.deepEqual(await sticksOut(page), []);

  await page.goto(links[BEN]);
  await shows(page, 'Hello Ben Lark');
  await Promise.all([page.waitForRequest((request) => request.isNavigationRequest()), page.evaluate(() => history.back())]);
  await page.waitForURL(/step=review/);
  await shows(page, 'Hello Ben Lark');
  assert.equal(await page.evaluate(() => localStorage.getItem('kept')), '', 'the browser has kept the page, and it was empty');
  assert.equal(await page.getByRole('radio', { checked: true }).count(), 0);
  assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage).filter((key) => key.includes('draft'))), []);
  assert.equal((await office.api('GET', `/elections/${id}`)).voted, 0);
});

test('the wheel leaves points alone, and a second tab’s later vote counts', async ({ browser }) => {
  const options = [{ name: 'Ash' }, { name: 'Elm' }];
  const contests = [{ title: 'Trees', method: 'score', max_score: 5, options, rules: { total_points: 5 } }];
  const { id, links } = await election({ candidates: undefined, contests, revote: 'last-counts', results: 'public' });
  const { context, page } = await openWindow(browser, url, { viewport: { width: 1280, height: 500 } });
  const second = await context.newPage();
  await second.goto(links[ADA]);
  await second.getByLabel('Elm', { exact: true }).fill('5');
  await toLastPage(second);

  await page.goto(links[ADA]);
  const ash = page.getByLabel('Ash', { exact: true });
  await ash.click();
  await page.keyboard.type('5');
  const before = await page.evaluate(() => scrollY);
  await page.mouse.wheel(0, 100);
  await page.waitForFunction((top) => scrollY > top, before);
  assert.equal(await ash.inputValue(), '5');
  await castVote(page);
  await voted(page);

  await shows(second, 'This replaces your earlier vote.');
  await castVote(second);
  await voted(second);
  const [counted] = (await office.api('GET', `/elections/${id}/results`)).contests;
  assert.deepEqual(Object.fromEntries(counted.options.map(({ name, votes }) => [name, votes])), { Ash: 0, Elm: 5 });
});

test('a page that was open across an upgrade reloads, and keeps the choice', async ({ browser }) => {
  const { links } = await election();
  const { page } = await openWindow(browser, url, PHONE);
  await page.goto(links[ADA]);
  await page.getByLabel('Bob', { exact: true }).check();
  await upgrade(page, '**/assets/*.js');
  await Promise.all([page.waitForEvent('load'), press(page, 'Continue')]);
  await castVote(page);
  await voted(page);

  // In a meeting, only the worker that encrypts is loaded late.
  const { id } = await office.api('POST', '/meetings', { title: 'Club night' });
  const post = (path, body = {}) => office.api('POST', `/meetings/${id}${path}`, body);
  await office.api('POST', `/elections/${id}/voters`, { voters: ROLL });
  await post('/open');
  for (const { email } of ROLL) await post('/check-in', { label: email });
  await post('/votes', { secret: true, contests: [{ title: 'Boat', motion: true }] });
  const { page: phone } = await openWindow(browser, url, PHONE);
  await phone.goto((await office.links(id))[ADA]);
  await shows(phone, 'Voting is open');
  await upgrade(phone, '**/assets/worker-*.js');
  await Promise.all([phone.waitForEvent('load'), phone.getByRole('radio', { name: 'For', exact: true }).click()]);
  await press(phone, 'Cast my vote');
  await shows(phone, 'You have voted');
});
