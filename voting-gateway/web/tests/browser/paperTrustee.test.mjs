// A secret election with an audience and paper: the trustee waits for the tellers, and a visitor learns what rests on their word.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { auditWidths } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { addAdministrator, call, openWindow, PEOPLE, runVoting, verifyEverything } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { officeAt } from './office.mjs';

const TELLER = { email: 'teller@example.org', password: 'correct horse battery staple' };
const DAY = 86_400_000;
const folder = temporaryFolder('paper');
const key = join(folder, 'trustee.key');

let app, office, id, labels;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ demo }) => {
  app = demo;
  office = await officeAt(app.url);
  await addAdministrator(app.url, TELLER);
  const voting = (...args) => runVoting(app.url, args);
  const trustee = { name: 'Ann', key: JSON.parse(await voting('trustee', 'keygen', key, '--output', 'json')).public_key };
  await voting('voters', 'credentials', '--count', '6', '-o', join(folder, 'voters'));
  const { credentials } = JSON.parse(readFileSync(join(folder, 'voters/public.json'), 'utf8'));
  labels = credentials.map(({ label }) => label);

  const audience = { name: 'Full members', groups: [], except: [labels[5]] };
  ({ id } = await office.api('POST', '/elections', {
    title: 'Meeting',
    contests: [{ title: 'Treasurer', method: 'plurality', options: [{ name: 'Ada' }, { name: 'Bob' }], audience }],
    timing: 'officer',
    start_date: new Date(Date.now() - DAY),
    end_date: new Date(Date.now() + DAY),
    results: 'public',
    paper: 'paper-wins',
    sealing: { threshold: 1, min_ballots: 3, trustees: [trustee] },
  }));
  await office.api('POST', `/elections/${id}/credentials`, { credentials });
  await office.open(id, () => voting('trustee', 'ceremony', id, '--key', key, '--yes'));
  for (const voter of [1, 2, 3, 4]) {
    await voting('vote', id, '--choice', 'Ada', '--credential', join(folder, `voters/000${voter}.key`), '--yes');
  }
});
test.afterAll(closeWindows);

test('a trustee decrypts only once the tellers agree', async ({ browser }) => {
  await office.api('POST', `/elections/${id}/paper/mark`, { labels: labels.slice(3, 5) });
  await office.api('POST', `/elections/${id}/close`);
  const { page, faults } = await openWindow(browser, app.url);
  await page.goto(`/app/trustee/${id}`);
  await page.getByLabel('Your key file', { exact: true }).setInputFiles(key);
  await page.getByText('The paper ballots must be counted before anyone can decrypt.').waitFor();
  await auditWidths(page, 'a trustee who waits for the tellers');

  await office.api('POST', `/elections/${id}/paper/settle`, {});
  for (const teller of [PEOPLE.admin, TELLER]) {
    await call(app.url, 'PUT', `/elections/${id}/paper/figures/0`, { valid: 2, blank: 0, invalid: 0, votes: [0, 2] }, teller);
  }
  await page.getByText('3 ballots count, with 3 votes in total').waitFor({ timeout: 60_000 });
  await page.getByText('The votes have been counted.').waitFor({ timeout: 60_000 });
  assert.deepEqual(faults, []);
});

test('“Verify everything” names the tellers', async ({ browser }) => {
  await office.api('POST', `/elections/${id}/publish-result`);
  const { page, faults } = await openWindow(browser, app.url);
  await verifyEverything(page, id);
  await page.getByText('All checks passed', { exact: true }).waitFor({ timeout: 60_000 });
  const found = await page.getByRole('region', { name: 'Verify everything' }).innerText();
  assert.match(found, /3 of them count\./);
  assert.match(found, /only “Full members” may answer, and nobody else has\. 3 of its 5 voters answered online\./);
  assert.match(found, /2 paper ballots rest on the tellers’ word.*1 person also voted online/s);
  assert.match(found, /Treasurer: 2 paper ballots, counted by .+ and .+\./);
  assert.match(found, /Ada\s+3\s+Bob\s+2/);
  await auditWidths(page, 'findings with paper');
  assert.deepEqual(faults, []);
});
