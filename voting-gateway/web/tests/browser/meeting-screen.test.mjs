// A meeting as the hall sees it on the projector, and as its minutes record it. The chair and the members use the API.
//
//   SHOTS  a folder for a picture of each page
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { applicationAt, freePort, openWindow, PEOPLE, startOn, startSession, sticksOut } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { readMinutes } from './minutes.mjs';
import { officeAt } from './office.mjs';
import { loadPackage } from './package.mjs';

const PROJECTOR = { viewport: { width: 1920, height: 1080 } };
const PHONE = { viewport: { width: 390, height: 844 } };

const labelOf = (member) => `member${member}@example.org`;
const ROLL = Array.from({ length: 12 }, (_, at) => ({ email: labelOf(at + 1), name: `Member ${at + 1}` }));
const [HOLDER, ABSENT] = [1, 12];
/** The eight ballots of each vote: those of members 1 to 7, and the one that the holder casts by proxy. */
const BALLOTS = [1, 2, 3, 4, 5, 6, 7, ABSENT];

const FEE = 'Raise the annual fee to 60 euros';
const CHAIR = 'Who is to chair the board?';
const UNUSED = 'Sell the boathouse';

const folder = temporaryFolder('screen');
const data = join(folder, 'data');
let port, gateway, app, office, sdk, id, links, screen, faults, fee;

const chair = (path, body = {}) => office.api('POST', `/meetings/${id}${path}`, body);
const motion = (title, rest) => ({ title, method: 'plurality', motion: true, ...rest });
const named = (...names) => names.map((name) => ({ name }));
const shows = (place, text) => place.getByText(text).first().waitFor();
const asks = (title) => screen.getByRole('heading', { level: 2, name: title }).waitFor();

async function door(way, ...members) {
  for (const member of members) await chair(`/${way}`, { label: labelOf(member) });
}

const members = new Map();
async function cast(vote, member, choice) {
  const caster = member === ABSENT ? HOLDER : member;
  if (!members.has(caster)) members.set(caster, await new sdk.Client(app.url).asMember(app.url + links[labelOf(caster)]));
  const self = members.get(caster);
  const proxy = member === ABSENT ? (await self.standing()).holds[0].number : 0;
  await (await self.voter(vote.id, proxy)).cast([choice]);
}

async function elect(vote, names) {
  for (const [at, name] of names.entries()) await cast(vote, BALLOTS[at], sdk.Choice.one(name));
  await shows(screen, '8 of 8 have voted');
  await chair(`/votes/${vote.id}/close`);
}

/** Returns each term of a description list with its description. */
const factsIn = (place) =>
  place
    .locator('dt')
    .evaluateAll((terms) => Object.fromEntries(terms.map((term) => [term.textContent, term.nextElementSibling.textContent])));

const rowsIn = (table) =>
  table.locator('tbody tr').evaluateAll((rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent)));

async function picture(page, name) {
  if (process.env.SHOTS)
    await page.screenshot({ path: join(process.env.SHOTS, `${name}.png`), fullPage: true, animations: 'disabled' });
}

/** Waits until nothing on the projector is cut off. */
async function fits(name) {
  await screen.waitForFunction(() =>
    [...document.querySelectorAll('.fitted')].every((box) => box.firstChild.offsetHeight <= box.clientHeight),
  );
  await picture(screen, name);
}

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  port = await freePort();
  gateway = await startOn(data, port);
  sdk = await loadPackage();
  app = await applicationAt(gateway.url);
  office = await officeAt(app.url);
  ({ id } = await office.api('POST', '/meetings', {
    title: 'Annual meeting of the rowing club',
    quorum: { of_members: { numerator: 1, denominator: 2, comparison: 'more-than' } },
    proxies: { most_held: 2 },
  }));
  await office.api('POST', `/elections/${id}/voters`, { voters: ROLL });
  const majority = { numerator: 2, denominator: 3, comparison: 'at-least', base: 'present' };
  await chair('/votes', { contests: [motion(UNUSED)], when: 'later' });
  fee = await chair('/votes', { contests: [motion(FEE, { required_majority: majority })], secret: false, when: 'later' });
  await chair('/announce');
  links = await office.links(id);
  ({ page: screen, faults } = await openWindow(browser, app.url, PROJECTOR));
});
test.afterAll(closeWindows);
test.afterAll(async () => {
  app?.stop();
  await gateway?.stop();
});

