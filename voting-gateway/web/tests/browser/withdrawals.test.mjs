// Withdrawals and corrections that come at an awkward moment: during the count, or while a voter has no signal.
//
//   SHOTS  a folder for pictures of each page
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { addAdministrator, addPerson, button, call, heading, runVoting, startSession, toLastPage, voted } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { PHONE, press, shows } from './meeting.mjs';
import { officeAt } from './office.mjs';
import { loadPackage } from './package.mjs';

const CHAIR = { email: 'withdrawals-chair@example.org', password: 'correct horse battery staple' };
const TELLER = { email: 'withdrawals-teller@example.org', password: 'correct horse battery staple' };
const ROLL = [1, 2, 3, 4, 5].map((number) => ({ email: `voter${number}@example.org`, name: `Voter ${number}` }));
const WAITING = 'A request to withdraw a candidate is still open';
const DONE = 'There is nothing more to do.';
const key = join(temporaryFolder('withdrawals'), 'trustee.key');

let app, office;

test.beforeAll(async ({ demo }) => {
  app = demo;
  office = await officeAt(app.url);
  await addAdministrator(app.url, CHAIR);
});
test.afterAll(closeWindows);

const voting = (...args) => runVoting(app.url, args);
const askToWithdrawAda = (id) => office.api('POST', `/elections/${id}/withdrawals`, { option: 0, reason: 'Has moved away' });
const agree = (id) => call(app.url, 'POST', `/elections/${id}/withdrawals/1/agree`, {}, CHAIR);

async function look(page, name) {
  await audit(page, name);
  if (!process.env.SHOTS) return;
  for (const viewport of [{ width: 1280, height: 800 }, PHONE.viewport]) {
    await page.setViewportSize(viewport);
    await page.screenshot({ path: join(process.env.SHOTS, `${name}-${viewport.width}.png`), fullPage: true });
  }
}

/** Opens an election for the chair, and returns it with the first voter's phone on its ballot. */
async function openBallot(rules) {
  const id = await office.open(await office.draft('Chair', { candidates: ['Ada', 'Bob', 'Cyd'], ...rules }, ROLL));
  const links = await office.links(id);
  const page = await openPage(app.url, PHONE);
  await page.goto(links[ROLL[0].email]);
  await page.getByLabel('Ada', { exact: true }).check();
  return { id, page };
}

test('a teller and a trustee learn that a request is open, and the trustee’s page waits for its answer', async () => {
  const trustee = { name: 'Ann', key: JSON.parse(await voting('trustee', 'keygen', key, '--output', 'json')).public_key };
  const sealing = { threshold: 1, min_ballots: 3, trustees: [trustee] };
  const id = await office.draft('Treasurer', { candidates: ['Ada', 'Bob', 'Cyd'], paper: 'paper-wins', sealing }, ROLL);
  await addPerson(app.url, TELLER, 'organiser');
  await office.api('PUT', `/elections/${id}/helpers`, { helpers: [], tellers: [TELLER.email] });
  await office.open(id, () => voting('trustee', 'ceremony', id, '--key', key, '--yes'));
  const links = await office.links(id);
  for (const { email } of ROLL.slice(0, 3)) await voting('vote', app.url + links[email], '--choice', 'Ada');
  await office.api('POST', `/elections/${id}/paper/mark`, { labels: ROLL.slice(3).map(({ email }) => email) });
  await office.api('POST', `/elections/${id}/close`);
  await office.api('POST', `/elections/${id}/paper/settle`, {});
  await office.api('PUT', `/elections/${id}/paper/figures/0`, { valid: 2, blank: 0, invalid: 0, votes: [0, 2, 0] });
  await askToWithdrawAda(id);
  assert.equal((await call(app.url, 'GET', `/elections/${id}/secrecy`)).withdrawal_pending, undefined, 'the public is not told');

  const teller = await openPage(app.url, PHONE);
  await startSession(teller, TELLER, `/app/admin/${id}`);
  await teller.getByLabel('Bob', { exact: true }).fill('2');
  await press(teller, 'Review the figures');
  await shows(teller.getByRole('dialog'), WAITING);
  await look(teller, 'teller');
  await press(teller, 'Submit the figures');
  await shows(teller, 'The paper ballots have been counted.');

  const page = await openPage(app.url, PHONE);
  await page.goto(`/app/trustee/${id}`);
  await page.getByLabel('Your key file', { exact: true }).setInputFiles(key);
  await shows(page, WAITING);
  await button(page, 'Continue without waiting').waitFor();
  await look(page, 'trustee');
  await agree(id);
  await page.getByText('The votes have been counted.').waitFor({ timeout: 60_000 });
  const { contests } = await office.api('GET', `/elections/${id}/results`);
  assert.equal(contests[0].options.find(({ elected }) => elected).name, 'Bob');
});

