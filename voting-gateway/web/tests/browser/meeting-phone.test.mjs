// A member's side of a meeting: the phone, the shared tablet, and proxies there and in an ordinary election.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { castVote, sticksOut, testSeal, voted } from './harness.mjs';
import { officeAt } from './office.mjs';

let app, office;
test.beforeAll(async ({ demo }) => {
  app = demo;
  office = await officeAt(app.url);
});

const POLL_MS = 100;
const NAMES = ['Ada', 'Bob', 'Cem', 'Dee', 'Eva'];
const labelOf = (name) => `${name.toLowerCase()}@example.org`;
const VOTERS = NAMES.map((name) => ({ email: labelOf(name), name }));

async function announce(title) {
  const { id } = await office.api('POST', '/meetings', { title, proxies: { most_held: 2 } });
  await office.api('POST', `/elections/${id}/voters`, { voters: VOTERS });
  while ((await office.api('POST', `/meetings/${id}/announce`)).phase !== 'scheduled') await pause(POLL_MS);
  const links = await office.links(id);
  const post = (path, body) => office.api('POST', `/meetings/${id}${path}`, body);
  return {
    id,
    post,
    linkOf: (name) => links[labelOf(name)],
    codeOf: (name) => links[labelOf(name)].split('#')[1],
    checkIn: (name) => post('/check-in', { label: labelOf(name) }),
    ask: async (title, rules, contest = { motion: true }) =>
      (await post('/votes', { contests: [{ title, ...contest }], ...rules })).id,
    async close(vote) {
      await post(`/votes/${vote}/close`, {});
      await office.until(vote, ({ phase }) => phase === 'published');
    },
  };
}

async function countOf(vote) {
  const [{ options }] = (await office.api('GET', `/elections/${vote}/results`)).contests;
  return Object.fromEntries(options.map(({ name, votes }) => [name, votes]));
}

/** Opens a phone that notes in `window.said` what screen readers are told. */
async function phoneAt(path) {
  const phone = await openPage(app.url, { viewport: { width: 360, height: 740 } });
  await phone.context().addInitScript(() => {
    window.said = new Set();
    const note = () => window.said.add(document.querySelector('.frame > [role=status].visually-hidden')?.textContent);
    new MutationObserver(note).observe(document, { subtree: true, childList: true, characterData: true });
  });
  await phone.goto(path);
  return phone;
}

async function hears(page, text) {
  while (!(await page.evaluate((wanted) => window.said.has(wanted), text))) await pause(POLL_MS);
}
const sees = (page, text) => page.locator('main').getByText(text, { exact: true }).waitFor();
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const tick = (within, name) => within.getByRole('radio', { name, exact: true }).check();

async function grant(page, name) {
  await page.getByText('Ask another member to vote for you').click();
  await page.getByLabel('Their name').fill(name);
  await press(page, `Give my proxy to ${name}`);
}

test('a member votes ahead, checks in, casts in two taps, catches up, and keeps the receipts', async () => {
  const meeting = await announce('Annual meeting');
  const early = await meeting.ask(
    'Chair',
    { when: 'ahead', secret: false },
    { method: 'instant-runoff', options: [{ name: 'North' }, { name: 'South' }] },
  );
  const page = await phoneAt(meeting.linkOf('Ada'));
  await sees(page, 'The meeting has not started yet');
  assert.equal(new URL(page.url()).pathname, `/app/meetings/${meeting.id}`);
  await page.getByRole('region', { name: 'Vote early' }).getByText('Chair', { exact: true }).click();
  await sees(page, 'This vote is by name');
  await press(page, 'Cast my vote');
  await sees(page, 'Choose an answer to continue.');
  await page.getByRole('button', { name: /South/ }).click();
  await press(page, 'Cast my vote');
  await sees(page, 'You have voted');

  await meeting.post('/open');
  await press(page, 'Check in');
  await sees(page, 'Waiting for the next vote');
  await hears(page, 'You have checked in.');
  await meeting.post(`/votes/${early}/open`, {});
  await meeting.close(early);
  assert.equal((await countOf(early)).South, 1);

  // The others only attend: a secret vote needs enough entitled members.
  for (const name of NAMES.slice(1)) await meeting.checkIn(name);
  const budget = await meeting.ask('Approve the budget', { secret: true });
  await tick(page, 'For');
  assert.equal(await page.getByText('This vote is by name').count(), 0);
  await hears(page, 'Voting is open: Approve the budget');
  await audit(page, 'the question');
  assert.deepEqual(await sticksOut(page), []);

  // The phone commits to a ballot before it knows whether that will be tested or cast.
  const shownCode = () => page.getByRole('region', { name: 'Approve the budget' }).locator('[data-code]').getAttribute('data-code');
  const tested = await shownCode();
  await testSeal(page);
  await press(page, 'Vote now');
  await sees(page, 'This ballot’s code');
  const sealed = await shownCode();
  assert.notEqual(sealed, tested);
  await press(page, 'Cast my vote');
  await sees(page, 'You have voted');
  assert.equal((await office.api('GET', `/ballots/${sealed}`)).status, 'final');

  await page.context().setOffline(true);
  await meeting.post(`/votes/${budget}/cancel`, { reason: 'Withdrawn' });
  const fees = await meeting.ask('Raise the fees', { secret: false });
  await page.context().setOffline(false);
  await page.getByRole('heading', { name: 'Raise the fees' }).waitFor();
  await tick(page, 'Against');

  // The ballot is recorded, but the phone never hears of it and is reloaded.
  await page.route('**/ballots/**', (route) => route.abort());
  await page.route('**/votes/*', async (route) => {
    await route.fetch();
    await route.abort();
  });
  await press(page, 'Cast my vote');
  await sees(page, 'We don’t know yet whether your vote has arrived');
  await office.until(fees, (vote) => vote.voted === 1);
  await meeting.close(fees);
  await page.unrouteAll();
  await page.reload();
  await page.getByRole('region', { name: 'Raise the fees' }).getByText('Your receipt').click();
  await sees(page, 'This browser has checked the proof.');
  assert.deepEqual(await countOf(fees), { For: 0, Against: 1 });

  const older = page.getByRole('region', { name: 'Earlier votes' });
  await older.getByText('Approve the budget').click();
  await older.getByText('Your receipt').click();
  await older.getByText('This browser has checked the proof.').waitFor();
  await audit(page, 'results and receipts');

  await press(page, 'Check out');
  await page.getByRole('button', { name: 'Check in' }).waitFor();
  await meeting.ask('Adjourn', { secret: false });
  await sees(page, 'You were not checked in when it opened.');
  await page.getByText('Show my code at the door').click();
  await meeting.post('/check-in', { code: await page.locator('main p.mono').innerText() });
  await sees(page, 'You are checked in.');
});

