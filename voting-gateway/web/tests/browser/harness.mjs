// A real gateway and a real browser for tests.
//
//   VOTING_BIN  the `voting` program (default: ../../target/debug/voting)
//   CHROMIUM    the browser (default: /usr/bin/chromium-headless-shell, which is lighter than /usr/bin/chromium)
//   WHOLE_CHROMIUM  the browser for the test of the back-forward cache (default: /usr/bin/chromium)
//   WEB_DIST    a built application to serve instead of the one in the program
import { appendFileSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import net from 'node:net';
import { dirname, extname, join, normalize } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { spawnChild, temporaryFolder } from './leftovers.mjs';
import { startProxy } from './proxy.mjs';

export const WEB = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const DIST = process.env.WEB_DIST ?? '';
export const VOTING = process.env.VOTING_BIN ?? join(WEB, '../../target/debug/voting');

export const PEOPLE = {
  alice: { email: 'alice@example.com', password: 'alicepass' },
  bob: { email: 'bob@example.com', password: 'bobpass' },
  carol: { email: 'carol@example.com', password: 'carolpass' },
  admin: { email: 'admin@example.com', password: 'adminpass' },
};

export const freePort = () =>
  new Promise((resolve) => {
    const server = net.createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });

/** Starts an ephemeral network, with further options of `voting dev`. */
export const startGateway = (...options) => start(['dev', '--ephemeral', '--port', '0', ...options]);

/** Starts a network on existing data. */
export const startOn = (data, port = 0) => start(['dev', '--data', data, '--port', String(port)]);

/** Starts the server of an organisation. */
export const startServing = (config, ...options) => start(['serve', '--config', config, ...options]);

/** Starts a server, and reads its address from its first output. */
async function start(args) {
  const child = spawnChild(VOTING, [...args, '--quiet', '--output', 'json'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const url = await new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code) => reject(new Error(`the gateway ended with ${code}`)));
    let text = '';
    createInterface({ input: child.stdout }).on('line', (line) => {
      text += line;
      try {
        const { url: address, address: other } = JSON.parse(text);
        resolve(address ?? other);
      } catch {
        // The output is still incomplete.
      }
    });
  });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  return { url, stop: () => (child.kill('SIGTERM'), ended), kill: () => (child.kill('SIGKILL'), ended) };
}

const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
};
/** Exact copies of the gateway's content security policies. */
const WASM_POLICY = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'";
const POLICY = "default-src 'self'; img-src 'self' blob:; object-src 'none'; base-uri 'none'; frame-ancestors 'none'; form-action 'self'";

const isApp = (path) => path === '/' || /^\/((app|vote)(\/|$)|count$)/.test(path);

/** Returns the gateway's own index page. A test may have stopped the gateway. */
const indexAt = (url) =>
  fetch(url, { signal: AbortSignal.timeout(2_000), redirect: 'manual' }).then(
    (response) => response.text(),
    () => '',
  );

/** Gives a built index page what the gateway has put into its `own`: the organisation, and the banner of a practice at `base`. */
function adapted(built, own, base) {
  const found = (pattern) => own.match(pattern)?.[0] ?? '';
  return built
    .replaceAll('"./assets/', `"${base}/assets/`)
    .replace('</title>', (end) => end + found(/<meta name="organisation"[^>]*>/))
    .replace('</head>', (end) => found(/<link[^>]*practice\.v1.*<\/script>/) + end)
    .replace('<div id="root">', (root) => found(/<aside id="practice">.*<\/aside>/) + root);
}

async function sendFile(response, path, adapt = (content) => content) {
  const content = await readFile(path).catch(() => null);
  response.writeHead(content ? 200 : 404, { 'content-type': TYPES[extname(path)] ?? 'text/plain', 'content-security-policy': /\/(counter|mixer|verifier)-[^/]*\.js$/.test(path) ? WASM_POLICY : POLICY });
  response.end(content ? adapt(content) : 'not found');
}

/** Returns the name of the built index page that the gateway would serve. */
function indexFor(path, { headers }) {
  const languages = /^\/vote\/[^/]*$/.test(path) ? [...(headers['accept-language']?.match(/(?<=^|,)[a-z]+/g) ?? []), 'en'] : [];
  return languages.map((language) => `vote.${language}.html`).find((name) => existsSync(join(DIST, name))) ?? 'index.html';
}

async function sendIndex(response, name, target, base) {
  const own = await indexAt(target + base);
  if (base && !own) return void response.writeHead(303, { location: '/app/practice#ended' }).end();
  await sendFile(response, join(DIST, name), (built) => adapted(String(built), own, base));
}

