// An election that two servers guard, from the editor to an objection, as its organiser, a member and the scrutineer see it.
import assert from 'node:assert/strict';
import { expect } from '@playwright/test';
import { auditLayout } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import {
  applicationAt,
  button,
  call,
  callWithToken,
  castVote,
  linksOf,
  openDetails,
  openWindow,
  PEOPLE,
  pressAndConfirm,
  runVoting,
  startApp,
  startSession,
  testSeal,
  tokenOf,
  toLastPage,
  verifyEverything,
  voted,
} from './harness.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };
const [HOME, PARTNER] = ['Hillside Chess Club', 'Riverside Rowing Club'];
const TITLE = 'Treasurer 2030';
const MEMBERS = ['ann@example.org', 'ben@example.org', 'cem@example.org'];

test.afterAll(closeWindows);

const sees = (page, text) => page.getByText(text).first().waitFor({ timeout: 60_000 });

/** Sets an election up without touching its level of secrecy, opens it, and returns its id. */
async function openInEditor(page) {
  await startSession(page, PEOPLE.admin, '/app/admin/new');
  await page.getByLabel('Title').fill(TITLE);
  await button(page, 'Continue').click();
  await page.getByLabel('The question').fill('Who keeps the books?');
  for (const [place, name] of ['Ada', 'Grace'].entries())
    await page.getByLabel(`Candidate ${place + 1}`, { exact: true }).fill(name);
  await button(page, 'Save and continue').click();
  await page.getByLabel(/^By hand/).check();
  await button(page, 'Save and continue').click();
  await page.getByLabel('A list of voters').fill(['E-mail', ...MEMBERS].join('\n'));
  await button(page, `Add ${MEMBERS.length} voters`).click();
  await sees(page, `Voters 1 to ${MEMBERS.length}`);
  await button(page, 'Save and continue').click();
  await page.getByRole('radio', { name: new RegExp(PARTNER), checked: true }).waitFor();
  await button(page, 'Save and continue').click();
  await pressAndConfirm(page, 'Announce the election');
  await pressAndConfirm(page, 'Open voting');
  await page.locator('.chip', { hasText: 'Open' }).waitFor();
  return new URL(page.url()).pathname.split('/')[3];
}

/** Waits for a mail in the partner's outbox with a link to this page, and returns the link's path. */
async function mailedPath(url, to, page) {
  const token = await tokenOf(url, PEOPLE.admin);
  const read = (path) => callWithToken(url, token, 'GET', path);
  let path;
  await expect(async () => {
    const mails = (await read('/outbox')).mails.filter((mail) => mail.to === to);
    const texts = await Promise.all(mails.map(async ({ id }) => (await read(`/outbox/${id}`)).text));
    [path] = new RegExp(`${page}#\\S+`).exec(texts.join('\n'));
  }).toPass({ timeout: 90_000 });
  return path;
}

test('guards an election with a partner, whose pages check it and take an objection', async ({ browser, defer }) => {
  const home = await startApp('--partner');
  defer(home.stop);
  const { url: partnerUrl } = (await call(home.gatewayUrl, 'GET', '/partner', undefined, PEOPLE.admin)).partner;
  const partner = await applicationAt(partnerUrl);
  defer(partner.stop);
  const office = await openWindow(browser, home.url);
  const voter = await openWindow(browser, home.url, PHONE);
  const { page, faults } = await openWindow(browser, partner.url, PHONE);
  const asked = new Set();
  page.on('request', (request) => asked.add(new URL(request.url()).origin));

  // An invitation to become a partner is meant to be pasted, but somebody may open it.
  await voter.page.goto('/app/partner#secret');
  await button(voter.page, 'Copy the link').waitFor();
  await expect(voter.page).toHaveURL('/app/partner');
  await auditLayout(voter.page, 'an opened invitation');

  const id = await openInEditor(office.page);
  const guarded = `/app/guarded/${id}`;
  await page.goto(await mailedPath(partnerUrl, 'scrutineer@example.com', `${guarded}/list`));
  await sees(page, MEMBERS[0]);
  await auditLayout(page, 'the list of addresses');
  await button(page, 'Approve these addresses').click();
  await sees(page, 'may write to them');
  const list = page.url();

  const links = await linksOf(home.gatewayUrl, await tokenOf(home.gatewayUrl, PEOPLE.admin), id);
  const [own, ...others] = MEMBERS.map((member) => `/vote/${id}#${links.find(({ email }) => email === member).code}`);
  await voter.page.goto(own);
  await voter.page.getByLabel('Grace').check();
  await toLastPage(voter.page);
  await testSeal(voter.page);
  const seal = await voter.page.locator(`a[href^="${partnerUrl}${guarded}/check#"]`).getAttribute('href');
  await page.goto(seal.slice(partnerUrl.length));
  await page.getByRole('region', { name: 'This ballot contained:' }).getByText('Grace').waitFor();
  await auditLayout(page, 'the test of the seal');

  await button(voter.page, 'Vote now').click();
  await castVote(voter.page);
  await voted(voter.page);
  await sees(voter.page, `${PARTNER} has this ballot too.`);
  const code = await voter.page.locator('[data-code]').getAttribute('data-code');
  for (const path of others) await runVoting(home.gatewayUrl, ['vote', home.gatewayUrl + path, '--choice', 'Ada', '--yes']);
  await pressAndConfirm(office.page, 'Close voting');

  // It is for members only, and the test of the seal has left no pass behind.
  await page.goto(guarded);
  await sees(page, 'cannot show this election');
  const { page: withPass } = await call(home.gatewayUrl, 'GET', `/elections/${id}/partner`, undefined, PEOPLE.admin);
  await page.goto(withPass.slice(partnerUrl.length));
  // So few ballots say much about each other, and their result is held back at both servers.
  await sees(page, `${HOME} has not published the result`);
  assert.equal(await button(page, 'Verify everything').count(), 0);
  await pressAndConfirm(office.page, 'Publish the result');
  await office.page.locator('.chip', { hasText: 'Final result' }).waitFor({ timeout: 60_000 });

  await verifyEverything(voter.page, id);
  await sees(voter.page, `its partner, ${PARTNER}, so neither`);
  assert.doesNotMatch(await voter.page.locator('main').innerText(), /trustee/i);

  await page.goto(await mailedPath(partnerUrl, MEMBERS[1], `${guarded}/notice`));
  await sees(page, '1 ballot was cast online in your name.');
  await auditLayout(page, 'the notice');
  await button(page, 'That was not me').click();
  await sees(page, 'does not remove or add a ballot');

  await page.goto(guarded);
  await sees(page, `${HOME} runs this election.`);
  await sees(page, 'Elected: Ada.');
  await sees(page, '1 member has objected');
  await page.getByLabel('Ballot code').fill(code);
  await button(page, 'Check').click();
  await sees(page, `${PARTNER} has this ballot`);
  await button(page, 'Verify everything').click();
  await sees(page, 'This page shows the same totals and the same winners.');
  await openDetails(page);
  await auditLayout(page, 'the partner’s page');

  await page.goto(list);
  await page.getByRole('region', { name: '1 member has objected' }).getByText(MEMBERS[1]).waitFor();
  assert.deepEqual([...asked], [partner.url], 'the partner’s pages ask no other server');
  assert.equal(await page.evaluate(() => localStorage.getItem('voting.genesis')), null, 'and pin no genesis');
  assert.deepEqual([...office.faults, ...voter.faults, ...faults], []);
});
