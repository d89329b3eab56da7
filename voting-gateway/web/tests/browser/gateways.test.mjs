import assert from 'node:assert/strict';
import { startDeployment } from './deployment.mjs';
import { closeWindows, JOURNEY, openPage, test } from './fixtures.mjs';
import { applicationAt, demoElection, openElection, openWindow, PEOPLE, signIn, startSession, tokenOf, voteFor } from './harness.mjs';

let network, fronts, urls;
test.beforeAll(async () => {
  network = await startDeployment();
  fronts = await Promise.all([network.urls[0], network.urls[1], network.balanced].map(applicationAt));
  urls = fronts.map(({ url }) => url);
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  for (const { stop } of fronts ?? []) stop();
  await network?.stop();
});

/** Records the positions of the frames and ballots that the page receives on a channel. */
function listen(page, aspect) {
  const heard = { frames: [], sockets: 0, ballots: [] };
  page.on('websocket', (socket) => {
    heard.sockets++;
    socket.on('framereceived', ({ payload }) => {
      const frame = JSON.parse(payload);
      if (!frame.ch?.endsWith(`:${aspect}`)) return;
      heard.frames.push(frame);
      for (const ballot of frame.data?.ballots ?? []) heard.ballots.push(ballot.position);
    });
  });
  return heard;
}

async function castIn(page, title, choice) {
  await page.goto('/app/elections');
  await page.getByRole('link', { name: `Vote in ${title}` }).click();
  await voteFor(page, choice);
}

const below = (a, b) => {
  const [[ah, ai], [bh, bi]] = [a, b].map((position) => position.split('.').map(Number));
  return ah - bh || ai - bi;
};

test.describe('two gateways', () => {
  test('a vote in one window moves the open result in a window at the other gateway', JOURNEY, async () => {
    const id = await demoElection(urls[1], 'Evening for the weekly meeting');
    const watching = await openPage(urls[1]);
    await startSession(watching, PEOPLE.carol, `/app/elections/${id}/result`);
    await watching.getByText('0 of 3').first().waitFor();
    const voting = await openPage(urls[0]);
    await startSession(voting, PEOPLE.bob);
    const moved = watching.getByText('1 of 3').first().waitFor().then(() => Date.now());
    const recorded = castIn(voting, 'Evening for the weekly meeting', 'Tuesday').then(() => Date.now());
    const [seen, told] = await Promise.all([moved, recorded]);
    console.log(`the other gateway's window moved ${seen - told} ms after the voter was told`);
  });

  test('the clients of a killed gateway go on at the other, without a gap or a repetition', async ({ browser }) => {
    const admin = await tokenOf(urls[1], PEOPLE.admin);
    const title = 'Through a failure';
    const id = await openElection(urls[1], admin, { title, candidates: ['Ada', 'Bob'] });
    const page = await openPage(urls[2]);
    const heard = listen(page, 'board');
    await signIn(page, PEOPLE.alice, `/app/elections/${id}/board`);
    await page.getByRole('heading', { level: 1 }).waitFor();
    const other = await openWindow(browser, urls[1]);
    await startSession(other.page, PEOPLE.bob);
    await castIn(other.page, title, 'Ada');
    await test.expect.poll(() => heard.ballots).toHaveLength(1);
    const sockets = heard.sockets;

    await network.killGateway(0);
    const third = await openWindow(browser, urls[1]);
    await startSession(third.page, PEOPLE.carol);
    await castIn(third.page, title, 'Bob'); // while alice's window may still be looking for a gateway
    await test.expect.poll(() => heard.ballots).toHaveLength(2);
    assert.ok(heard.sockets > sockets, 'the first connection was lost');
    const events = heard.frames.filter((frame) => frame.t === 'event');
    for (const [before, next] of events.slice(1).map((frame, n) => [events[n], frame])) {
      assert.ok(below(next.prev, before.pos) <= 0, `a gap between ${before.pos} and ${next.prev}`);
    }
    assert.ok(below(heard.ballots[0], heard.ballots[1]) < 0);
    const ledger = await fetch(`${urls[1]}/elections/${id}/events`).then((answer) => answer.json());
    const ballots = ledger.events.filter((event) => event.type === 'ballot').map((event) => event.position);
    assert.deepEqual(heard.ballots, ballots);

    // Her session is valid at the other gateway, so she can still vote.
    await castIn(page, title, 'Ada');
    for (const window of [other, third]) await window.context.close();
  });
});