/** Serves a fresh build, and proxies all other requests to a gateway. */
const startFront = (target) =>
  startProxy([{ target }], (request, response) => {
    const [, base = '', path] = /^(\/practice\/\w{32})?(.*)$/.exec(new URL(request.url, 'http://x').pathname);
    if (request.method === 'GET' && isApp(path)) void sendIndex(response, indexFor(path, request), target, base);
    else if (path.startsWith('/assets/')) void sendFile(response, join(DIST, normalize(path)));
    else return false;
    return true;
  });

/** Starts a gateway with the application. */
export async function startApp(...options) {
  const gateway = await startGateway(...options);
  const { url, stop } = await applicationAt(gateway.url);
  return { url, gatewayUrl: gateway.url, stop: () => (stop(), gateway.stop()) };
}

/** The first administrator of an organisation's own server. */
export const SECRETARY = { email: 'secretary@example.org', password: 'correct horse battery staple' };

/**
 * Sets up an organisation's own server in a folder, and starts it with the application. `settings` are added to its configuration.
 * `invitation` is the link with which the secretary sets a password.
 */
export async function startOwnServer(folder, organisation, settings = '') {
  const config = join(folder, 'voting.toml');
  await runAs(folder, '', ['serve', '--init', folder, '--organisation', organisation, '--listen', `127.0.0.1:${await freePort()}`]);
  appendFileSync(config, `\n${settings}`);
  const server = await startServing(config);
  const added = await runAs(folder, '', ['people', 'add', SECRETARY.email, '--role', 'admin', '--config', config, '--output', 'json']);
  const { url, stop } = await applicationAt(server.url);
  return { url, gatewayUrl: server.url, invitation: JSON.parse(added).link, stop: () => (stop(), server.stop()) };
}

/** Removes the origin from a link, because the application may be served from another one. */
export const pathOf = (link) => link.replace(/^https?:\/\/[^/]+/, '');

/** Follows the secretary's invitation, and signs in by setting the password. */
export async function acceptInvitation(page, link) {
  await page.goto(link);
  await page.getByLabel('New password', { exact: true }).fill(SECRETARY.password);
  await button(page, 'Set password and sign in').click();
}

/** Serves the application for a gateway: the embedded build, or the one in WEB_DIST. */
export const applicationAt = (url) => (process.env.WEB_DIST ? startFront(url) : { url, stop: () => undefined });