test('says how to join, without an account or navigation', async () => {
  await screen.goto(`/app/meetings/${id}/screen`);
  await screen.getByRole('img', { name: 'QR code for joining the meeting' }).waitFor();
  await shows(screen, `${new URL(app.url).host}/vote`);
  await shows(screen, FEE);
  assert.equal(await screen.locator('a, button, nav').count(), 0);
  await fits('welcome');
});

test('follows the attendance up to the quorum', async () => {
  await office.api('POST', `/elections/${id}/proxies`, { member: labelOf(ABSENT), holder: labelOf(HOLDER) });
  await chair('/open');
  await door('check-in', 1, 2, 3, 4, 5);
  await shows(screen, 'No quorum 6 of the 7 members needed');
  await door('check-in', 6, 7);
  await shows(screen, 'Quorum met 8 members, 7 needed');
  assert.deepEqual(await factsIn(screen), { Present: '7', 'By proxy': '1', Members: '12' });
});

test('shows the question and its turnout, and catches up after the server is killed', async () => {
  const { Choice } = sdk;
  await chair(`/votes/${fee.id}/open`);
  await asks(FEE);
  await shows(screen, 'Needs at least two thirds of the members present or represented');
  for (const member of [1, 2, ABSENT]) await cast(fee, member, Choice.for);
  await shows(screen, '3 of 8 have voted');
  await fits('question');
  await audit(screen, 'a question on the projector');

  await gateway.kill();
  await shows(screen, 'No connection to the server');
  gateway = await startOn(data, port);
  office = await officeAt(app.url);
  await screen.getByText('No connection to the server').waitFor({ state: 'hidden' });

  for (const [member, choice] of [
    [3, Choice.for],
    [4, Choice.for],
    [5, Choice.against],
    [6, Choice.abstain],
  ])
    await cast(fee, member, choice);
  await shows(screen, '7 of 8 have voted');
  assert.doesNotMatch(await screen.locator('body').innerText(), /Member \d|Against/);

  // Five of the six votes cast would carry it, but five of the eight members do not.
  await chair(`/votes/${fee.id}/close`);
  await shows(screen, 'Rejected. 5 for, 1 against, 1 abstention.');
  assert.deepEqual(await screen.locator('.bar-line').allTextContents(), ['For5', 'Against1', 'Abstentions1']);
  await fits('result');
  await audit(screen, 'a result on the projector');
});

test('shows that the quorum is lost when the holder of a proxy leaves', async () => {
  await door('check-out', HOLDER);
  await shows(screen, 'No quorum 6 of the 7 members needed');
  await assert.rejects(chair('/votes', { contests: [motion('Adjourn')] }), /inquorate/);
  await fits('no-quorum');
  await door('check-in', HOLDER);
  await shows(screen, 'Quorum met');
});

test('shows a secret election without a majority, and its run-off', async () => {
  const contest = { title: CHAIR, method: 'plurality', options: named('Ada', 'Ben', 'Cleo'), majority: 'simple' };
  const first = await chair('/votes', { contests: [contest] });
  await asks(CHAIR);
  await shows(screen, 'Secret vote');
  await shows(screen, 'Cleo');
  await fits('candidates');
  await elect(first, ['Ada', 'Ada', 'Ada', 'Ada', 'Ben', 'Ben', 'Ben', 'Cleo']);
  await shows(screen, 'Nobody is elected, because nobody reached the required majority.');
  await fits('no-majority');

  const second = await chair(`/votes/${first.id}/repeat`, { keep: 'top-two' });
  await shows(screen, '0 of 8 have voted');
  await shows(screen, 'Ben');
  assert.deepEqual(await screen.getByRole('listitem').allTextContents(), ['Ada', 'Ben']);
  await elect(second, ['Ada', 'Ada', 'Ada', 'Ben', 'Ben', 'Ben', 'Ben', 'Ben']);
  await shows(screen, 'Elected: Ben.');
  await fits('elected');
});