test('a phone that is used while the server is out of reach catches up by itself', async () => {
  const meeting = await announce('Stormy night');
  await meeting.post('/open');
  for (const name of NAMES) await meeting.checkIn(name);
  const page = await phoneAt(meeting.linkOf('Ada'));
  await sees(page, 'Waiting for the next vote');
  // Unlike a phone that goes offline, this one gets no event when the outage ends.
  let isDown = false;
  await page.route('**/*', (route) => (isDown ? route.abort() : route.continue()));
  async function tickInOutage(title, secret) {
    const vote = await meeting.ask(title, { secret });
    await page.getByRole('region', { name: title }).getByRole('radio').first().waitFor();
    isDown = true;
    await tick(page, 'For');
    return vote;
  }
  async function castInOutage(title, secret) {
    const vote = await tickInOutage(title, secret);
    await press(page, 'Cast my vote');
    await sees(page, 'Your vote has not been sent yet');
    return vote;
  }

  // This is the phone's first ballot, so it has not used any of the code for sealing yet.
  const [roof] = await Promise.all([
    tickInOutage('Mend the roof', true),
    page.waitForEvent('requestfailed', (request) => request.url().endsWith('/proof')),
  ]);
  isDown = false;
  await sees(page, 'This ballot’s code');
  await press(page, 'Cast my vote');
  await sees(page, 'You have voted');
  await meeting.post(`/votes/${roof}/cancel`, { reason: 'Withdrawn' });

  const pump = await castInOutage('Buy a pump', false);
  isDown = false;
  await sees(page, 'You have voted');
  await meeting.close(pump);
  assert.deepEqual(await countOf(pump), { For: 1, Against: 0 });

  const late = await castInOutage('Move uphill', true);
  await meeting.post(`/votes/${late}/close`, {});
  isDown = false;
  await sees(page, 'Voting closed before your ballot arrived.');
});

test('a holder casts one ballot for each member, the same or not, until a proxy is revoked', async () => {
  const meeting = await announce('Owners’ meeting');
  const bob = await phoneAt(meeting.linkOf('Bob'));
  await grant(bob, 'Ada');
  await bob.getByRole('button', { name: 'Revoke my proxy' }).waitFor();
  await office.api('POST', `/elections/${meeting.id}/proxies`, { member: labelOf('Cem'), holder: labelOf('Ada') });
  const dee = await phoneAt(meeting.linkOf('Dee'));
  await grant(dee, 'Ada');
  await sees(dee, 'This member cannot hold any more proxies. Choose someone else.');

  await meeting.post('/open');
  await meeting.checkIn('Ada');
  const ada = await phoneAt(meeting.linkOf('Ada'));
  const roof = await meeting.ask('Mend the roof', { secret: true });
  await sees(ada, 'Only 1 person can vote, so the result would show how they voted.');
  await tick(ada, 'For');
  await press(ada, 'Cast 3 ballots');
  await sees(ada, 'You have also voted on behalf of Bob, Cem.');
  await sees(ada, 'Receipt for Cem');
  await meeting.post(`/votes/${roof}/close`, {});
  await hears(ada, 'The result is held back: Mend the roof');
  await meeting.post(`/votes/${roof}/announce`, {});
  await sees(ada, 'Carried.');
  await hears(ada, 'The result is ready: Mend the roof');
  assert.deepEqual(await countOf(roof), { For: 3, Against: 0 });

  await press(bob, 'Revoke my proxy');
  await sees(bob, 'Ask another member to vote for you');
  const lift = await meeting.ask('Build a lift', { secret: false });
  await ada.getByLabel('Vote the same way for everyone').uncheck();
  await tick(ada.getByRole('region', { name: 'Your own ballot' }), 'For');
  await tick(ada.getByRole('region', { name: 'Ballot for Cem' }), 'Against');
  await audit(ada, 'separate ballots');
  await press(ada, 'Cast 2 ballots');
  await sees(ada, 'You have also voted on behalf of Cem.');
  await meeting.close(lift);
  const { members } = await office.api('GET', `/meetings/${meeting.id}/votes/${lift}/names`);
  const named = members
    .filter(({ choices }) => choices.length > 0)
    .map(({ name, by_proxy, choices }) => [name, by_proxy, ...choices]);
  assert.deepEqual(named.sort(), [
    ['Ada', false, 'For'],
    ['Cem', true, 'Against'],
  ]);
});