export const LAUNCH_OPTIONS = { executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell', args: ['--no-sandbox'] };

/** Starts a browser for a script. Tests get theirs from the runner. */
export const startBrowser = () => chromium.launch(LAUNCH_OPTIONS);

/** Opens a window with a fresh profile. `faults` collects its errors. */
export async function openWindow(browser, url, options = {}) {
  const { theme, ...rest } = options;
  const context = await browser.newContext({ baseURL: url, locale: 'en-GB', timezoneId: 'Europe/Berlin', ...rest });
  if (theme) await context.addInitScript((value) => localStorage.setItem('voting.theme', value), theme);
  const page = await context.newPage();
  const faults = [];
  page.on('pageerror', (error) => faults.push(String(error)));
  page.on('console', (message) => {
    if (/Content Security Policy|Minified React error/i.test(message.text())) faults.push(message.text());
  });
  return { context, page, faults };
}

export const button = (within, name) => within.getByRole('button', { name, exact: true });
export const inDialog = (page, name) => button(page.getByRole('dialog'), name);
export const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();

/** Presses a button, and then the one in the dialog that asks whether to go ahead. */
export async function pressAndConfirm(page, name, action = name) {
  await button(page, name).click();
  await inDialog(page, action).click();
}

/** Signs in through the API, which saves loading two pages, and opens `path` if given. */
export async function startSession(page, { email, password }, path) {
  const context = page.context();
  const answer = await context.request.post('/auth/login', { data: { email, password }, failOnStatusCode: true });
  // The application uses the session's cookie only if its storage says so. Only the first page writes that, so signing out lasts.
  await context.addCookies([{ name: 'just-signed-in', value: '1', url: new URL(answer.url()).origin }]);
  await context.addInitScript(() => {
    if (location.protocol !== 'http:' || !document.cookie.includes('just-signed-in=')) return;
    document.cookie = 'just-signed-in=; path=/; max-age=0';
    localStorage.setItem('voting.signed-in', '1');
  });
  if (path) await page.goto(path);
}

/** Signs in through the form. Organisers must say where they are going, because they do not land on the voters' list. */
export async function signIn(page, person, back = '/app/elections') {
  await page.goto(`/app/login?back=${encodeURIComponent(back)}`);
  await page.getByLabel('Email address').fill(person.email);
  await page.getByLabel('Password').fill(person.password);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.waitForURL((url) => url.pathname === back);
}

/** Continues through the questions to the review page. */
export async function goOn(page) {
  const next = page.getByRole('button', { name: 'Continue' });
  const last = page.getByRole('heading', { level: 1, name: 'Check your vote' });
  // A question that was just left ignores presses for a moment.
  for (await next.or(last).waitFor(); await next.isVisible(); ) await next.click();
}

/** Continues to the review page, and waits until the ballot can be cast. */
export async function toLastPage(page) {
  await goOn(page);
  await page.getByRole('button', { name: 'Cast my vote', disabled: false }).waitFor();
}

/** Opens a ballot, makes a choice, and continues until it can be cast. */
export async function toReview(page, id, choice) {
  await page.goto(`/app/elections/${id}/vote`);
  await page.getByLabel(choice, { exact: true }).check();
  await toLastPage(page);
}

/** Casts the current choices. */
export async function castVote(page) {
  await toLastPage(page);
  await page.getByRole('button', { name: 'Cast my vote' }).click();
}

export const voted = (page) => heading(page, 'You have voted');

/** Makes a choice on the open ballot, casts it, and waits for the receipt. */
export async function voteFor(page, choice) {
  await page.getByLabel(choice, { exact: true }).check();
  await castVote(page);
  await voted(page);
}

/** Opens a rule of the unfolded question, and adds it if the question does not have it. */
export async function openRule(within, name) {
  const named = (text) => within.getByRole('button', { name: text, exact: true });
  await named('Add a rule').waitFor();
  if ((await named(`Change ${name}`).count()) > 0) return named(`Change ${name}`).click();
  await named('Add a rule').click();
  await named(name).click();
}

/** Chooses a kind of vote that is not among the common ones. */
export async function chooseMethod(within, method) {
  const more = within.getByRole('button', { name: 'More kinds of vote' });
  await within.getByLabel('Kind of vote').waitFor();
  if ((await more.count()) > 0) await more.click();
  await within.getByLabel('Kind of vote').selectOption(method);
}

/** The item of a result's summary that has a question's title and its verdict. */
export const verdictOf = (page, title) => page.getByRole('listitem').filter({ has: page.getByText(title, { exact: true }) });

/** Expands "Technical details". */
export const openDetails = (page) => page.locator('main').getByText('Technical details').click();

/** Opens the reviewed secret ballot instead of casting it. */
export async function testSeal(page) {
  await openDetails(page);
  await pressAndConfirm(page, 'Check that this device is honest', 'Open this ballot');
}

/** Starts "Verify everything" on an election's public list. */
export async function verifyEverything(page, id) {
  await page.goto(`/app/elections/${id}/board`);
  await openDetails(page);
  await button(page, 'Verify everything').click();
}

/** Waits for an element with this name, and presses Tab until it has the focus. */
export async function tabTo(page, name) {
  const named = ['button', 'link'].map((role) => page.getByRole(role, { name }));
  await named.reduce((either, one) => either.or(one), page.getByLabel(name)).first().waitFor();
  for (let presses = 0; presses < 40; presses++) {
    await page.keyboard.press('Tab');
    const at = await page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.labels?.[0]?.innerText ?? document.activeElement?.innerText ?? '');
    if (at.startsWith(name)) return;
  }
  throw new Error(`no way by Tab to ${name}`);
}

/** Lets Playwright read and forward a first ballot. It is sent with the session in a cloned request, whose body Playwright cannot see. */
export const revealBallots = (page) =>
  page.addInitScript(() => {
    const send = window.fetch;
    window.fetch = async (request, options) => {
      const isBallot = request.method === 'PUT' && request.url.includes('/votes/');
      return send(isBallot ? new Request(request, { body: await request.clone().text() }) : request, options);
    };
  });

