// Changes during voting: late voters, withdrawals and a voter who switches devices.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { audit } from './audit.mjs';
import { chooseMore, openTab } from './desk.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { addAdministrator, call, castVote, openElection, openWindow, PEOPLE, startSession, tokenOf, toReview, voted, voteFor } from './harness.mjs';

const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const CHAIR = { email: 'chair@example.org', password: 'correct horse battery staple' };

let app, token;
test.beforeAll(async ({ demo }) => {
  app = demo;
  token = await tokenOf(app.url, PEOPLE.admin);
  await addAdministrator(app.url, CHAIR);
});
test.afterAll(closeWindows);

const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);

test('a second person agrees to add who was forgotten, and everybody sees that it happened', async () => {
  const id = await openElection(app.url, token, { title: 'Board 2031', candidates: ['Ada', 'Bob'] }, [PEOPLE.alice]);
  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}/voters`);
  await page.getByRole('button', { name: 'Add a forgotten voter' }).click();
  await page.getByLabel('Email address or member number').fill('bob@example.com');
  await page.getByLabel('Full name').fill('Bob <b>Brown</b>');
  await page.getByLabel('Why were they not on the roll?').fill('Joined in May');
  await audit(page, 'somebody asks to add a voter');
  await page.getByRole('button', { name: 'Request approval' }).click();
  await page.getByText('Another organiser has to approve this.').first().waitFor();
  assert.equal(await page.getByRole('button', { name: 'Approve and add' }).count(), 0);

  const chair = await openPage(app.url, PHONE);
  await startSession(chair, CHAIR, `/app/admin/${id}`);
  await chair.getByText('admin@example.com wants to add a voter').waitFor();
  await chair.getByText('Bob <b>Brown</b> · bob@example.com').waitFor();
  await audit(chair, 'somebody is asked to agree');
  assert(await fits(chair));
  await chair.getByRole('button', { name: 'Approve and add' }).click();
  await chair.getByText('on the roll and can vote').first().waitFor();
  await chair.getByRole('link', { name: 'Send or show the link' }).waitFor();

  const stranger = await openPage(app.url, PHONE);
  await stranger.goto(`/app/elections/${id}`);
  await stranger.getByText('Added after the announcement').waitFor();
  await stranger.getByText('1 voter: “Joined in May”').waitFor();
  assert.equal(await stranger.getByText('Brown').count(), 0, 'who it is stays on the roll');
  await audit(stranger, 'an election to which a voter was added');
});

test('two people leave out who has died, voters are told on the ballot, and the result says so', async ({ browser }) => {
  const id = await openElection(app.url, token, { title: 'Board 2032', candidates: ['Ada', 'Bob', 'Cyd'] });
  const { page: alice } = await openWindow(browser, app.url);
  await startSession(alice, PEOPLE.alice);
  await toReview(alice, id, 'Ada');
  await alice.getByRole('button', { name: 'Cast my vote' }).click();
  await voted(alice);
  // Bob has selected Ada, but not cast his vote yet.
  const bob = await openPage(app.url, PHONE);
  await startSession(bob, PEOPLE.bob, `/app/elections/${id}/vote`);
  await bob.getByLabel('Ada', { exact: true }).check();

  const { page } = await openWindow(browser, app.url);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}`);
  await openTab(page, 'Ballot');
  await page.getByRole('button', { name: 'Withdraw a candidate' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Who can no longer be elected?').selectOption('Ada');
  await dialog.getByText('votes for them are not counted').waitFor();
  await dialog.getByRole('button', { name: 'Request approval' }).click();
  await dialog.getByText('Give a reason').waitFor();
  await dialog.getByLabel('Reason').fill('Ada has died & is missed');
  await audit(page, 'somebody asks to leave a candidate out');
  await dialog.getByRole('button', { name: 'Request approval' }).click();
  await page.getByText('Another organiser has to approve this.').first().waitFor();
  assert.equal(await page.getByRole('button', { name: 'Approve', exact: true }).count(), 0);

  const { page: chair } = await openWindow(browser, app.url, PHONE);
  await startSession(chair, CHAIR, `/app/admin/${id}`);
  await chair.getByText('admin@example.com wants to leave Ada out of the count').waitFor();
  await chair.getByRole('button', { name: 'Approve', exact: true }).click();
  const asked = chair.getByRole('dialog');
  await asked.getByText('It cannot be undone.').waitFor();
  await audit(chair, 'somebody is asked to agree that a candidate is left out');
  assert(await fits(chair));
  await asked.getByRole('button', { name: 'Leave out of the count' }).click();
  await chair.getByText('Ada is left out of the count.').first().waitFor();

  // The ballot shows the withdrawal without a reload, and clears the choice.
  await bob.getByRole('alert').getByText('Can no longer be elected: “Ada has died & is missed”').waitFor();
  const gone = bob.getByRole('radio', { name: /^Ada/ });
  assert.deepEqual([await gone.isDisabled(), await gone.isChecked()], [true, false]);
  await audit(bob, 'a ballot with a candidate who was left out');
  await voteFor(bob, 'Bob');

  await call(app.url, 'POST', `/elections/${id}/close`, {}, PEOPLE.admin);
  const { page: stranger } = await openWindow(browser, app.url, PHONE);
  await stranger.goto(`/app/elections/${id}/result`);
  await stranger.getByText('Ada: “Ada has died & is missed”').waitFor();
  await stranger.getByText('Elected: Bob', { exact: false }).first().waitFor();
  await stranger.getByRole('row', { name: /Ada 1 .* Withdrawn/ }).waitFor();
  await audit(stranger, 'a result without a candidate who was left out');
});

