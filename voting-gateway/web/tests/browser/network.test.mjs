import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { startDeployment } from './deployment.mjs';
import { openPage, test } from './fixtures.mjs';
import { applicationAt, castVote, openElection, PEOPLE, startSession, tokenOf, toReview } from './harness.mjs';

let app;
test.beforeAll(({ demo }) => {
  app = demo;
});

async function openNetwork(url, options) {
  const page = await openPage(url, options);
  await page.goto('/app/network');
  await page.getByText(/^Live · figures from/).waitFor();
  return page;
}

const verdict = (page, words) => page.locator('.verdict', { hasText: words }).waitFor({ timeout: 20_000 });
const health = (page, index, ...healths) =>
  page.locator(healths.map((one) => `tr[data-authority=authority-${index}][data-health=${one}]`).join()).waitFor({ timeout: 20_000 });

/** Votes through the UI. */
async function vote(url, person, id) {
  const page = await openPage(url);
  await startSession(page, person);
  await toReview(page, id, 'Ada');
  await castVote(page);
  await page.waitForURL('**/receipt');
  await page.context().close();
}

test.describe('the network page', () => {
  test('shows that all answer, and the block that a vote makes', async () => {
    const id = await openElection(app.url, await tokenOf(app.url, PEOPLE.admin), { title: 'Seen on the network', candidates: ['Ada', 'Bob'] });
    const page = await openNetwork(app.url);
    await verdict(page, 'All 4 authorities agree. 1 may fail.');
    for (const index of [0, 1, 2, 3]) await health(page, index, 'alive');
    assert.equal(await page.getByText('leads', { exact: false }).filter({ visible: true }).count() > 0, true);
    assert.equal(await page.getByRole('heading', { name: 'Redis' }).count(), 0);
    assert.equal(await page.getByRole('heading', { name: 'Chains' }).count(), 0);
    const block = page.locator('[data-height]');
    const height = Number(await block.getAttribute('data-height'));
    await vote(app.url, PEOPLE.bob, id);
    await page.waitForFunction((known) => Number(document.querySelector('[data-height]').dataset.height) > known, height);
    await page.getByRole('log').getByText(/is final: .*, 1 ballot\./).waitFor();
  });

  test('holds the log while it is paused, and goes on', async () => {
    const page = await openNetwork(app.url);
    const log = page.getByRole('log');
    await page.getByRole('button', { name: 'Pause' }).click();
    const held = await log.innerText(); // something may have happened already
    await openElection(app.url, await tokenOf(app.url, PEOPLE.admin), { title: 'In the meantime', candidates: ['Ada', 'Bob'] });
    await page.getByText(/^Paused\. \d+ newer events?\.$/).waitFor();
    assert.equal(await log.innerText(), held);
    await page.getByRole('button', { name: 'Resume' }).click();
    await log.getByText(/is final/).first().waitFor();
    assert.notEqual(await log.innerText(), held);
  });

  test('says calmly since when nothing has been decided, and whom to tell', async () => {
    const page = await openPage(app.url);
    await page.routeWebSocket('**/ws', (socket) => socket.close());
    await page.route('**/network/status', async (route) => {
      const response = await route.fetch();
      const status = await response.json();
      await route.fulfill({ response, json: { ...status, undecided_since: new Date(Date.parse(status.at) - 1).toISOString() } });
    });
    await page.goto('/app/network');
    await page.getByText(/^Nothing has been decided since .*\d\d:\d\d, although ballots or other changes are waiting\./).waitFor();
    await page.getByText('Tell whoever runs the authorities').waitFor();
    await audit(page, 'nothing is decided');
    await page.unroute('**/network/status');
    await page.reload();
    await verdict(page, 'All 4 authorities agree.');
    assert.equal(await page.getByText('Tell whoever runs the authorities').count(), 0);
  });

  test('says of when its figures are once the live connection is gone, and asks', async () => {
    const page = await openPage(app.url);
    await page.routeWebSocket('**/ws', (socket) => socket.close());
    await page.clock.install();
    await page.goto('/app/network');
    await verdict(page, 'All 4 authorities agree.');
    await page.clock.fastForward(5_000);
    await page.getByText(/^Reconnecting … figures from \d/).waitFor();
    await page.getByText('Nothing has happened since this page was opened.').waitFor();
    const asked = page.waitForResponse('**/network/status');
    await page.clock.fastForward(40_000);
    assert.equal((await asked).ok(), true);
  });

  test('names who contradicted itself, with the proof, and whose clock follows nobody', async () => {
    const page = await openPage(app.url);
    const accused = { name: 'authority-2', epoch: 0, view: 17, height: 42, entry: 'ab'.repeat(32) };
    const clockOf = (one) => (one.name === 'authority-1' ? { ...one, clock_ahead_ms: 60_000, clock: { ...one.clock, state: 'holdover' } } : one);
    const told = (status) => ({ ...status, accused: [accused], authorities: status.authorities.map(clockOf) });
    await page.routeWebSocket('**/ws', (socket) => {
      const server = socket.connectToServer();
      socket.onMessage((message) => server.send(message));
      server.onMessage((message) => {
        const frame = JSON.parse(message);
        const isStatus = frame.ch === 'network' && Array.isArray(frame.data?.accused);
        socket.send(isStatus ? JSON.stringify({ ...frame, data: told(frame.data) }) : message);
      });
    });
    await page.route('**/network/status', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: told(await response.json()) });
    });
    await page.goto('/app/network');
    await page.getByText('An authority has contradicted itself').waitFor();
    await page.getByText('authority-2, in view 17: the proof is in block 42.').waitFor();
    const row = (index) => page.locator(`tr[data-authority=authority-${index}]`);
    await row(1).getByText('+60,000 ms, no time source').waitFor();
    assert.equal(await row(0).getByText('no time source').count(), 0);
    await audit(page, 'accused');
  });

  test('is accessible', async () => {
    const page = await openNetwork(app.url);
    await audit(page, 'table', 'best-practice');
    await page.setViewportSize({ width: 390, height: 844 });
    await audit(page, 'cards', 'best-practice');
  });

  for (const locale of ['en-GB', 'de-DE']) {
    test(`fits 320 × 568 without scrolling sideways, and needs no motion: ${locale}`, async () => {
      const page = await openPage(app.url, { locale, viewport: { width: 320, height: 568 }, reducedMotion: 'reduce' });
      await page.goto('/app/network');
      await page.locator('tr[data-authority]').first().waitFor();
      for (const width of [320, 700, 1000, 1130, 1280]) {
        await page.setViewportSize({ width, height: 568 });
        // Measure only the page's own content: `main`, without visually hidden elements.
        const wide = await page.evaluate(() => document.querySelector('main').scrollWidth - document.documentElement.clientWidth);
        assert.ok(wide <= 0, `${wide} px too wide at ${width}`);
      }
      const moving = await page.evaluate(() => document.getAnimations().filter((one) => Number(one.effect?.getComputedTiming().activeDuration) > 50).length);
      assert.equal(moving, 0);
    });
  }
});