/** Calls the API, with a session if there is a token, and fails on a refusal. Sends a string as CSV. */
export async function callWithToken(url, token, method, path, body) {
  const isCsv = typeof body === 'string';
  const headers = { 'content-type': isCsv ? 'text/csv' : 'application/json' };
  if (token) headers.authorization = `Bearer ${token}`;
  const answer = await fetch(url + path, { method, headers, body: isCsv ? body : JSON.stringify(body) });
  const text = await answer.text();
  if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${text}`);
  return JSON.parse(text || 'null');
}

/** Calls the API, as `person` if given. */
export async function call(url, method, path, body, person) {
  const token = person ? await tokenOf(url, person) : undefined;
  return callWithToken(url, token, method, path, body);
}

/** Waits until the outbox has `count` mails that fit, and returns the texts of all those, newest first. */
export async function mailTexts(url, fits, count = 1) {
  const token = await tokenOf(url, PEOPLE.admin);
  const read = (path) => callWithToken(url, token, 'GET', path);
  for (const until = Date.now() + 30_000; Date.now() < until; ) {
    const found = (await read('/outbox')).mails.filter(fits);
    if (found.length >= count) return Promise.all(found.map(async ({ id }) => (await read(`/outbox/${id}`)).text));
    await pause(100); // poll interval
  }
  throw new Error(`the outbox has fewer than ${count} mails that fit ${fits}`);
}

/** Invites another administrator, and sets the password with the link from the outbox. Files that share a server need different addresses. */
export const addAdministrator = (url, person) => addPerson(url, person, 'admin');

/** Like `addAdministrator`, with any role. */
export async function addPerson(url, { email, password }, role) {
  await call(url, 'POST', '/people', { email, name: 'Chair', roles: [role] }, PEOPLE.admin);
  const [text] = await mailTexts(url, ({ to }) => to === email);
  await call(url, 'POST', '/auth/password', { token: text.match(/password#(\S+)/)[1], password });
}

/** Creates an election, adds voters, opens it and returns its id. */
export async function openElection(url, token, definition, voters = Object.values(PEOPLE).slice(0, 3)) {
  const post = (path, body = {}) => callWithToken(url, token, 'POST', path, body);
  const day = 86_400_000;
  const times = { start_date: new Date(Date.now() - 60_000).toISOString(), end_date: new Date(Date.now() + 3 * day).toISOString() };
  const { id } = await post('/elections', { timing: 'officer', secrecy: 'open', results: 'voters', ...times, ...definition });
  await post(`/elections/${id}/voters`, { voters: voters.map(({ email, name, weight }) => ({ email, name, weight })) });
  await post(`/elections/${id}/publish`);
  await post(`/elections/${id}/open`);
  return id;
}

/** Builds a BLT file. Each ballot is `[weight, candidate, candidate, …]`, with candidates numbered from 1. */
export const bltOf = (names, seats, ballots) =>
  [`${names.length} ${seats}`, ...ballots.map((ballot) => `${ballot.join(' ')} 0`), '0', ...names.map((name) => `"${name}"`), '"Ward"', ''].join('\n');

/** Runs `voting` asynchronously, because it may call the proxy in this process. */
function run(url, folder, args, input = '') {
  const child = spawnChild(VOTING, args.map(String), {
    env: { ...process.env, VOTING_STATE_DIR: folder, ...(url && { VOTING_URL: url }) },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  child.stdin.on('error', () => undefined); // the program may exit without reading its input
  child.stdin.end(input);
  let said = '';
  let problem = '';
  child.stdout.on('data', (part) => (said += part));
  child.stderr.on('data', (part) => (problem += part));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => (code === 0 ? resolve(said) : reject(new Error(`voting ${args[0]} ended with ${code}: ${problem}`))));
  });
}

/** Runs `voting` with the profile in a folder. */
export const runAs = (folder, url, args) => run(url, folder, args);

/** The profile folder for each gateway. The administrator is signed in there. */
const folders = new Map();
async function folderOf(url) {
  const known = folders.get(url);
  if (known) return known;
  const folder = temporaryFolder('import');
  folders.set(url, folder);
  await run(url, folder, ['login', '--email', PEOPLE.admin.email], `${PEOPLE.admin.password}\n`);
  return folder;
}

/** Runs `voting` without a session. */
export async function runVoting(url, args) {
  const folder = temporaryFolder('run');
  try {
    return await run(url, folder, args);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Imports ballots from a file or a random seed, closes the election and publishes its result. Returns its id. */
export async function importElection(url, method, { blt, seed = 7, ballots = 60, candidates = 7, seats = 3 } = {}) {
  const folder = await folderOf(url);
  const file = join(mkdtempSync(join(folder, 'ballots-')), 'ward.blt');
  if (blt) writeFileSync(file, blt);
  else await run(url, folder, ['generate', 'blt', '--seed', seed, '--ballots', ballots, '--candidates', candidates, '--seats', seats, '-o', file]);
  const { election } = JSON.parse(await run(url, folder, ['import', file, '--new', '--method', method, '--title', `Ward (${method})`, '--output', 'json']));
  return election;
}

/** Returns the elements that overflow the window horizontally. */
export const sticksOut = (page) =>
  page.evaluate(() => {
    if (document.documentElement.scrollWidth <= document.documentElement.clientWidth) return [];
    const wide = [...document.querySelectorAll('.frame *')].filter((one) => one.getBoundingClientRect().right > innerWidth + 1);
    return [`${document.documentElement.scrollWidth} px`, ...wide.slice(0, 3).map((one) => one.outerHTML.slice(0, 120))];
  });

export async function tokenOf(url, person) {
  return (await call(url, 'POST', '/auth/login', person)).access_token;
}

/** The voters' links of an election, as `{ url, code, email, … }`. */
export const linksOf = async (url, token, id) => (await callWithToken(url, token, 'GET', `/elections/${id}/links`)).links;

export async function demoElection(url, title) {
  return (await call(url, 'GET', '/elections')).find((election) => election.title === title).id;
}
