// The organisation's name, logo, colour and contact on the pages, and the voter's home page.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { openSetting } from './desk.mjs';
import { openPage, test } from './fixtures.mjs';
import { button, call, callWithToken, castVote, PEOPLE, startApp, startSession, sticksOut, tokenOf, voted } from './harness.mjs';
import { PHONE, shows } from './meeting.mjs';

const NAME = 'The <b>Thornbury</b> & "District" Amateur Rowing, Sculling and Canoeing Association of 1887';
const YELLOW = '#ffee00';
const WIDE_LOGO = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 600 100"><circle cx="50" cy="50" r="44" fill="#c00"/>
  <text x="110" y="72" font-family="sans-serif" font-size="64" fill="#036">THORNBURY</text></svg>`;

let app;
let ask;
let election;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  app = await startApp();
  const token = await tokenOf(app.url, PEOPLE.admin);
  ask = (path, body, method = body ? 'POST' : 'GET') => callWithToken(app.url, token, method, path, body);
  const dates = { start_date: new Date().toISOString(), end_date: new Date(Date.now() + 86_400_000).toISOString() };
  ({ id: election } = await ask('/elections', {
    title: 'Committee',
    candidates: ['Ada', 'Bob'],
    timing: 'officer',
    secrecy: 'open',
    ...dates,
  }));
  await hideAndInvite(election);
  for (const step of ['publish', 'open']) await ask(`/elections/${election}/${step}`, {});
});
test.afterAll(() => app?.stop());

/** Makes an election or a meeting one that visitors cannot list, gives it a voter, and returns its pass. */
async function hideAndInvite(id) {
  await ask(`/elections/${id}/voters`, { voters: [{ email: 'ann@example.org', name: 'Ann Lee' }] });
  return (await ask(`/elections/${id}/visibility`, { members_only: true }, 'PUT')).pass;
}

/** Checks a page, and keeps a picture of it if PICTURES names a folder. */
async function inspect(page, name) {
  await page.waitForFunction(
    () => !document.querySelector('[aria-busy=true]') && [...document.images].every((image) => image.naturalWidth),
  );
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`), fullPage: true });
  await audit(page, name);
  assert.deepEqual(await sticksOut(page), []);
}

async function enterCode(page, code) {
  await page.getByLabel('Access code').fill(code);
  await page.keyboard.press('Enter');
}

const codeIn = async (id) => (await ask(`/elections/${id}/links`)).links[0].code;

test('without a profile, the home page asks for a code and leaves the tools to organisers', async () => {
  const page = await openPage(app.url);
  await page.goto('/');
  await page.getByRole('heading', { name: 'Enter your access code' }).waitFor();
  await inspect(page, 'plain');
  assert.equal(await page.title(), 'Elections – Voting');
  assert.deepEqual(await page.locator('footer a').allTextContents(), ['How to vote']);
  await enterCode(page, 'not a code');
  await page.locator('[aria-invalid=true]').waitFor();
  assert.equal(await page.getByLabel('Access code').inputValue(), 'not a code');
  assert.ok(!JSON.stringify(await page.evaluate(() => [history.state, location.href])).includes('not a code'));
});

test('an administrator sets a long name, a wide logo and a glaring colour', async () => {
  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin, '/app/admin');
  await openSetting(page, 'Name and logo');
  await page.getByLabel('Name of your organisation').fill(NAME);
  const upload = (svg) =>
    page.locator('input[type=file]').setInputFiles({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(svg) });
  await upload('<svg');
  await shows(page, 'This file could not be read');
  await upload(WIDE_LOGO);
  await page.getByAltText('Your logo').waitFor();
  await page.getByLabel('Pick a colour').fill(YELLOW);
  await page.getByLabel('Contact person').fill('Jo <i>Baker</i>, Secretary');
  await page.getByLabel('Email address').fill('secretary');
  await page.getByLabel('Phone number').fill('+44 (0)1632 960123');
  await page.getByLabel('privacy notice').fill('example.org/privacy');
  await page.getByLabel('legal notice').fill('https://example.org/legal');
  await button(page, 'Save details').click();
  await page.getByLabel('Email address').and(page.locator('[aria-invalid=true]:focus')).fill('secretary@example.org');
  await button(page, 'Save details').click();
  await page.getByRole('banner').getByRole('link', { name: NAME }).waitFor();
  await page.getByRole('contentinfo').getByRole('link', { name: 'Keyboard' }).waitFor();
  await inspect(page, 'form');
  await page.setViewportSize(PHONE.viewport);
  await inspect(page, 'form-phone');
  const { logo } = await call(app.url, 'GET', '/organisation/appearance');
  assert.deepEqual([logo.width, logo.height], [960, 160]);
});

test('a member sees them at once, and votes with the code alone', async () => {
  const page = await openPage(app.url, PHONE);
  let sendLogo;
  const isWanted = new Promise((resolve) => {
    sendLogo = resolve;
  });
  const asked = [];
  await page.route(/\/organisation/, (route) => {
    asked.push(new URL(route.request().url()).pathname);
    return isWanted.then(() => route.continue());
  });
  await page.goto('/', { waitUntil: 'commit' });
  await page.getByLabel('Access code').waitFor();
  const place = await page.locator('.logo').boundingBox();
  sendLogo();
  await inspect(page, 'home-phone');
  assert.deepEqual(await page.locator('.logo').boundingBox(), place, 'the logo shifts nothing');
  assert.equal(await page.getByText('Committee').count(), 0);
  assert.deepEqual(asked, ['/organisation/logo']);
  assert.equal(await page.title(), `Elections – ${NAME}`);
  const colourOf = (selector, property) =>
    page
      .locator(selector)
      .first()
      .evaluate((node, name) => getComputedStyle(node)[name], property);
  assert.equal(await colourOf('.header', 'borderTopColor'), 'rgb(255, 238, 0)');
  assert.match(await colourOf('footer a', 'color'), /, 0\)$/, 'links are a shade of yellow');
  await shows(page, 'Contact: Jo <i>Baker</i>, Secretary');
  const links = await page
    .locator('footer a')
    .evaluateAll((all) => all.map(({ href }) => href).filter((href) => !href.includes('/manual/')));
  assert.deepEqual(links, [
    'mailto:secretary@example.org',
    'tel:+441632960123',
    'https://example.org/privacy',
    'https://example.org/legal',
  ]);

  await enterCode(page, (await codeIn(election)).toLowerCase());
  await page.getByLabel('Ada', { exact: true }).check();
  await inspect(page, 'ballot-phone');
  await castVote(page);
  await voted(page);
  await page.setViewportSize({ width: 720, height: 1000 });
  await page.emulateMedia({ media: 'print' });
  await inspect(page, 'receipt-print');
  for (const part of ['.logo', '.brand', 'footer p']) assert.ok(await page.locator(part).isVisible(), part);
  assert.equal(await page.locator('.menu').isVisible(), false);
});

test('the projector shows them, and a code leads from the home page into a meeting', async () => {
  const { id } = await ask('/meetings', { title: 'Annual General Meeting' });
  const pass = await hideAndInvite(id);
  await ask(`/meetings/${id}/announce`, {});
  const page = await openPage(app.url, { theme: 'dark' });
  await page.goto(`/app/meetings/${id}/screen#pass=${pass}`);
  await shows(page, NAME);
  await inspect(page, 'projector');
  await page.goto('/');
  await page.getByLabel('Access code').waitFor();
  await inspect(page, 'home-dark');
  await enterCode(page, await codeIn(id));
  await page.waitForURL(`**/app/meetings/${id}`);
});
