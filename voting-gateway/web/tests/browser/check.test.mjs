// Checking a ballot by its code or a saved receipt.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { JOURNEY, openPage, test } from './fixtures.mjs';
import { castVote, heading, openDetails, openElection, PEOPLE, startSession, tokenOf, toReview } from './harness.mjs';

let app;
test.beforeAll(({ demo }) => {
  app = demo;
});

test('a ballot is recorded, or not, or its receipt proves nothing', JOURNEY, async () => {
  const id = await openElection(app.url, await tokenOf(app.url, PEOPLE.admin), { title: 'Treasurer', candidates: ['Ina', 'Bob'] });
  const page = await openPage(app.url);
  await startSession(page, PEOPLE.alice);
  await toReview(page, id, 'Ina');
  await castVote(page);
  await page.getByText('This browser has checked').waitFor();
  const code = await page.locator('main [data-code]').getAttribute('data-code');
  const receipt = await (await fetch(`${app.url}/ballots/${code}/receipt`)).json();

  await page.goto('/app/check');
  const field = page.getByLabel('Ballot code');
  const check = page.getByRole('button', { name: 'Check', exact: true });
  const unknown = Array(8).fill('0000').join('-');
  await field.fill(unknown);
  await check.click();
  await page.getByRole('alert').getByText('No recorded ballot has this code').waitFor();
  assert.equal(await field.inputValue(), unknown, 'what was typed can be corrected');
  await audit(page, 'a code that nobody has');
  await field.fill(code);
  await check.click();
  await heading(page, 'This ballot is recorded');
  await page.getByText('Treasurer').waitFor();
  assert.equal(await page.getByText('Signed by', { exact: true }).isVisible(), false, 'that is for experts');
  await openDetails(page);
  await page.getByText(/^\d of 4 authorities; 3 are needed/).waitFor();
  await page.getByText('All the authorities run on this one server').waitFor();
  await audit(page, 'a recorded ballot');

  const open = async (value) => {
    await page.getByText('Open a saved receipt instead').click();
    await page.getByLabel('Open a saved receipt instead').setInputFiles({ name: 'receipt.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(value)) });
  };
  await page.getByRole('button', { name: 'Check another ballot' }).click();
  await open({});
  await page.getByRole('alert').getByText('This file is not a receipt.').waitFor();
  await page.reload();
  await open(receipt);
  await heading(page, 'This ballot is recorded');
  await page.getByRole('button', { name: 'Check another ballot' }).click();
  const proof = Buffer.from(receipt.proof, 'base64');
  proof[60] ^= 1;
  await open({ ...receipt, proof: proof.toString('base64') });
  await heading(page, 'This receipt is not valid');
  await audit(page, 'a receipt that proves nothing');

  // A browser pins the first genesis that it sees, and warns about any other.
  await page.evaluate(() => localStorage.setItem('voting.genesis', '00'.repeat(32)));
  await page.goto(`/app/check?ballot=${code}`);
  await page.getByText('Ask the election office before you rely on this').waitFor();
});

test('whoever has a code instead of a password finds where to type it', async () => {
  const page = await openPage(app.url);
  await page.goto('/app/elections');
  await page.getByLabel('Access code').waitFor();
  await page.goto('/app/login');
  await page.getByRole('link', { name: 'Vote with a code' }).click();
  await page.getByLabel('Access code').waitFor();
});