test('shrinks a long question until it fits, and says why it was cancelled', async () => {
  const title = `Which of these <b>boats</b> ${'shall the club buy before the next season begins, and '.repeat(4)}keep?`;
  const options = named(...Array.from({ length: 24 }, (_, at) => `Boat number ${at + 1}`));
  const vote = await chair('/votes', { contests: [{ title, method: 'plurality', options }] });
  await asks(title);
  await shows(screen, 'Boat number 24');
  await fits('long');
  await chair(`/votes/${vote.id}/cancel`, { reason: 'The mover withdrew it.' });
  await shows(screen, 'Reason: The mover withdrew it.');
});

test('leads to the minutes once the meeting is closed', async () => {
  await chair('/close');
  await asks('The meeting is closed');
  await screen.getByRole('img', { name: 'QR code for the minutes' }).waitFor();
  await fits('closed');
  assert.deepEqual(faults, []);
});

test('has public minutes with each vote in the order of its call, and no names', async () => {
  const page = await openPage(app.url, PHONE);
  await page.goto(`/app/meetings/${id}/minutes`);
  const text = await readMinutes(page, `Not put to the vote ${UNUSED}`, `/app/elections/${id}/board`);
  const [, first, second, third, fourth] = text.split(/(?=Vote by name ·|Secret vote ·)/);
  assert.match(first, /^Vote by name · .*? \d\d:\d\d(–\d\d:\d\d)? /);
  assert.match(first, /Present: 7 · Represented by proxy: 1 · Entitled to vote: 8 · Quorum: met \(members: 8, needed: 7\)/);
  assert.match(first, /At least two thirds of the votes present, represented or cast early/);
  assert.match(first, /The motion is rejected\..*For 5 .*Against 1 .*Abstentions 1 Ballots: 7 · Base for percentages: 8/);
  assert.match(second, /^Secret vote · From the floor · \d.*Nobody was elected in this round, so it went to a run-off/);
  assert.match(third, /^Secret vote · From the floor · Follows vote 2.*Elected: Ben/);
  assert.match(fourth, /^Secret vote · From the floor · \d.*This vote was cancelled\./);
  assert.doesNotMatch(text + (await page.locator('main').innerText()), /Member \d|Attendance list/);
  assert.deepEqual(await sticksOut(page), []);
  await picture(page, 'minutes-phone');
});

test('gives organisers the names of a vote by name, and the attendance list as a sheet of its own', async () => {
  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin, `/app/meetings/${id}/minutes`);
  await page.getByLabel('Include how each member voted').waitFor();
  const listed = (await readMinutes(page, 'Elected: Ben')).matchAll(/(Member \d+(?: \(by proxy\))?) \S+@\S+ (\w+)/g);
  assert.deepEqual(Object.fromEntries([...listed].map(([, name, choice]) => [name, choice])), {
    ...Object.fromEntries([1, 2, 3, 4].map((member) => [`Member ${member}`, 'For'])),
    'Member 5': 'Against',
    'Member 6': 'Abstained',
    'Member 12 (by proxy)': 'For',
  });
  await audit(page, 'the minutes');
  await picture(page, 'minutes');
  await page.getByLabel('Include how each member voted').uncheck();
  assert.doesNotMatch(await readMinutes(page), /Member \d/);

  await page.getByRole('link', { name: 'Attendance list' }).click();
  await shows(page, '7 of 12 members checked in, and 1 granted a proxy.');
  const list = page.getByRole('table');
  assert.equal((await rowsIn(list))[0].at(-1), 'Attended', 'times would link names to pseudonyms');
  await page.getByLabel('Include times of arrival').check();
  await shows(page, 'Keep only the list without times.');
  const rows = await rowsIn(list);
  assert.deepEqual(
    rows.map(([name]) => name),
    BALLOTS.map((member) => `Member ${member}`),
  );
  assert.match(rows[0].at(-1), /Arrived\*\n.*Left\*\n.*Arrived\*$/);
  assert.equal(rows.at(-1)[2], 'Member 1');
  await audit(page, 'the attendance list');
  await picture(page, 'attendance');
  await page.getByLabel('Include absent members').check();
  await list.getByRole('row', { name: /Member 11 .*Absent/ }).waitFor();

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download as CSV' }).click(),
  ]);
  assert.match(readFileSync(await download.path(), 'utf8'), /member12@example\.org/);
  await page.setViewportSize(PHONE.viewport);
  assert.deepEqual(await sticksOut(page), []);
  await picture(page, 'attendance-phone');
});
