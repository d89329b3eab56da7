// A practice in the browser: its banner, its own session and storage, and its end.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { JOURNEY, openPage, test } from './fixtures.mjs';
import { call, PEOPLE, startSession, voted } from './harness.mjs';

/** Returns the names of all that the real gateway's pages find in this browser about practices. */
const leftovers = (page) =>
  page.evaluate(async () => {
    const databases = (await indexedDB.databases()).map(({ name }) => name);
    return [...Object.keys(localStorage), ...Object.keys(sessionStorage), ...databases].filter((name) =>
      name.includes('/practice/'),
    );
  });

test('a first practice vote takes five presses, and nothing of it stays', JOURNEY, async ({ demo: { url } }) => {
  const { id } = await call(
    url,
    'POST',
    '/elections',
    { title: 'Rehearsed', candidates: ['Ada', 'Bob'], secrecy: 'open' },
    PEOPLE.admin,
  );
  const page = await openPage(url);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}`);
  const banner = (tab) => tab.getByRole('complementary', { name: 'Practice' });

  await page.getByRole('button', { name: 'Practise' }).click();
  const [ballot] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: 'Vote here' }).click()]);
  const link = await page.getByRole('link', { name: 'Vote here' }).getAttribute('href');
  await ballot.getByRole('radio', { name: 'Ada' }).check();
  await ballot.getByRole('button', { name: 'Continue' }).click();
  await ballot.getByRole('button', { name: 'Cast my vote', disabled: false }).click();
  await voted(ballot);
  assert.match(await banner(ballot).innerText(), /Nothing here counts/);

  await page.getByRole('button', { name: 'Let the others vote' }).click();
  await page.getByText('24 of 24 have voted.').waitFor();
  await audit(page, 'the practice page');
  await page.getByRole('link', { name: 'Run the election' }).click();
  await banner(page).getByRole('link', { name: 'Practice page' }).click();
  await page.getByRole('button', { name: 'End the practice' }).click();
  await page.getByRole('heading', { level: 1, name: 'Rehearsed', exact: true }).waitFor();
  assert.equal(await banner(page).count(), 0);

  await ballot.goto(link);
  await ballot.getByRole('heading', { level: 1, name: 'This practice has ended' }).waitFor();
  for (const tab of [page, ballot]) await test.expect.poll(() => leftovers(tab)).toEqual([]);
  assert.deepEqual(
    (await page.context().cookies()).map(({ name }) => name),
    ['refresh'],
  );
});