test('a secret ballot that has waited for the network is cast, and its receipt says what does not count', async () => {
  const { id, page } = await openBallot({ secrecy: 'secret' });
  await toLastPage(page);
  await page.context().setOffline(true);
  await button(page, 'Cast my vote').click();
  await heading(page, 'Casting your vote');
  await askToWithdrawAda(id);
  await agree(id);
  // The signal is good enough for the ballot, but not for the news.
  const news = (url) => url.pathname === `/elections/${id}`;
  await page.route(news, (route) => route.abort());
  await page.context().setOffline(false);
  await voted(page);
  await page.getByText(DONE).waitFor({ state: 'hidden' });
  assert.equal(await page.getByText('You can change your vote').count(), 0);
  await page.unroute(news);
  await shows(page.getByRole('alert'), 'Can no longer be elected');
  assert.equal((await office.api('GET', `/elections/${id}`)).voted, 1);
  await look(page, 'receipt');
  await shows(page.getByRole('alert'), 'If you chose Ada, that choice is not counted.');
  assert.equal(await page.getByText(DONE).count(), 0);
});

for (const isLive of [true, false]) {
  test(`a receipt does not say that all is done while a withdrawal is on its way (live updates: ${isLive})`, async () => {
    const { id, page } = await openBallot({ secrecy: 'secret' });
    const news = (url) => url.pathname === `/elections/${id}`;
    const signal = Promise.withResolvers();
    if (!isLive) {
      await page.routeWebSocket(/\/ws$/, (socket) => socket.close());
      await page.reload();
    }
    await heading(page, 'Chair');
    await page.route(news, (route) => signal.promise.then(() => route.continue()));
    const asked = page.waitForRequest((request) => news(new URL(request.url())));
    await toLastPage(page);
    await askToWithdrawAda(id);
    await agree(id);
    await asked;
    await press(page, 'Cast my vote');
    await voted(page);
    await look(page, `stalled-${isLive}`);
    assert.equal(await page.getByText(DONE).count(), 0);
    signal.resolve();
    await shows(page.getByRole('alert'), 'If you chose Ada, that choice is not counted.');
  });
}

test('a receipt that has missed nothing says at once that all is done', async () => {
  const { id, page } = await openBallot({ secrecy: 'secret' });
  await toLastPage(page);
  await page.route(
    (url) => url.pathname === `/elections/${id}`,
    () => undefined,
  );
  await press(page, 'Cast my vote');
  await shows(page, DONE);
});

test('a receipt names the question of a withdrawal, and does not say that a ballot counts once paper has replaced it', async () => {
  const options = ['Ada', 'Bob', 'Cyd'].map((name) => ({ name }));
  const contests = ['Chair', 'Treasurer'].map((title) => ({ title, method: 'plurality', options }));
  const { id, page } = await openBallot({ candidates: undefined, contests, secrecy: 'open', paper: 'paper-wins' });
  await press(page, 'Continue');
  await heading(page, 'Treasurer');
  await page.getByLabel('Ada', { exact: true }).check();
  await toLastPage(page);
  await press(page, 'Cast my vote');
  await voted(page);
  await askToWithdrawAda(id);
  await agree(id);
  await page.reload();
  await shows(page, 'If you chose Ada (Chair), that choice is not counted. Any other choices still count.');
  await look(page, 'two-questions');

  await office.api('POST', `/elections/${id}/paper/mark`, { labels: [ROLL[0].email] });
  await office.api('POST', `/elections/${id}/close`);
  await office.api('POST', `/elections/${id}/paper/settle`, {});
  await page.reload();
  await shows(page, 'Can no longer be elected');
  await look(page, 'replaced-by-paper');
  assert.equal(await page.getByText('still count').count(), 0);
});

