// Voting links: from the mail to "You have voted" on a phone, without an account.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { JOURNEY, openPage, test } from './fixtures.mjs';
import { callWithToken, linksOf, openElection, PEOPLE, signIn, startSession, sticksOut, tokenOf, voteFor } from './harness.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };

let app, admin;
test.beforeAll(async ({ demo }) => {
  app = demo;
  admin = await tokenOf(app.url, PEOPLE.admin);
});

/** Returns a voter's access code, as printed in a letter. */
async function codeOf(election, label) {
  const links = await linksOf(app.url, admin, election);
  return links.find((link) => link.label === label).code;
}

test.describe('voting links', () => {
  test('a link leads straight to the ballot, also after the browser was closed in between', JOURNEY, async () => {
    const id = await openElection(app.url, admin, { title: 'Board', candidates: ['Ada', 'Bob'] });
    const link = `/vote/${id}#${await codeOf(id, 'alice@example.com')}`;
    const page = await openPage(app.url, PHONE);
    const asked = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.goto(link);
    await page.getByRole('heading', { level: 1, name: 'Board' }).waitFor();
    await audit(page, 'ballot');
    assert.deepEqual(await sticksOut(page), []);
    assert.equal(asked.some((url) => url.includes(link.split('#')[1])), false, 'no server is told the code in an address');
    assert.equal(new URL(page.url()).hash, '');
    await page.reload();
    await page.getByLabel('Ada', { exact: true }).waitFor();

    // Another user of the same browser stays signed in.
    const other = await page.context().newPage();
    await signIn(other, PEOPLE.bob);
    await voteFor(page, 'Ada');
    await other.reload();
    await other.getByRole('button', { name: 'Account of' }).or(other.getByLabel(/Bob/)).first().waitFor();

    await page.goto(link);
    await page.getByText('You have voted').first().waitFor();
  });

  test('letters are printed for whoever has no mail, and their codes open the ballot', async () => {
    const id = await openElection(app.url, admin, { title: 'Printed', candidates: ['Ada', 'Bob'] });
    const corrected = { email: '', name: 'Bob <b>Brown</b>', postal: '1 High Street\nExample' };
    await callWithToken(app.url, admin, 'PUT', `/elections/${id}/voters/${encodeURIComponent(PEOPLE.bob.email)}`, corrected);
    const page = await openPage(app.url, PHONE);
    await startSession(page, PEOPLE.admin, `/app/admin/${id}`);
    await page.getByRole('link', { name: 'Print the letters' }).click();
    const sheet = page.getByRole('article', { name: 'Letter to Bob <b>Brown</b>' });
    assert.match(await sheet.locator('address').innerText(), /1 High Street\s+Example/);
    assert.equal(await page.getByRole('article').count(), 1, 'the others have mail');
    assert.deepEqual(await sticksOut(page), []);
    await audit(page, 'letters');
    const code = await sheet.locator('strong').innerText();
    await page.getByLabel(/^A letter for everybody/).check();
    assert.equal(await page.getByRole('article').count(), 3);
    await page.emulateMedia({ media: 'print' });
    assert.equal(await page.getByRole('button', { name: 'Print' }).isVisible(), false, 'paper has the letters alone');
    assert.equal(await sheet.isVisible(), true);

    const voter = await openPage(app.url, PHONE);
    await voter.goto('/vote');
    await voter.getByLabel('Access code').fill(code);
    await voter.getByRole('button', { name: 'Go to the ballot' }).click();
    await voter.getByText('Hello Bob <b>Brown</b>, this is your ballot.').waitFor();
  });

  test('a code is typed from a letter, and a mistake is told apart', async () => {
    const id = await openElection(app.url, admin, { title: 'Typed', candidates: ['Ada', 'Bob'] });
    const code = await codeOf(id, 'carol@example.com');
    const page = await openPage(app.url, PHONE);
    await page.goto('/vote');
    await audit(page, 'code');
    assert.deepEqual(await sticksOut(page), []);
    const field = page.getByLabel('Access code');
    await field.fill(code.slice(0, -1) + (code.endsWith('2') ? '3' : '2'));
    await page.getByRole('button', { name: 'Go to the ballot' }).click();
    await page.getByText('There is a typo in the code.').waitFor();
    await field.fill(code.toLowerCase().replaceAll('-', ' '));
    await field.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'Typed' }).waitFor();
  });
});
