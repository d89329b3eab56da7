// Measures the effort of voting on a phone, from the election list and from a link: `npm run way-to-a-vote`. With `-- --waterfall`,
// it also lists the requests on Slow 4G.
//
// Every run starts with an empty cache. Browser and gateway share one machine, so unthrottled times are CPU time. The baselines are
// static pages with one script. They and the gateway are behind the same proxy, which speaks HTTP/1.1 as the gateway does.
import { randomBytes } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { button, linksOf, openElection, openWindow, PEOPLE, startApp, startBrowser, tokenOf } from './harness.mjs';
import { startProxy } from './proxy.mjs';
import { bytesOf, printWaterfall, waterfallOf } from './waterfall.mjs';

const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
/** Chromium's Slow 4G preset: latency in milliseconds, throughput in bytes a second. */
const SLOW_4G = { offline: false, latency: 562.5, downloadThroughput: 1_440_000 / 8, uploadThroughput: 675_000 / 8 };
/** The median of this many loads is reported. */
const TIMES = 3;
const [TITLE, CHOICE] = ['Who chairs?', 'Ada Lovelace'];

/** The baselines' files, by path. */
const statics = new Map();

const app = await startApp();
const front = await startProxy([{ target: app.url }], ({ url }, response) => {
  const { type, body } = statics.get(url) ?? {};
  if (body) response.writeHead(200, { 'content-type': type, 'content-encoding': 'gzip' }).end(body);
  return body !== undefined;
});
const browser = await startBrowser();
const admin = await tokenOf(app.url, PEOPLE.admin);
const id = await openElection(app.url, admin, { title: TITLE, candidates: [CHOICE, 'Grace Hopper', 'Emmy Noether'] }, [PEOPLE.alice, PEOPLE.bob]);
const { code } = (await linksOf(app.url, admin, id)).find(({ email }) => email === PEOPLE.bob.email);

/** Alice signs in and finds the election; Bob has a link. `usable`, which shows `text`, is there once the first page can be used. */
const WAYS = [
  {
    from: 'the list of elections',
    path: '/app/elections',
    text: TITLE,
    usable: (page) => page.getByRole('link', { name: TITLE }).first(),
    toBallot: async (page, { press, type }) => {
      await press(page.locator('main').getByRole('link', { name: 'Sign in' }));
      await type(page.getByLabel('Email address'), PEOPLE.alice.email);
      await type(page.getByLabel('Password'), PEOPLE.alice.password);
      await press(button(page, 'Sign in'));
      await press(page.getByRole('link', { name: `Vote in ${TITLE}` }));
    },
  },
  {
    from: 'a link by mail',
    path: `/vote/${id}#${code}`,
    text: CHOICE,
    usable: (page) => page.getByLabel(CHOICE, { exact: true }),
    toBallot: async () => undefined,
  },
];

/** Serves a page whose one script shows a choice, after a comment that compresses to about `padding` bytes. */
function staticPage(name, padding) {
  const html = `<!doctype html><title>${TITLE}</title><script type="module" src="/${name}.js"></script><body>`;
  const script = gzipSync(`//${randomBytes(padding).toString('base64')}\ndocument.body.innerHTML='<label><input type=radio>${CHOICE}</label>'`);
  statics.set(`/${name}`, { type: 'text/html', body: gzipSync(html) });
  statics.set(`/${name}.js`, { type: 'text/javascript', body: script });
  return { path: `/${name}`, text: CHOICE, usable: (page) => page.getByLabel(CHOICE, { exact: true }), scriptBytes: script.length };
}

/** Opens a phone with an empty cache. */
async function newPhone(network) {
  const { context, page } = await openWindow(browser, front.url, PHONE);
  return { context, page, requests: await waterfallOf(context, page, network) };
}

