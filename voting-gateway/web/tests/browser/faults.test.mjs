import assert from 'node:assert/strict';
import { startDeployment } from './deployment.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { applicationAt, call, callWithToken, castVote, openElection, openWindow, PEOPLE, startSession, tokenOf, toLastPage, toReview, voted } from './harness.mjs';

let network, front, admin, url;
test.beforeAll(async () => {
  network = await startDeployment();
  front = await applicationAt(network.urls[1]);
  ({ url } = front);
  admin = await tokenOf(url, PEOPLE.admin);
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  front?.stop();
  await network?.stop();
});

const fresh = (title) => openElection(url, admin, { title, candidates: ['Ada', 'Bob'] });

async function signOutElsewhere(person) {
  const headers = { authorization: `Bearer ${await tokenOf(url, person)}` };
  const answer = await fetch(`${url}/auth/logout-everywhere`, { method: 'POST', headers });
  assert.equal(answer.status, 204);
}

/** Signs in through the dialog that appears when the session has ended. */
async function signInAgain(page, person) {
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Password').fill(person.password);
  await dialog.getByRole('button', { name: 'Sign in' }).click();
  await dialog.waitFor({ state: 'hidden' });
}

test.describe('faults while voting', () => {
  test('the election closes during review: the ballot is refused, with the reason', async () => {
    const id = await fresh('Closing');
    const page = await openPage(url);
    await startSession(page, PEOPLE.alice);
    await toReview(page, id, 'Ada');
    await callWithToken(url, admin, 'POST', `/elections/${id}/close`, {});
    await castVote(page);
    await page.getByText('Your ballot arrived too late and does not count.').waitFor();
    assert.equal((await call(url, 'GET', `/elections/${id}`)).voted, 0);
  });

  test('the session ends on another device: the step stays, and voting goes on after signing in', async ({ browser }) => {
    const id = await fresh('Signed out elsewhere');
    const { context, page } = await openWindow(browser, url);
    await startSession(page, PEOPLE.bob, `/app/elections/${id}/vote`);
    await page.getByLabel('Bob', { exact: true }).check();
    await signOutElsewhere(PEOPLE.bob);
    await page.getByRole('button', { name: 'Continue' }).click();
    await signInAgain(page, PEOPLE.bob);
    // The page builds the ballot from the preserved choice, without another click.
    await toLastPage(page);
    await page.locator('.review-line', { hasText: 'Bob' }).waitFor();
    await castVote(page);
    await voted(page);
    await context.close();
  });

  test('the session ends on another device during review: the page says so by itself, and the ballot stays', async ({ browser }) => {
    const id = await fresh('Signed out during review');
    const { context, page } = await openWindow(browser, url);
    await startSession(page, PEOPLE.alice);
    await toReview(page, id, 'Ada');
    await signOutElsewhere(PEOPLE.alice);
    await signInAgain(page, PEOPLE.alice);
    await castVote(page);
    await voted(page);
    await context.close();
  });

  test('the leader is killed while a ballot is on its way: it is recorded all the same', async () => {
    const id = await fresh('Without a leader');
    const page = await openPage(url);
    await startSession(page, PEOPLE.carol);
    await toReview(page, id, 'Bob');
    let killed = null;
    await page.route('**/votes/*', async (route) => {
      if (!killed) {
        killed = (await call(url, 'GET', '/network/status')).leader;
        await network.killAuthority(killed);
      }
      await route.continue();
    });
    await castVote(page);
    await voted(page);
    assert.ok(killed, 'a leader was killed');
    await page.getByText('This browser has checked the proof').waitFor();
    const status = await call(url, 'GET', '/network/status');
    assert.ok(!status.block.signers.includes(killed), 'the dead sign nothing');
  });
});
