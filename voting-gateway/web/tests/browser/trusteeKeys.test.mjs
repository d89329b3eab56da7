// After an erasure, a trustee's page removes the key from the browser, unless another election needs it.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { call, PEOPLE, sticksOut } from './harness.mjs';

let app;
test.beforeAll(({ demo }) => {
  app = demo;
});

const post = (path, body = {}) => call(app.url, 'POST', path, body, PEOPLE.admin);

/** Starts the ceremony of an election in which Ann has this key. */
async function guardedBy(key) {
  const sealing = { threshold: 1, trustees: [{ name: 'Ann <b>Lee</b>', key }] };
  const dates = { start_date: '2026-01-01T00:00:00Z', end_date: '2099-01-01T00:00:00Z' };
  const { id } = await post('/elections', { title: 'Statutes', candidates: ['Yes', 'No'], timing: 'officer', ...dates, sealing });
  await post(`/elections/${id}/voters`, { voters: ['ada', 'bob', 'cyd'].map((name) => ({ email: `${name}@example.org` })) });
  await post(`/elections/${id}/publish`);
  return id;
}

async function erase(id) {
  await post(`/elections/${id}/cancel`, { reason: 'Postponed' });
  await post(`/elections/${id}/erasure`);
}

test('removes a key with the last election that uses it', async () => {
  const page = await openPage(app.url, { viewport: { width: 390, height: 844 } });
  const isKept = (key) => page.evaluate((wanted) => Object.keys(localStorage).some((name) => name.endsWith(wanted)), key);
  await page.goto('/app/trustee');
  await page.getByText('A new key for each election is safer.').waitFor();
  await page
    .locator('main')
    .getByRole('button', { name: /a key$|my key$/ })
    .click();
  const key = await page.locator('[data-key]').getAttribute('data-key');
  const [first, second] = [await guardedBy(key), await guardedBy(key)];
  await page.goto(`/app/trustee/${first}`);
  await page.getByText('Another election uses your key too.').waitFor();

  await erase(first);
  await page.reload();
  await page.getByText('Ann <b>Lee</b>: please keep your key for now').waitFor();
  assert.equal(await isKept(key), true);

  await erase(second);
  await page.goto(`/app/trustee/${second}`);
  await page.getByText('Please delete your key file').waitFor();
  await page.getByText('Your key has been removed from this browser.').waitFor();
  assert.equal(await isKept(key), false);
  assert.deepEqual(await sticksOut(page), []);
  await audit(page, 'an erased election, for its trustee');
});
