// The bundle of ballots, which a voter downloads and verifies.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { call, callWithToken, castVote, openDetails, openElection, openWindow, PEOPLE, runVoting, startSession, tokenOf, toReview } from './harness.mjs';

let app, admin;
test.beforeAll(async ({ demo }) => {
  app = demo;
  admin = await tokenOf(app.url, PEOPLE.admin);
});
test.afterAll(closeWindows);

test.describe('ballots', () => {
  test('can be verified offline by who has voted, before the result is everyone’s', async ({ browser }) => {
    const id = await openElection(app.url, admin, { title: 'Bundle', candidates: ['Ada', 'Bob'] });
    const { page } = await openWindow(browser, app.url);
    await startSession(page, PEOPLE.alice);
    const button = page.getByRole('button', { name: 'Download bundle' });
    await page.goto(`/app/elections/${id}/board`);
    await page.getByText('No ballots have been recorded yet').waitFor();
    await openDetails(page);
    assert.equal(await button.count(), 0, 'nothing for who has not voted');
    await toReview(page, id, 'Ada');
    await castVote(page);
    await page.waitForURL('**/receipt');
    await page.getByText('This browser has checked the proof').waitFor();
    await page.goto(`/app/elections/${id}/board`);
    await openDetails(page);
    await audit(page, 'the list with a bundle');
    const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
    assert.equal(download.suggestedFilename(), `election-${id}.bundle`);
    const file = await download.path();
    assert.ok((await readFile(file)).length > 500);
    await runVoting(app.url, ['verify', file]);
    // A failed download shows an error.
    await page.route('**/bundle*', (route) => route.fulfill({ status: 403, contentType: 'application/problem+json', body: JSON.stringify({ code: 'results_hidden', title: 'Forbidden', detail: 'x' }) }));
    await button.click();
    await page.getByRole('alert').getByText('You can see the result once you have voted.').waitFor();
    await page.unroute('**/bundle*');
    await page.route('**/bundle*', (route) => route.abort());
    await button.click();
    await page.getByRole('alert').getByText('The voting service cannot be reached.').waitFor();
    await page.unroute('**/bundle*');
    // After publication, the bundle is a public link.
    await callWithToken(app.url, admin, 'POST', `/elections/${id}/close`, { publish: true });
    await test.expect(async () => assert.ok((await call(app.url, 'GET', `/elections/${id}/results`)).final)).toPass({ timeout: 30_000 });
    await page.goto(`/app/elections/${id}/board`);
    await openDetails(page);
    await page.getByRole('link', { name: 'Export to verify offline' }).waitFor();
    assert.equal(await button.count(), 0);
  });
});
