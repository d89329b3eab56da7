// A club's own server, with nothing configured: a secret ranked vote needs no trustee, and nothing makes a vote open without asking.
import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { openTab } from './desk.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import {
  acceptInvitation,
  button,
  callWithToken,
  castVote,
  chooseMethod,
  heading,
  linksOf,
  openRule,
  openWindow,
  pathOf,
  pressAndConfirm,
  runAs,
  SECRETARY,
  startOwnServer,
  sticksOut,
  tokenOf,
  toLastPage,
  voted,
} from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { readMinutes } from './minutes.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };
const OPERATOR = 'Whoever operates the server could decrypt';
/** Grace has fewer first preferences than Ada, and wins by those who put Mary first. */
const RANKINGS = [...Array(5).fill(['Ada']), ...Array(4).fill(['Grace', 'Ada']), ...Array(2).fill(['Mary', 'Grace'])];

let folder, app, office, token;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  folder = temporaryFolder('secret');
  app = await startOwnServer(folder, 'Chess Club');
  office = await openWindow(browser, app.url);
  await acceptInvitation(office.page, pathOf(app.invitation));
  await office.page.getByRole('link', { name: 'New election' }).waitFor();
  token = await tokenOf(app.gatewayUrl, SECRETARY);
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const level = (page, name) => page.locator('label', { has: page.getByText(name, { exact: true }) }).getByRole('radio');
const secrecyOf = (id) => callWithToken(app.gatewayUrl, token, 'GET', `/elections/${id}/secrecy`);

async function step(page, name) {
  await page.getByRole('navigation', { name: 'Setup steps' }).getByRole('button', { name }).click();
  await heading(page, name);
}

/** Checks the visible and the collapsed text, and the page's layout and accessibility. */
async function isPlain(page, what) {
  assert.doesNotMatch(await page.locator('main').textContent(), /trustee|ceremony|decrypted by|(?<!Result )fingerprint/i, what);
  assert.deepEqual(await sticksOut(page), [], what);
  await audit(page, what);
}

/** Saves a draft with a ranked question, and returns its id. */
async function rankedDraft(page, title, voters) {
  await page.goto('/app/admin/new');
  await page.getByLabel('Title').fill(title);
  await button(page, 'Continue').click();
  await page.getByLabel('The question').fill('Who chairs?');
  await page.getByLabel('What voters do').selectOption('Rank them');
  await button(page, 'Add a candidate').click();
  for (const [place, name] of ['Ada', 'Grace', 'Mary'].entries())
    await page.getByLabel(`Candidate ${place + 1}`, { exact: true }).fill(name);
  await page.getByText('could dictate a rare order').waitFor();
  await button(page, 'Save and continue').click();
  await page.waitForURL(/edit\?step=dates/);
  await page.getByLabel(/^By hand/).check();
  await button(page, 'Save and continue').click();
  await page.getByLabel('A list of voters').fill(voters.join('\n'));
  await button(page, `Add ${voters.length - 1} voters`).click();
  await page.getByText(`Voters 1 to ${voters.length - 1}`).waitFor();
  return new URL(page.url()).pathname.split('/')[3];
}