test.describe('the network page of a network that loses authorities', () => {
  let network, front;
  test.beforeAll(async () => {
    network = await startDeployment();
    front = await applicationAt(network.urls[0]);
  });
  test.afterAll(async () => {
    front?.stop();
    await network?.stop();
  });

  test('says who is gone, and when nothing can be recorded any more', async () => {
    const page = await openNetwork(front.url);
    await verdict(page, 'All 4 authorities agree. 1 may fail.');
    await page.getByRole('heading', { name: 'Redis' }).waitFor();
    const place = () => page.getByRole('heading', { name: 'Newest block' }).boundingBox();
    const where = await place();
    await network.killAuthority('authority-3');
    await health(page, 3, 'suspect', 'down');
    await verdict(page, '3 of 4 authorities are responding. Votes are being recorded.');
    await health(page, 3, 'down');
    await page.getByRole('log').getByText('authority-3: Suspect → Down').waitFor();
    assert.equal((await place()).y, where.y, 'nothing moves');
    await audit(page, 'one down', 'best-practice');
    await network.killAuthority('authority-2');
    await verdict(page, 'Only 2 of 4 authorities are responding. Nothing can be recorded until 3 do.');
    await page.locator('.frame > [role=status]', { hasText: 'nothing can be recorded' }).waitFor();
    await audit(page, 'no quorum', 'best-practice');
  });
});
