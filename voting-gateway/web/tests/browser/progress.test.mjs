// The progress display between casting a ballot and its receipt.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { castVote, openDetails, openElection, openWindow, PEOPLE, revealBallots, startSession, tokenOf, toReview } from './harness.mjs';

let app, browser, admin;
test.beforeAll(async ({ browser: chromium, demo }) => {
  browser = chromium;
  app = demo;
  admin = await tokenOf(app.url, PEOPLE.admin);
});
test.afterAll(closeWindows);

const AUTHORITIES = ['authority-0', 'authority-1', 'authority-2', 'authority-3'];

/** Intercepts the WebSocket. Forwards all frames, but lets `instead` replace or drop those about ballots. */
async function between(page, instead = () => undefined) {
  const heard = { sent: [], came: [], tell: undefined };
  await page.routeWebSocket(/\/ws$/, (socket) => {
    const server = socket.connectToServer();
    heard.tell = (frame) => socket.send(JSON.stringify({ v: 1, ...frame }));
    socket.onMessage((message) => {
      heard.sent.push(JSON.parse(message));
      server.send(message);
    });
    server.onMessage((message) => {
      const frame = JSON.parse(message);
      heard.came.push(frame);
      if (!frame.ch?.startsWith('ballot:')) return socket.send(message);
      const other = instead(frame);
      if (other !== null) socket.send(other ? JSON.stringify(other) : message);
    });
  });
  return heard;
}

/** Delays the gateway's responses about ballots until the returned function is called. */
async function holdAnswers(page) {
  let letGo;
  const gone = new Promise((resolve) => (letGo = resolve));
  await revealBallots(page);
  for (const path of ['**/votes/*', '**/ballots/**']) {
    await page.route(path, async (route) => {
      const answer = await route.fetch();
      await gone;
      await route.fulfill({ response: answer }).catch(() => undefined);
    });
  }
  return letGo;
}

async function cast(page, id) {
  await toReview(page, id, 'Ada');
  await castVote(page);
  await openDetails(page);
}

async function openQuick() {
  const window = await openWindow(browser, app.url);
  window.page.setDefaultTimeout(10_000);
  return window;
}

const fresh = (title) => openElection(app.url, admin, { title, candidates: ['Ada', 'Bob'] });
const filled = (page) => page.locator('main .ring-arc.is-filled').count();
const stage = (page) => page.locator('.stages [aria-current=step]');
const channelsOf = (frames, t) => frames.filter((frame) => frame.t === t && frame.ch.startsWith('ballot:')).map(({ ch }) => ch);

async function until(holds) {
  for (const start = Date.now(); !holds(); await new Promise((resolve) => setTimeout(resolve, 20))) assert.ok(Date.now() < start + 10_000, String(holds));
}

