// An organisation's own site: it sends its member to vote with a short link, or casts the ballot itself with the package.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { basename, join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { call, castVote, openWindow, startApp, voted } from './harness.mjs';
import { officeAt } from './office.mjs';
import { packageFolder } from './package.mjs';

const MEMBERS = ['ann', 'ben'].map((name) => ({ email: `${name}@example.org` }));

/** Serves an empty page, and the package below `/sdk/`. */
async function startSite(folder) {
  const server = createServer(async ({ url }, response) => {
    const script = url.startsWith('/sdk/') && (await readFile(join(folder, basename(url))));
    response.writeHead(200, { 'content-type': script ? 'text/javascript' : 'text/html' });
    response.end(script || '<h1>Rowing Club</h1>');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `http://127.0.0.1:${server.address().port}`, stop: () => server.close() };
}

let site, stranger, app, id, shortLink;
test.beforeAll(async () => {
  const folder = await packageFolder();
  [site, stranger] = [await startSite(folder), await startSite(folder)];
  app = await startApp('--authorities', '1', '--allowed-origin', site.url, '--return-url', `${site.url}/members`);
  const office = await officeAt(app.gatewayUrl);
  id = await office.open(await office.draft('Chair', { secrecy: 'secret', members_only: true }, MEMBERS));
  shortLink = async ({ email }, body = {}) => (await office.api('POST', `/elections/${id}/voters/${email}/short-link`, body)).link;
});
test.afterAll(async ({ browser }) => {
  await closeWindows({ browser });
  await Promise.all([site, stranger, app].map((server) => server?.stop()));
});

test('a short link leads to the ballot, and the receipt back to the site', async ({ browser }) => {
  const thanks = `${site.url}/members/thanks?year=2027`;
  const { pathname, hash } = new URL(await shortLink(MEMBERS[0], { return_to: thanks }));
  const { page, faults } = await openWindow(browser, app.url);
  await page.goto(pathname + hash);
  await page.getByLabel('Ada', { exact: true }).check();
  const [request] = await Promise.all([page.waitForRequest('**/auth/link'), page.reload()]);
  assert.match(request.postDataJSON().code, /^visit\./, 'by the time of a reload, the link may have expired');
  await castVote(page);
  await voted(page);
  const back = page.getByRole('link', { name: `Back to ${new URL(site.url).host}` });
  await back.waitFor();
  const { y, height } = await back.boundingBox();
  assert.ok(y + height <= page.viewportSize().height, 'the way back is on the first screen');
  await audit(page, 'receipt');
  await back.click();
  await page.getByRole('heading', { name: 'Rowing Club' }).waitFor();
  assert.deepEqual([page.url(), await page.evaluate(() => document.referrer), faults], [thanks, '', []]);
});

/** Runs in the page. Returns how far each use of the API gets. */
async function useGateway({ url, genesis, link }) {
  const { Choice, Client, browserWallet, responseBody } = await import('/sdk/index.js');
  const outcomeOf = (attempt) => attempt.catch(({ code, requestId }) => code + (requestId ? ' with its request' : ''));
  const client = new Client(url, { wallet: browserWallet, pass: 'unneeded' }).pin(genesis);
  const cast = async (name) => (await client.verify(await (await client.withLink(link)).cast([Choice.one(name)]))).verdict;
  const keyed = { headers: { 'idempotency-key': 'once' }, body: { code: '' } };
  const socket = new WebSocket(`${url.replace('http', 'ws')}/ws`);
  const live = new Promise((resolve) => {
    for (const event of ['open', 'error']) socket.addEventListener(event, () => resolve(event));
  });
  return {
    first: await outcomeOf(cast('Ada')),
    second: await outcomeOf(cast('Bob')),
    keyed: await outcomeOf(responseBody(client.api.POST('/auth/link', keyed))),
    live: await live,
    cookies: await fetch(`${url}/version`, { credentials: 'include' }).then(
      () => 'allowed',
      () => 'refused',
    ),
  };
}

test('the package casts from a site that the server lists, and from no other', async () => {
  const { genesis } = await call(app.gatewayUrl, 'GET', '/network');
  const given = { url: app.gatewayUrl, genesis, link: await shortLink(MEMBERS[1]) };
  const page = await openPage(site.url);
  await page.goto(stranger.url);
  const refused = { first: 'network', second: 'network', keyed: 'network', live: 'error', cookies: 'refused' };
  assert.deepEqual(await page.evaluate(useGateway, given), refused);
  await page.goto(site.url);
  assert.deepEqual(await page.evaluate(useGateway, given), {
    first: 'recorded',
    second: 'already_voted with its request',
    keyed: 'invalid_access_code with its request',
    live: 'open',
    cookies: 'refused',
  });
});