async function rankOnPhone(path, ranking) {
  const page = await openPage(app.url, PHONE);
  await page.goto(path);
  await page.getByText(OPERATOR).waitFor();
  for (const name of ranking) await page.getByRole('button', { name: new RegExp(`^Rank as number.*${name}`) }).click();
  await toLastPage(page);
  await page.getByText(OPERATOR).waitFor();
  await page.getByText('all rankings, shuffled and without names').waitFor();
  await isPlain(page, 'the review');
  await castVote(page);
  await voted(page);
  await page.getByText(OPERATOR).waitFor();
  await isPlain(page, 'the receipt');
  await page.goto(path.replace(/^\/vote(.*)#.*/, '/app/elections$1'));
  await page.getByText('the server holds the key').waitFor({ state: 'attached' });
  await isPlain(page, 'the page of the election');
}

test('takes a club from an empty server to a secret ranked result, with no step for secrecy', async () => {
  const { page, faults } = office;
  const id = await rankedDraft(page, 'Chair 2030', ['E-mail', ...RANKINGS.map((_, place) => `member-${place}@example.org`)]);
  await button(page, 'Save and continue').click();
  await heading(page, 'Rules');
  assert.equal(await level(page, 'Secret').isChecked(), true);
  await button(page, 'Save and continue').click();
  await page.getByText('Everything is ready').waitFor();
  await isPlain(page, 'the checklist');
  await button(page, 'Announce the election').click();
  await page.getByRole('dialog').getByText(OPERATOR).waitFor();
  await button(page.getByRole('dialog'), 'Announce the election').click();
  await pressAndConfirm(page, 'Open voting');
  await page.locator('.chip', { hasText: 'Open' }).waitFor();
  await isPlain(page, 'the overview');

  const paths = (await linksOf(app.gatewayUrl, token, id)).map(({ code }) => `/vote/${id}#${code}`);
  await rankOnPhone(paths.pop(), RANKINGS.at(-1));
  for (const [place, path] of paths.entries()) {
    const ranks = RANKINGS[place].flatMap((name) => ['--rank', name]);
    await runAs(mkdtempSync(join(folder, 'member-')), app.gatewayUrl, ['vote', app.gatewayUrl + path, ...ranks, '--yes']);
  }

  await button(page, 'Close voting').click();
  await page.getByRole('dialog').getByText('No more ballots will be accepted').waitFor();
  await isPlain(page, 'the close');
  await button(page.getByRole('dialog'), 'Close voting').click();
  await page.locator('.chip', { hasText: 'Final result' }).waitFor({ timeout: 60_000 });
  await isPlain(page, 'the finished overview');
  await openTab(page, 'Result');
  await page.getByRole('link', { name: 'Result page' }).click();
  await page.getByText('Elected: Grace.').waitFor();
  await page.getByText('its operator could have decrypted ballots').waitFor();
  await isPlain(page, 'the result');
  await page.getByText('Rankings were shuffled before decryption').waitFor();
  await readMinutes(page, 'Elected: Grace', 'its operator could have decrypted ballots', 'Rankings were shuffled');

  // No honest client seals an invalid ranking, so this one is put into the account that the gateway sends.
  const forged = await page.context().newPage();
  await forged.routeWebSocket('**/ws', (socket) => socket.close());
  await forged.route(`**/elections/${id}/results`, async (route) => {
    const result = await (await route.fetch()).json();
    await route.fulfill({ json: { ...result, accounts: result.accounts.map((account) => ({ ...account, invalid: 1 })) } });
  });
  await forged.goto(page.url());
  await forged.getByText('11 ballots, 0 blank, 1 invalid').waitFor();
  await forged.close();

  await page.goto(`/app/admin/new?from=${id}&step=rules`);
  assert.equal(await level(page, 'Secret').isChecked(), true, 'a copy keeps the level');
  assert.deepEqual(faults, []);
});

test('says what cannot be secret where it arises, and makes the vote open only when asked', async () => {
  const { page, faults } = office;
  const id = await rankedDraft(page, 'Shareholders', [
    'E-mail,Votes',
    'ann@example.org,1',
    'ben@example.org,2',
    'cem@example.org,1',
  ]);
  await page.getByText('Secret rankings need every voter to have exactly one vote').waitFor();
  await audit(page, 'weights with a ranking');
  await step(page, 'Checklist');
  await page.getByText('Secret rankings need every voter to have exactly one vote').waitFor();
  assert.equal(await button(page, 'Announce the election').getAttribute('aria-disabled'), 'true');

  await step(page, 'Questions');
  await chooseMethod(page, 'score');
  await page.getByLabel('Highest score').fill('100');
  await page.getByText('The ballot is too large to encrypt').waitFor();
  await openRule(page, 'Number of choices');
  await page.getByLabel('How many may each voter score?').fill('2');
  await page.getByRole('region', { name: 'Question 1' }).getByText('cannot limit how many options are scored').waitFor();
  await step(page, 'Rules');
  assert.equal(await level(page, 'Secret').isChecked(), true);
  assert.equal((await secrecyOf(id)).level, 'secret');
  await button(page, 'Make the vote open').click();
  await button(page, 'Save and continue').click();
  await page.getByText('Everything is ready').waitFor();
  assert.equal((await secrecyOf(id)).level, 'open');
  assert.deepEqual(faults, []);
});

test('lets the server be one of the trustees, but never decrypt alone under their name', async () => {
  const { page, faults } = office;
  const id = await rankedDraft(page, 'Council', ['E-mail', 'ann@example.org', 'ben@example.org', 'cem@example.org']);
  await step(page, 'Rules');
  await level(page, 'Secret, guarded by trustees').check();
  await page.getByLabel('Name of trustee 1').fill('Ann');
  await page.getByLabel('Make the server one of the trustees').check();
  await page.getByText('More settings for trustees').click();
  await page.getByLabel('Trustees needed to decrypt').fill('1');
  await page.getByText('The server could decrypt alone').first().waitFor();
  await page.getByLabel('Trustees needed to decrypt').fill('');
  await step(page, 'Checklist');
  await page.getByText('These trustees have not made their keys yet: Ann.').waitFor();
  const { level: guarded, short_ceremony: isShort, visits } = await secrecyOf(id);
  assert.deepEqual([guarded, isShort], ['guarded', true]);

  await page.goto(`/app/admin/${id}/edit?step=rules`);
  await page.getByText(new RegExp(`${visits} visits? to their page before the election`)).waitFor();
  assert.equal(await page.getByLabel('Make the server one of the trustees').isChecked(), true);
  assert.equal(await page.getByText('Use the key of an earlier election').count(), 0, 'no trustees have made a key yet');
  await audit(page, 'the server as a trustee');
  await level(page, 'Secret').check();
  await step(page, 'Checklist');
  await page.getByText('Everything is ready').waitFor();
  assert.equal((await secrecyOf(id)).level, 'secret');
  assert.deepEqual(faults, []);
});