test.describe('a ballot on its way', () => {
  test('fills the ring as authorities agree, never back, and is recorded by the receipt alone', async () => {
    const id = await fresh('Filling');
    const { context, page, faults } = await openQuick();
    let ch;
    const heard = await between(page, (frame) => {
      ch = frame.ch;
      return null; // the test sends the progress itself
    });
    await startSession(page, PEOPLE.alice);
    const letGo = await holdAnswers(page);
    await cast(page, id);
    await page.getByText('0 of 4 authorities agree; 3 are needed').waitFor();
    await until(() => ch !== undefined);
    let position = 0;
    const tell = (t, agreed, word = 'pending') => {
      const data = { ballot_hash: ch.slice('ballot:'.length), stage: word, agreed, authorities: AUTHORITIES, quorum: 3 };
      const [prev, pos] = [`${position}.0`, `${++position}.0`];
      heard.tell(t === 'snapshot' ? { t, ch, pos, data } : { t, ch, prev, pos, type: 'progress', data });
    };
    tell('snapshot', ['authority-2']);
    await page.getByText('1 of 4 authorities agree').waitFor();
    assert.equal(await filled(page), 1);
    assert.match(await stage(page).textContent(), /authorities agree/);
    tell('event', ['authority-0', 'authority-2']);
    await page.getByText('2 of 4 authorities agree').waitFor();
    await audit(page, 'on its way');
    tell('event', ['authority-3']);
    await page.getByText('3 of 4 authorities agree').waitFor();
    tell('event', [], 'unknown');
    tell('event', AUTHORITIES);
    await page.getByText('4 of 4 authorities agree').waitFor();
    assert.equal(await filled(page), 4);
    // All agree, and it is not recorded yet.
    assert.match(await stage(page).textContent(), /^Recorded/);
    assert.equal(new URL(page.url()).pathname, `/app/elections/${id}/vote`);
    letGo();
    await page.waitForURL('**/receipt');
    await page.getByText('This browser has checked the proof').waitFor();
    assert.deepEqual(faults, []);
    await context.close();
  });

  test('is followed from the sending to the outcome, and no longer', async () => {
    const id = await fresh('Following');
    const { context, page } = await openQuick();
    const heard = await between(page);
    await startSession(page, PEOPLE.bob);
    const letGo = await holdAnswers(page);
    await cast(page, id);
    // The WebSocket reports the ballot as final before the HTTP response arrives.
    await page.getByText('3 of 4 authorities agree').or(page.getByText('4 of 4 authorities agree')).waitFor();
    assert.match(await stage(page).textContent(), /^Recorded|authorities agree/);
    await until(() => heard.came.some(({ ch, data }) => ch?.startsWith('ballot:') && data.stage === 'final'));
    letGo();
    await page.waitForURL('**/receipt');
    await until(() => channelsOf(heard.sent, 'unsubscribe').length > 0);
    const [channel, ...others] = channelsOf(heard.sent, 'subscribe');
    assert.match(channel, /^ballot:[0-9a-f]{64}$/);
    assert.deepEqual(others, []);
    assert.deepEqual(channelsOf(heard.sent, 'unsubscribe'), [channel]);
    const told = heard.came.filter((frame) => frame.ch === channel).map((frame) => frame.data);
    assert.ok(told.every((data) => data.ballot_hash === channel.slice('ballot:'.length)));
    assert.equal(told.at(-1).stage, 'final');
    await context.close();
  });

  test('is shown without greys and squeezed marks: in the contrast theme on a phone', async () => {
    const id = await fresh('Contrast');
    const { context, page } = await openWindow(browser, app.url, { theme: 'contrast', viewport: { width: 320, height: 568 } });
    page.setDefaultTimeout(10_000);
    await between(page, () => null); // drop progress frames during the audit
    await startSession(page, PEOPLE.alice, `/app/elections/${id}/vote`);
    assert.equal(await page.getByLabel('Ada', { exact: true }).evaluate((box) => getComputedStyle(box).colorScheme), 'light', 'a white box on black');
    const letGo = await holdAnswers(page);
    await cast(page, id);
    await page.getByText('0 of 4 authorities agree').waitFor();
    const strokes = await page.locator('main .ring-arc').evaluateAll((arcs) => arcs.map((arc) => [getComputedStyle(arc).stroke, getComputedStyle(arc).strokeWidth]));
    assert.deepEqual(strokes[0], ['rgb(255, 255, 255)', '2px']);
    const marks = await page.locator('.stage-mark').evaluateAll((all) => all.map((mark) => mark.getBoundingClientRect()).map(({ width, height }) => Math.round(width - height)));
    assert.deepEqual(marks, [0, 0, 0, 0]);
    letGo();
    await page.waitForURL('**/receipt');
    await context.close();
  });

  test('is cast all the same by a gateway that does not tell', async () => {
    const id = await fresh('Silent');
    const { context, page } = await openQuick();
    let refusals = 0;
    await between(page, (frame) => (frame.t === 'snapshot' ? ((refusals += 1), { v: 1, t: 'error', id: frame.ch, ch: frame.ch, code: 'unknown_channel', detail: 'no such channel', retry: false }) : null));
    await startSession(page, PEOPLE.carol);
    const letGo = await holdAnswers(page);
    await cast(page, id);
    await page.getByText('0 of 4 authorities agree').waitFor();
    await until(() => refusals > 0);
    letGo();
    await page.waitForURL('**/receipt');
    await page.getByText('This browser has checked the proof').waitFor();
    assert.equal(refusals, 1);
    await context.close();
  });
});
