// Live updates, and the effects of other tabs and devices.
import assert from 'node:assert/strict';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { callWithToken, castVote, openElection, openWindow, PEOPLE, signIn, startSession, tokenOf, toReview } from './harness.mjs';

let app, admin;
test.beforeAll(async ({ demo }) => {
  app = demo;
  admin = await tokenOf(app.url, PEOPLE.admin);
});
test.afterAll(closeWindows);

async function vote(page, id, choice) {
  await toReview(page, id, choice);
  await castVote(page);
  await page.waitForURL('**/receipt');
}

test.describe('live', () => {
  test('bob’s vote moves alice’s result and everyone’s list; carol sees no figures before she votes', async ({ browser }) => {
    const id = await openElection(app.url, admin, { title: 'Moving', candidates: ['Ada', 'Bob'] });
    const [alice, bob, carol] = [await openWindow(browser, app.url), await openWindow(browser, app.url), await openWindow(browser, app.url)];
    const frames = [];
    carol.page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => frames.push(String(payload))));
    await startSession(alice.page, PEOPLE.alice);
    await startSession(bob.page, PEOPLE.bob);
    await startSession(carol.page, PEOPLE.carol);
    await vote(alice.page, id, 'Ada');
    await alice.page.goto(`/app/elections/${id}/result`);
    await alice.page.getByText('1 of 3 have voted').waitFor();
    await carol.page.goto(`/app/elections/${id}/result`);
    await carol.page.getByText('You can see the result once you have voted').waitFor();
    const list = await carol.context.newPage();
    await list.goto('/app/elections');
    const item = list.getByRole('listitem').filter({ hasText: 'Moving' });
    await item.getByText('1 of 3 have voted').waitFor();

    await vote(bob.page, id, 'Bob');
    await alice.page.getByText('2 of 3 have voted').waitFor({ timeout: 5_000 });
    await alice.page.getByRole('row', { name: /Bob 1 50/ }).waitFor();
    await item.getByText('2 of 3 have voted').waitFor({ timeout: 5_000 });
    assert.ok(frames.length > 0, 'carol is connected');
    assert.ok(!frames.some((frame) => /"tally"|"contests"/.test(frame)), 'no figure reaches her');

    await callWithToken(app.url, admin, 'POST', `/elections/${id}/close`, {});
    await alice.page.getByText('Final and verified').waitFor({ timeout: 10_000 });
    await item.getByText('Final result').waitFor({ timeout: 5_000 });
    for (const window of [alice, bob, carol]) await window.context.close();
  });

  test('checks a ballot by its code', async () => {
    const id = await openElection(app.url, admin, { title: 'By code', candidates: ['Ada', 'Bob'] });
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.carol);
    await vote(page, id, 'Ada');
    const code = await page.locator('main [data-code]').getAttribute('data-code');
    await page.goto('/app/check');
    await page.getByLabel('Ballot code').fill(code.toLowerCase().replaceAll('-', ' '));
    await page.getByRole('button', { name: 'Check', exact: true }).click();
    await page.getByRole('heading', { name: 'This ballot is recorded' }).waitFor();
    await page.getByRole('button', { name: 'Check another ballot' }).click();
    await page.getByLabel('Ballot code').fill('nonsense');
    await page.getByRole('button', { name: 'Check', exact: true }).click();
    await page.getByText('This is not a ballot code').waitFor();
    await page.goto(`/app/elections/${id}/board`);
    await page.getByRole('link', { name: code }).waitFor();
  });

  test('three tabs refresh at once and stay signed in; signing out in one signs out all', async () => {
    const page = await openPage(app.url);
    await signIn(page, PEOPLE.alice);
    const others = [await page.context().newPage(), await page.context().newPage()];
    await Promise.all(others.map((tab) => tab.goto('/app/elections')));
    await Promise.all([page, ...others].map((tab) => tab.reload()));
    for (const tab of [page, ...others]) await tab.getByRole('heading', { name: 'Elections', level: 1 }).waitFor();
    for (const tab of [page, ...others]) await tab.getByText('Alice Adams').first().waitFor();
    await page.locator('.menu > summary').click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByRole('heading', { name: 'Sign in' }).waitFor();
    for (const tab of others) await tab.getByText('Enter your access code').waitFor();
  });
});
