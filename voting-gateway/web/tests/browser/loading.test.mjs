// Lazy loading: a page loads only its own code and texts.
import assert from 'node:assert/strict';
import { openSection, openSetting } from './desk.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { castVote, demoElection, importElection, linksOf, openElection, openWindow, PEOPLE, signIn, startSession, startApp, tokenOf, toLastPage } from './harness.mjs';
import { inTurn } from './sweep.mjs';

/** The limit for a good cumulative layout shift (web.dev/cls). */
const CLS_MAX = 0.1;
/** Delays fonts long enough that the page first renders without them. */
const FONT_MS = 500;
const ANSWER_MS = 250;
/** Delays lazily loaded scripts until after the API responses. */
const SCRIPT_MS = 400;

let app, admin;
test.beforeAll(async () => {
  app = await startApp();
  admin = await tokenOf(app.url, PEOPLE.admin);
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

/** Records the names of the scripts that a page requests, without their content hashes. */
function scriptsOf(page) {
  const names = new Set();
  page.on('request', (request) => {
    const [, name] = /\/assets\/([\w.]+)-[\w-]{8}\.js$/.exec(request.url()) ?? [];
    if (name) names.add(name);
  });
  return names;
}

/** Matches lazily loaded components. `cameLate` collects those that were delayed. */
const PARTS = /\/assets\/(Part|VerifyEverything)-[\w-]{8}\.js$/;
const cameLate = new Set();

/** Returns the layout shifts that occur while a page loads, without user input. */
async function shiftsOf(page, path) {
  await page.addInitScript(() => {
    window.shifts = [];
    new PerformanceObserver((list) => {
      for (const { value, hadRecentInput, sources } of list.getEntries()) {
        if (!hadRecentInput) window.shifts.push({ value, what: sources.map(({ node }) => `${node?.nodeName}.${node?.className}`) });
      }
    }).observe({ type: 'layout-shift', buffered: true });
  });
  const late = (pattern, ms) => page.route(pattern, (route) => setTimeout(() => void route.continue().catch(() => undefined), ms));
  await late(/\.woff2$/, FONT_MS);
  await late(PARTS, SCRIPT_MS);
  page.on('requestfinished', (request) => {
    const [, part] = PARTS.exec(request.url()) ?? [];
    if (part) cameLate.add(part);
  });
  await late((url) => /^\/(elections|network|genesis)\b/.test(url.pathname), ANSWER_MS);
  await page.goto(path);
  await page.locator('h1').waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  await page.evaluate(() => document.fonts.ready);
  await page.waitForTimeout(300); // wait for pushed updates
  return page.evaluate(() => window.shifts);
}

test.describe('loading', () => {
  test('brings words of administration and network with their pages, and not before', async () => {
    const page = await openPage(app.url);
    const scripts = scriptsOf(page);
    await signIn(page, PEOPLE.admin, '/app/settings');
    await page.goto('/app/elections');
    await page.getByText('Board election').first().waitFor();
    assert.ok(scripts.has('en') && !scripts.has('de'), [...scripts].join());
    assert.deepEqual([...scripts].filter((name) => /^(admin|network)\./.test(name)), []);
    await openSetting(page, 'Network');
    await page.getByRole('heading', { level: 1, name: 'Network' }).waitFor();
    assert.deepEqual([...scripts].filter((name) => /^(admin|network)\./.test(name)), ['network.en']);
    await openSection(page, 'Today');
    await page.getByRole('link', { name: 'New election' }).click();
    await page.getByLabel('Title').fill('Kept');
    // Switching the language loads its texts and preserves the input.
    await page.locator('.menu > summary').click();
    await page.getByRole('radio', { name: 'Deutsch' }).check({ force: true });
    await page.getByRole('heading', { level: 1, name: 'Grundlagen' }).waitFor();
    assert.equal(await page.getByLabel('Titel').inputValue(), 'Kept');
    assert.deepEqual([...scripts].filter((name) => /^(admin|network)\./.test(name)), ['network.en', 'admin.en', 'admin.de']);
  });

  test('has asked for what the first page shows before the application is there', async ({ browser }) => {
    const title = 'Asked ahead';
    const id = await openElection(app.url, admin, { title, candidates: ['Ada', 'Bob'] });
    const [{ code }] = await linksOf(app.url, admin, id);
    const first = [
      { path: '/app/elections', answer: '/elections', most: 7, shown: (page) => page.getByRole('link', { name: title }).first() },
      { path: `/vote/${id}#${code}`, answer: `/elections/${id}`, most: 7, shown: (page) => page.getByLabel('Ada', { exact: true }) },
    ];
    for (const { path, answer, most, shown } of first) {
      const { context, page, faults } = await openWindow(browser, app.url);
      const asked = [];
      page.on('request', (request) => request.resourceType() !== 'font' && asked.push(new URL(request.url()).pathname));
      const answered = page.waitForResponse((response) => new URL(response.url()).pathname === answer);
      await page.route('**/assets/application-*.js', (route) => answered.then(() => route.continue()));
      await page.addInitScript(() => {
        const look = () => (window.hadStandIn ||= document.querySelector('.skeleton') !== null);
        new MutationObserver(look).observe(document, { childList: true, subtree: true });
      });
      await page.goto(path, { waitUntil: 'commit' });
      await shown(page).waitFor();
      if (answer === '/elections') assert.equal(await page.evaluate(() => window.hadStandIn), false, 'nothing stands in for what is there');
      assert.equal(new Set(asked).size, asked.length, `nothing is asked for twice: ${asked}`);
      assert.ok(asked.length <= most, `${path}: ${asked.length} requests: ${asked}`);
      assert.deepEqual(faults, []);
      await context.close();
    }
  });

  test('comes by itself when the network is back that kept the application away', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url);
    await page.addInitScript(() => {
      const listen = window.addEventListener;
      window.addEventListener = (kind, ...rest) => {
        window.isWaiting ||= kind === 'online';
        listen.call(window, kind, ...rest);
      };
    });
    const application = '**/assets/application-*.js';
    await page.route(application, (route) => route.abort());
    await page.goto('/app/elections');
    await page.waitForFunction(() => window.isWaiting);
    await page.unroute(application);
    await context.setOffline(true);
    await context.setOffline(false);
    await page.getByRole('heading', { level: 1, name: 'Elections' }).waitFor();
    await context.close();
  });

  test('brings the curve only when it is to verify what the authorities have certified, where the browser signs by itself', async () => {
    const id = await openElection(app.url, admin, { title: 'Curve', candidates: ['Ada', 'Bob'] });
    const page = await openPage(app.url);
    const scripts = scriptsOf(page);
    await signIn(page, PEOPLE.alice);
    await page.goto(`/app/elections/${id}/vote`);
    await page.getByLabel('Ada', { exact: true }).check();
    assert.equal(scripts.has('casting'), false, 'not with the ballot');
    await toLastPage(page);
    assert.equal(scripts.has('casting'), true, 'the election is verified before anything is signed');
    await castVote(page);
    await page.waitForURL('**/receipt');
  });

  test('brings the curve to sign with, where the browser cannot', async ({ browser }) => {
    const id = await openElection(app.url, admin, { title: 'Without', candidates: ['Ada', 'Bob'] });
    const { context, page } = await openWindow(browser, app.url);
    await page.addInitScript(() => {
      crypto.subtle.generateKey = () => Promise.reject(new DOMException('unknown', 'NotSupportedError'));
    });
    const scripts = scriptsOf(page);
    await signIn(page, PEOPLE.bob);
    await page.goto(`/app/elections/${id}/vote`);
    await page.getByLabel('Bob', { exact: true }).check();
    assert.equal(scripts.has('casting'), false, 'not with the ballot');
    await toLastPage(page);
    assert.equal(scripts.has('casting'), true);
    await castVote(page);
    await page.waitForURL('**/receipt');
    await page.getByText('This browser has checked the proof').waitFor();
    await context.close();
  });

  test('moves nothing that has been seen, also where fonts and answers come late', async ({ browser }) => {
    const [demo, open] = [await demoElection(app.url, 'Board election'), await demoElection(app.url, 'Evening for the weekly meeting')];
    const closed = await importElection(app.url, 'scottish-stv');
    const shed = await demoElection(app.url, 'Bicycle shed (sealed)');
    const elections = [demo, open, shed, closed].flatMap((id) => [`/app/elections/${id}`, `/app/elections/${id}/result`, `/app/elections/${id}/board`]);
    const paths = ['/app/elections', '/app/login', '/app/check', '/app/network', '/app/keyboard', '/app/nowhere', ...elections];
    let worst = 0;
    const check = async (page, path, who) => {
      const shifts = await shiftsOf(page, path);
      const sum = shifts.reduce((all, { value }) => all + value, 0);
      worst = Math.max(worst, sum);
      assert.ok(sum < CLS_MAX, `${path} (${who}) moves by ${sum.toFixed(3)}: ${JSON.stringify(shifts)}`);
    };
    const viewports = [{ width: 1280, height: 900 }, { width: 390, height: 844 }];
    const nextViewports = inTurn(viewports);
    for (const path of paths) {
      for (const viewport of nextViewports()) {
        // A first visit, with an empty cache.
        const { context, page } = await openWindow(browser, app.url, { viewport });
        await check(page, path, `${viewport.width} px`);
        await context.close();
      }
    }
    for (const viewport of viewports) {
      const { context, page } = await openWindow(browser, app.url, { viewport });
      await startSession(page, PEOPLE.alice);
      await check(await context.newPage(), '/app/elections', `alice, ${viewport.width} px`);
      await context.close();
    }
    assert.deepEqual([...cameLate].sort(), ['Part', 'VerifyEverything'], 'parts came late');
    console.log(`largest cumulative layout shift: ${worst.toFixed(4)}`);
  });
});
