// Every page: accessibility, narrow screens, reduced motion and hostile text.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { callWithToken, castVote, demoElection, goOn, openDetails, openElection, openWindow, PEOPLE, startApp, startSession, tokenOf, toLastPage, toReview } from './harness.mjs';
import { HOSTILE, MIXED, RANKED, SHARED } from './samples.mjs';

let app, browser, admin, ids;
test.beforeAll(async ({ browser: chromium }) => {
  browser = chromium;
  app = await startApp();
  admin = await tokenOf(app.url, PEOPLE.admin);
  ids = {
    demo: await demoElection(app.url, 'Board election'),
    open: await demoElection(app.url, 'Evening for the weekly meeting'),
    mixed: await openElection(app.url, admin, MIXED),
    ranked: await openElection(app.url, admin, RANKED),
    closed: await openElection(app.url, admin, SHARED),
    hostile: await openElection(app.url, admin, HOSTILE),
  };
  await castOne(ids.closed, (page) => page.getByRole('button', { name: /Rank as number 1: Elijah/ }).click());
  await castOne(ids.demo, (page) => page.getByLabel(/^Grace Hopper/).check());
  await callWithToken(app.url, admin, 'POST', `/elections/${ids.closed}/close`, {});
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

let bob = null;

/** Opens a page in Bob's browser. The browser is reused, because it stores his keys. */
async function bobsPage() {
  if (!bob) {
    bob = await openWindow(browser, app.url);
    await startSession(bob.page, PEOPLE.bob);
  }
  const { page, faults } = bob;
  faults.length = 0;
  return { page, faults };
}

async function castOne(id, choose) {
  const { page } = await bobsPage();
  await page.goto(`/app/elections/${id}/vote`);
  await choose(page);
  await castVote(page);
  await page.waitForURL('**/receipt');
}

const PUBLIC = ['/app/login', '/app/check', '/count', '/app/keyboard', '/app/nowhere'];
const pagesOfBob = () => [
  '/app/elections',
  `/app/elections/${ids.demo}`,
  `/app/elections/${ids.mixed}`,
  `/app/elections/${ids.mixed}/vote`,
  `/app/elections/${ids.ranked}/vote`,
  `/app/elections/${ids.demo}/result`,
  `/app/elections/${ids.closed}/result`,
  `/app/elections/${ids.mixed}/result`,
  `/app/elections/${ids.demo}/board`,
  `/app/elections/${ids.demo}/receipt`,
  '/app/results',
];

async function settled(page) {
  await page.locator('h1').waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  await page.waitForTimeout(350);
}

test.describe('pages', () => {
  test('are accessible', async () => {
    const { page, faults } = await bobsPage();
    for (const path of pagesOfBob()) {
      await page.goto(path);
      await settled(page);
      await audit(page, path);
    }
    await page.locator('.menu > summary').click();
    await audit(page, 'menu');
    await page.goto(`/app/elections/${ids.ranked}/vote`);
    await page.getByRole('button', { name: /Rank as number 1: Ines/ }).click();
    await audit(page, 'ranking');
    await toLastPage(page);
    await audit(page, 'review');
    await page.goto(`/app/elections/${ids.demo}/receipt`);
    await openDetails(page);
    await audit(page, 'details of a receipt');
    await page.getByRole('link', { name: 'Check it on the public list' }).click();
    await page.getByRole('heading', { name: 'This ballot is recorded' }).waitFor();
    await audit(page, 'checked');
    assert.deepEqual(faults, []);
  });

  test('are accessible while a vote is under way', async () => {
    const id = await openElection(app.url, admin, { title: 'Under way', candidates: ['Ada', 'Bob'] });
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.carol);
    // Delay the first request. Automatic retries during the audit fail immediately.
    let sent = 0;
    let answer = () => undefined;
    await page.route('**/votes/*', async (route) => {
      sent += 1;
      if (sent === 1) await new Promise((resolve) => (answer = resolve));
      await route.abort();
    });
    await toReview(page, id, 'Ada');
    await castVote(page);
    await page.getByText('Taking longer than usual').waitFor();
    await audit(page, 'casting');
    answer();
    await page.getByText('We don’t know yet').waitFor();
    await audit(page, 'unknown');
    await page.unroute('**/votes/*');
    // An automatic retry may already have succeeded.
    await Promise.any([page.getByRole('button', { name: 'Check again' }).click(), page.waitForURL('**/receipt')]);
    await page.waitForURL('**/receipt');
  });

  test('are accessible to everyone', async () => {
    const page = await openPage(app.url);
    for (const path of PUBLIC) {
      await page.goto(path);
      await settled(page);
      await audit(page, path);
    }
  });

  test('fit 320 × 568 without scrolling sideways, and need no motion', async () => {
    const { page } = await bobsPage();
    await page.setViewportSize({ width: 320, height: 568 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    for (const path of [...pagesOfBob(), ...PUBLIC.slice(1), `/app/elections/${ids.hostile}`, `/app/elections/${ids.hostile}/vote`]) {
      await page.goto(path);
      await settled(page);
      const { wide, who } = await page.evaluate(() => ({
        wide: document.documentElement.scrollWidth - document.documentElement.clientWidth,
        who: [...document.querySelectorAll('.frame *')].filter((one) => one.getBoundingClientRect().right > innerWidth + 1).slice(0, 3).map((one) => one.outerHTML.slice(0, 120)),
      }));
      assert.ok(wide <= 0, `${path} is ${wide} px too wide: ${who.join('\n')}`);
      const moving = await page.evaluate(() => document.getAnimations().filter((animation) => Number(animation.effect?.getComputedTiming().activeDuration) > 50).length);
      assert.equal(moving, 0, `${path} moves`);
    }
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.emulateMedia({ reducedMotion: null });
  });

  test('show hostile words as words', async () => {
    const { page, faults } = await bobsPage();
    let alerts = 0;
    page.on('dialog', (dialog) => (alerts++, dialog.dismiss()));
    for (const path of ['/app/elections', `/app/elections/${ids.hostile}`, `/app/elections/${ids.hostile}/vote`]) {
      await page.goto(path);
      await settled(page);
      assert.ok((await page.locator('main').innerText()).includes('<img src=x onerror=alert(1)>'), path);
    }
    await page.goto('/app/login?back=https://example.com/');
    await page.waitForURL((url) => url.pathname === '/app/elections');
    await page.goto('/app/check?ballot=<script>alert(1)</script>');
    await settled(page);
    assert.equal(alerts, 0);
    assert.deepEqual(faults, []);
  });

  test('send whoever may not see a page to where they may', async () => {
    const page = await openPage(app.url);
    for (const path of [`/app/elections/${ids.mixed}/vote`, '/app/results']) {
      await page.goto(path);
      await page.waitForURL((url) => url.pathname === '/app/login' && url.searchParams.get('back') === path);
    }
    await page.goto(`/app/elections/${ids.demo}/result`);
    await page.getByText('You can see the result once you have voted').waitFor();
  });

  test('ask to sign in again over the page, which keeps its step', async () => {
    const { page } = await bobsPage();
    await page.goto(`/app/elections/${ids.mixed}/vote`);
    await page.getByLabel('Yes').check();
    await page.route('**/elections/*/proof*', (route) =>
      route.fulfill({ status: 401, contentType: 'application/problem+json', body: '{"code":"session_ended","status":401,"title":"","detail":"","type":""}' }),
    );
    await page.route('**/auth/refresh', (route) =>
      route.fulfill({ status: 401, contentType: 'application/problem+json', body: '{"code":"refresh_reused","status":401,"title":"","detail":"","type":""}' }),
    );
    await goOn(page);
    const dialog = page.getByRole('dialog', { name: 'Sign in again' });
    await dialog.waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await page.waitForTimeout(200);
    assert.equal(await dialog.isVisible(), true, 'there is no leaving without a decision');
    await page.unroute('**/elections/*/proof*');
    await dialog.getByLabel('Password').fill(PEOPLE.bob.password);
    await dialog.getByRole('button', { name: 'Sign in' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await page.locator('.review-line', { hasText: 'Yes' }).waitFor();
  });
});