test('a shared tablet forgets each voter, who can go on voting on their phone', async () => {
  const meeting = await announce('Club night');
  await meeting.post('/open');
  const phone = await phoneAt(`/app/meetings/${meeting.id}`);
  await phone.getByLabel('Access code').fill(meeting.codeOf('Ada'));
  await phone.keyboard.press('Enter');
  await press(phone, 'Check in');
  await sees(phone, 'You are checked in.');
  await meeting.checkIn('Bob');
  const boat = await meeting.ask('Buy a boat', { secret: false });

  const tablet = await phoneAt(`/app/meetings/${meeting.id}/tablet`);
  await tablet.clock.install();
  const field = tablet.getByLabel('Access code');
  const vote = async (name, answer) => {
    assert.equal(await field.inputValue(), '');
    await field.fill(meeting.codeOf(name));
    await field.press('Enter');
    await tablet.getByRole('radio', { name: answer, exact: true }).waitFor();
    assert.equal(await tablet.getByRole('radio', { checked: true }).count(), 0);
    await tick(tablet, answer);
    await press(tablet, 'Cast my vote');
    await sees(tablet, 'You have voted');
  };
  await vote('Ada', 'For');
  await press(tablet, 'Finish');
  await vote('Bob', 'Against');
  await sees(tablet, 'You will be signed out after 20 seconds without activity.');
  while (!(await field.isVisible())) await tablet.clock.fastForward(20_000);

  const stored = await tablet.evaluate(async () => [
    ...Object.keys(localStorage),
    ...Object.keys(sessionStorage),
    ...(await indexedDB.databases()).map(({ name }) => name),
  ]);
  assert.deepEqual(
    stored.filter((name) => !/genesis|device/.test(name)),
    [],
  );
  assert.deepEqual(await tablet.context().cookies(), []);
  await meeting.close(boat);
  assert.deepEqual(await countOf(boat), { For: 1, Against: 1 });

  await phone.locator('main').getByText('Result', { exact: true }).waitFor();
  await meeting.post(`/votes/${boat}/repeat`, { keep: 'all' });
  await tick(phone, 'For');
  await press(phone, 'Cast my vote');
  await sees(phone, 'You have voted');
});

test('in an ordinary election, a holder votes for a member, whose own ballot replaces that one', async () => {
  const id = await office.open(
    await office.draft('Treasurer', { secrecy: 'open', revote: 'first-counts', proxies: { most_held: 1 } }, VOTERS),
  );
  const links = await office.links(id);
  const cem = await phoneAt(links[labelOf('Cem')]);
  await cem.getByRole('link', { name: 'Ask another member to vote for you' }).click();
  await cem.getByRole('heading', { name: 'Proxies' }).waitFor();
  await grant(cem, 'Dee');
  await cem.getByRole('button', { name: 'Revoke my proxy' }).waitFor();

  const dee = await phoneAt(links[labelOf('Dee')]);
  await dee.getByRole('link', { name: 'Cast the ballot for the member you represent' }).click();
  await sees(dee, 'You are voting on behalf of Cem.');
  await tick(dee, 'Ada');
  await audit(dee, 'a ballot by proxy');
  await press(dee, 'Cast this ballot');
  await sees(dee, 'You have voted on behalf of Cem');

  await cem.reload();
  await sees(cem, 'Your proxy has voted for you. If you vote here, your ballot replaces theirs.');
  await cem.getByRole('link', { name: 'Vote', exact: true }).click();
  await tick(cem, 'Bob');
  await castVote(cem);
  await voted(cem);
  await office.api('POST', `/elections/${id}/close`);
  await office.until(id, ({ phase }) => phase === 'tallied' || phase === 'published');
  assert.deepEqual(await countOf(id), { Ada: 0, Bob: 1 });
});