/** Loads a first page once. Returns the seconds until it can be used, and the bytes that this takes. Fonts hold nothing up. */
async function load({ path, text, usable }, network) {
  const { context, page, requests } = await newPhone(network);
  // The driver looks ever more rarely, so the page's own clock notes the first frame with the text.
  await page.addInitScript((wanted) => {
    const look = () => (document.body?.textContent.includes(wanted) ? setTimeout(() => (window.usableAt = performance.now())) : requestAnimationFrame(look));
    look();
  }, text);
  await page.goto(path, { waitUntil: 'commit' });
  await usable(page).waitFor();
  const seconds = (await (await page.waitForFunction(() => window.usableAt)).jsonValue()) / 1_000;
  const bytes = bytesOf(requests.filter(({ type }) => type !== 'Font'));
  await context.close();
  return { seconds, bytes };
}

/** Returns each page's median of seconds. The pages take turns, so that a busy moment of the machine hits them alike. */
async function medians(pages, network) {
  const seconds = pages.map(() => []);
  for (let time = 0; time < TIMES; time++) {
    for (const [at, page] of pages.entries()) seconds[at].push((await load(page, network)).seconds);
  }
  return seconds.map((all) => all.sort((a, b) => a - b)[TIMES >> 1]);
}

/** Tracks the user's actions, and the pages and words involved. */
function counting(page) {
  const done = { presses: 0, fields: 0, pages: 0, words: 0 };
  let heading;
  const read = async () => {
    const now = await page.evaluate(() => ({
      heading: document.querySelector('h1').innerText,
      words: document.querySelector('main').innerText.split(/\s+/).filter(Boolean).length,
    }));
    if (now.heading === heading) return;
    heading = now.heading;
    done.pages++;
    done.words += now.words;
  };
  const press = async (target) => {
    await target.waitFor();
    await read();
    await target.click();
    done.presses++;
  };
  const type = async (field, text) => {
    await field.fill(text);
    done.fields++;
  };
  return { done, read, press, type };
}

/** Follows a flow on Slow 4G, until the receipt is verified and nothing loads any more. */
async function vote({ path, usable, toBallot }) {
  const { context, page, requests } = await newPhone(SLOW_4G);
  const { done, read, ...how } = counting(page);
  await page.goto(path);
  await usable(page).waitFor();
  await toBallot(page, how);
  await how.press(page.getByLabel(CHOICE, { exact: true }));
  await how.press(button(page, 'Continue'));
  await how.press(button(page, 'Cast my vote'));
  await page.getByText('This browser has checked the proof').waitFor();
  await read();
  do await page.waitForTimeout(SLOW_4G.latency);
  while (requests.some(({ end }) => end === undefined));
  await context.close();
  return { ...done, requests };
}

const kB = (bytes) => (bytes / 1_000).toFixed(1);
const row = (...cells) => console.log(cells.map((cell, at) => (at === 0 ? String(cell).padEnd(22) : String(cell).padStart(10))).join(''));

// These first loads also have the gateway compress its files.
const [, link] = [await load(WAYS[0]), await load(WAYS[1])];
const baselines = [staticPage('small', 0), staticPage('large', link.bytes)];
const [slow, free] = [await medians([...WAYS, ...baselines], SLOW_4G), await medians(WAYS)];

row('from', 'presses', 'fields', 'pages', 'words', 'requests', 'kB', 'slow 4G', 'no limit');
for (const [at, way] of WAYS.entries()) {
  const { presses, fields, pages, words, requests } = await vote(way);
  row(way.from, presses, fields, pages, words, requests.length, kB(bytesOf(requests)), `${slow[at].toFixed(2)} s`, `${free[at].toFixed(2)} s`);
  if (process.argv.includes('--waterfall')) printWaterfall(requests);
}
const [, ofLink, ...ofBaselines] = slow;
console.log(`\nFrom a link to a usable page on Slow 4G: ${ofLink.toFixed(2)} s, ${kB(link.bytes)} kB`);
for (const [at, { scriptBytes }] of baselines.entries()) {
  console.log(`  ${(ofLink / ofBaselines[at]).toFixed(2)} times a static page with one script of ${kB(scriptBytes)} kB (${ofBaselines[at].toFixed(2)} s)`);
}
await browser.close();
front.stop();
app.stop();
process.exit(0);