test('a phone in a meeting names the question of a withdrawal', async () => {
  const { id } = await office.api('POST', '/meetings', { title: 'Club night' });
  const chair = (path, body = {}) => office.api('POST', `/meetings/${id}${path}`, body);
  await office.api('POST', `/elections/${id}/voters`, { voters: ROLL });
  await chair('/open');
  for (const { email } of ROLL) await chair('/check-in', { label: email });
  const options = ['Ada', 'Bob', 'Cyd'].map((name) => ({ name }));
  const contests = ['Chair', 'Treasurer'].map((title) => ({ title, method: 'plurality', options }));
  const vote = await chair('/votes', { title: 'Board', contests, secret: false });
  const page = await openPage(app.url, PHONE);
  await page.goto((await office.links(id))[ROLL[0].email]);
  for (const at of contests.keys()) await page.getByLabel('Ada', { exact: true }).nth(at).check();
  await press(page, 'Cast my vote');
  await shows(page, 'You have voted');
  await askToWithdrawAda(vote.id);
  await agree(vote.id);
  await shows(page.getByRole('alert'), 'If you chose Ada (Chair), that choice is not counted.');
  await look(page, 'meeting-phone');
});

test('a meeting’s vote that waits for the answer to a request does not hold up the next one', async () => {
  const meetingKey = `${key}.meeting`;
  const trustee = { name: 'Ann', key: JSON.parse(await voting('trustee', 'keygen', meetingKey, '--output', 'json')).public_key };
  const trustees = { threshold: 1, min_ballots: 3, trustees: [trustee] };
  const { id } = await office.api('POST', '/meetings', { title: 'Annual meeting', trustees });
  const chair = (path, body = {}) => office.api('POST', `/meetings/${id}${path}`, body);
  await office.api('POST', `/elections/${id}/voters`, { voters: ROLL });
  await chair('/announce');
  await voting('trustee', 'ceremony', id, '--key', meetingKey, '--yes');
  await office.until(id, ({ sealing }) => sealing.ceremony === 'done');
  await chair('/open');
  const { Choice, Client } = await loadPackage();
  const links = await office.links(id);
  const members = await Promise.all(ROLL.slice(0, 3).map(({ email }) => new Client(app.url).asMember(app.url + links[email])));
  for (const member of members) await member.checkIn();
  const options = ['Ada', 'Bob', 'Cyd'].map((name) => ({ name }));
  const votes = [];
  for (const title of ['Secretary', 'Treasurer']) {
    const vote = await chair('/votes', { contests: [{ title, method: 'plurality', options }], secret: true });
    for (const member of members) await (await member.voter(vote.id)).cast([Choice.one('Bob')]);
    await chair(`/votes/${vote.id}/close`);
    votes.push(vote.id);
  }
  const [held, next] = votes;
  await askToWithdrawAda(held);

  const page = await openPage(app.url, PHONE);
  await page.goto(`/app/trustee/${id}`);
  await page.getByLabel('Your key file', { exact: true }).setInputFiles(meetingKey);
  await press(page, 'Use my key for this meeting');
  await office.until(next, ({ phase }) => phase !== 'closed');
  await shows(page, WAITING);
  await look(page, 'meeting-trustee');
  assert.equal((await office.api('GET', `/elections/${held}`)).phase, 'closed');
  await agree(held);
  await page.getByText('2 secret votes have been counted.').waitFor({ timeout: 60_000 });
});

test('a correction is shown although no script loads', async () => {
  const { id, page } = await openBallot({ secrecy: 'open' });
  await page.route('**/assets/*.js', (route) => route.abort());
  await office.api('POST', `/elections/${id}/corrections`, { place: 'question', question: 0, corrected: 'Chair of the board' });
  await heading(page, 'Chair of the board');
  await look(page, 'correction');
  await shows(page.getByRole('alert'), '“Chair” → “Chair of the board”');
});

for (const secrecy of ['open', 'secret']) {
  test(`the review does not reload until scripts load again (${secrecy})`, async () => {
    const { page } = await openBallot({ secrecy });
    let loads = 0;
    page.on('domcontentloaded', () => loads++);
    const scripts = '**/assets/*.js';
    await page.route(scripts, (route) => route.abort());
    await button(page, 'Continue').click();
    const stopped = button(page, 'Try again').or(page.getByRole('heading', { name: 'This page did not load' }));
    await stopped.waitFor();
    const probe = page.waitForEvent('requestfailed', (request) => request.method() === 'HEAD');
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await probe;
    await stopped.waitFor();
    await look(page, `unloaded-${secrecy}`);
    assert.equal(loads, 0);

    await page.unroute(scripts);
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await button(page, 'Cast my vote').and(page.locator(':not([aria-disabled=true])')).waitFor();
    await shows(page, 'Ada');
  });
}