test('of two devices without a key, the first to cast counts', async ({ browser }) => {
  const id = await openElection(app.url, token, { title: 'Either device', candidates: ['Ada', 'Bob'] });
  const [phone, laptop] = [await openWindow(browser, app.url, PHONE), await openWindow(browser, app.url)];
  for (const { page } of [phone, laptop]) await startSession(page, PEOPLE.carol);
  await toReview(phone.page, id, 'Ada');
  await toReview(laptop.page, id, 'Bob');
  await castVote(phone.page);
  await voted(phone.page);
  await castVote(laptop.page);
  await laptop.page.getByText('already been cast in your name').first().waitFor();
  assert.equal((await call(app.url, 'GET', `/elections/${id}`)).ballots, 1);
  await phone.context.close();
  await laptop.context.close();
});

test('whoever looked at the ballot on the phone votes from the laptop', async ({ browser }) => {
  const id = await openElection(app.url, token, { title: 'Any device', candidates: ['Ada', 'Bob'] });
  // Only a voter who has a key already gets a new one at the review.
  const key = Buffer.from(generateKeyPairSync('ed25519').publicKey.export({ format: 'jwk' }).x, 'base64url').toString('hex');
  await call(app.url, 'POST', `/elections/${id}/key`, { key }, PEOPLE.alice);
  const [phone, laptop] = [await openWindow(browser, app.url, PHONE), await openWindow(browser, app.url)];
  for (const { page } of [phone, laptop]) await startSession(page, PEOPLE.alice);
  await toReview(phone.page, id, 'Ada');
  await toReview(laptop.page, id, 'Bob');
  // The phone shows an error, and lets the voter start again.
  await castVote(phone.page);
  await phone.page.getByText('You have switched to another device').waitFor();
  await audit(phone.page, 'a ballot that was left for another device');
  await castVote(laptop.page);
  await voted(laptop.page);
  assert.equal((await call(app.url, 'GET', `/elections/${id}`)).voted, 1);
  assert.deepEqual([...phone.faults, ...laptop.faults], []);
  await phone.context.close();
  await laptop.context.close();
});

test('where the last ballot counts, another device votes again', async ({ browser }) => {
  const id = await openElection(app.url, token, { title: 'Changed minds', candidates: ['Ada', 'Bob'], revote: 'last-counts' });
  for (const [options, choice] of [[PHONE, 'Ada'], [{}, 'Bob']]) {
    const { page, context } = await openWindow(browser, app.url, options);
    await startSession(page, PEOPLE.bob);
    await toReview(page, id, choice);
    await castVote(page);
    await voted(page);
    await context.close();
  }
  const election = await call(app.url, 'GET', `/elections/${id}`);
  assert.deepEqual([election.voted, election.ballots], [1, 2]);
});

test('voting goes on for longer, and a draft is thrown away', async () => {
  const id = await openElection(app.url, token, { title: 'A longer one', candidates: ['Ada', 'Bob'], timing: 'fixed' });
  const page = await openPage(app.url, PHONE);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}`);
  const voter = await openPage(app.url);
  await voter.goto(`/app/elections/${id}`);
  await voter.getByText(/20\d\d/).first().waitFor();
  await chooseMore(page, 'Extend voting');
  const dialog = page.getByRole('dialog');
  await dialog.getByText('Choose a time after the current closing time').waitFor();
  await dialog.getByLabel('Voting closes').fill('2098-05-04T18:00');
  await audit(page, 'voting goes on for longer');
  await dialog.getByRole('button', { name: 'Extend voting' }).click();
  await page.getByText('Voting has been extended.').first().waitFor();
  // The election's page shows the new closing time without a reload.
  await voter.getByText(/2098/).first().waitFor();

  const { id: draft } = await call(app.url, 'POST', '/elections', { title: 'Thrown away', candidates: ['Ada'], secrecy: 'open', start_date: '2098-01-01T00:00:00Z', end_date: '2098-01-02T00:00:00Z' }, PEOPLE.admin);
  await page.goto(`/app/admin/${draft}`);
  await chooseMore(page, 'Delete the draft');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete the draft' }).click();
  await page.waitForURL('**/app/admin/elections');
  await page.getByRole('link', { name: 'A longer one', exact: true }).waitFor();
  assert.equal(await page.getByText('Thrown away').count(), 0);
});
