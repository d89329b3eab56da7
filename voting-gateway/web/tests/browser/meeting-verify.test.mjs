// A meeting guarded by a trustee, whose one page decrypts vote after vote, and what "Verify everything" then says about it.
//
//   SHOTS  a folder for a picture of each page
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { audit } from './audit.mjs';
import { closeWindows, JOURNEY, test } from './fixtures.mjs';
import { openDetails, openWindow, runVoting, sticksOut, WEB } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { officeAt } from './office.mjs';
import { loadPackage } from './package.mjs';

const PYTHON_VERIFIER = join(WEB, '../../voting-core/tests/peer/verify_bundle.py');
const SLOW = { timeout: 60_000 };
const labelOf = (member) => `member${member}@example.org`;
const folder = temporaryFolder('meeting-verify');
const key = join(folder, 'trustee.key');

let app, office, sdk, id, members, fee;
const chair = (path, body = {}) => office.api('POST', `/meetings/${id}${path}`, body);

test.describe.configure({ mode: 'serial' });

// Members 1 to 3 are present, and member 1 holds the proxy of member 4.
test.beforeAll(async ({ demo }) => {
  app = demo;
  sdk = await loadPackage();
  office = await officeAt(app.url);
  const voting = (...args) => runVoting(app.url, args);
  const trustee = { name: 'Ann', key: JSON.parse(await voting('trustee', 'keygen', key, '--output', 'json')).public_key };
  ({ id } = await office.api('POST', '/meetings', {
    title: 'Annual meeting',
    quorum: { members: 3 },
    proxies: { most_held: 1 },
    trustees: { threshold: 1, min_ballots: 3, trustees: [trustee] },
  }));
  const voters = [1, 2, 3, 4, 5].map((member) => ({ email: labelOf(member), name: `Member ${member}` }));
  await office.api('POST', `/elections/${id}/voters`, { voters });
  await chair('/announce');
  await voting('trustee', 'ceremony', id, '--key', key, '--yes');
  await office.until(id, ({ sealing }) => sealing.ceremony === 'done');
  await chair('/open');
  await office.api('POST', `/elections/${id}/proxies`, { member: labelOf(4), holder: labelOf(1) });
  const links = await office.links(id);
  members = [];
  for (const member of [1, 2, 3]) members.push(await new sdk.Client(app.url).asMember(app.url + links[labelOf(member)]));
  for (const member of members) await member.checkIn();
});
test.afterAll(closeWindows);

/** Calls a vote. The members cast the first choice, and the holder casts the second by proxy. */
async function vote(contest, secret, [own, byProxy]) {
  const called = await chair('/votes', { contests: [contest], secret });
  for (const member of members) await (await member.voter(called.id)).cast([own]);
  await (await members[0].voter(called.id, 1)).cast([byProxy]);
  return called.id;
}

async function inOrder(page, name) {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    await page.waitForFunction((wanted) => innerWidth === wanted, width);
    assert.deepEqual(await sticksOut(page), [], `${name} at ${width}`);
    if (process.env.SHOTS) await page.screenshot({ path: join(process.env.SHOTS, `${name}-${width}.png`), fullPage: true });
  }
  await audit(page, name);
}

async function verify(page, outcome) {
  await page.getByRole('button', { name: 'Verify everything' }).click();
  await page.getByText(outcome, { exact: true }).waitFor(SLOW);
  return page.getByRole('region', { name: 'Verify everything' }).innerText();
}

test('a trustee’s page decrypts each secret vote as it closes', JOURNEY, async ({ browser }) => {
  const { Choice } = sdk;
  const { page, faults } = await openWindow(browser, app.url);
  await page.goto(`/app/trustee/${id}`);
  await page.getByLabel('Your key file', { exact: true }).setInputFiles(key);
  await page.getByRole('button', { name: 'Use my key for this meeting' }).click();
  await page.getByText('No secret vote has been counted.').waitFor();

  fee = await vote({ title: 'Raise the fee', motion: true }, true, [Choice.for, Choice.against]);
  await chair(`/votes/${fee}/close`);
  await page.getByText('1 secret vote has been counted.').waitFor(SLOW);
  // Only the holder can be among the three, so the figures are held back. The trustee's page must get the bundle all the same.
  assert.equal((await fetch(`${app.url}/elections/${id}/bundle`)).status, 403);
  const treasurer = { title: 'Treasurer', method: 'plurality', options: [{ name: 'Ada' }, { name: 'Bob' }] };
  const election = await vote(treasurer, true, [Choice.one('Bob'), Choice.one('Ada')]);
  await chair(`/votes/${election}/close`);
  await page.getByText('2 secret votes have been counted.').waitFor(SLOW);
  for (const held of [fee, election]) {
    await office.until(held, ({ phase }) => phase === 'tallied');
    await chair(`/votes/${held}/publish`);
  }
  await inOrder(page, 'trustee');
  assert.deepEqual(faults, []);
});

test('a vote by name keeps the record back until it is counted', JOURNEY, async ({ browser }) => {
  const adjourn = await vote({ title: 'Adjourn', motion: true }, false, [sdk.Choice.against, sdk.Choice.for]);
  const { page } = await openWindow(browser, app.url);
  await page.goto(`/app/elections/${id}/board`);
  await verify(page, 'The meeting cannot be verified right now');
  await chair(`/votes/${adjourn}/close`);
  await chair('/close');
  await office.until(id, ({ phase }) => phase === 'published');
});

test('“Verify everything” lists the votes with attendance, quorum and result', JOURNEY, async ({ browser }) => {
  const { page, faults } = await openWindow(browser, app.url);
  await page.goto(`/app/meetings/${id}/minutes`);
  await page.getByRole('link', { name: 'Verify the votes in this browser' }).click();
  const found = await verify(page, 'All checks passed');
  assert.match(found, /3 signed by the members themselves, and 1 recorded on the organisers’ word/);
  assert.match(found, /Present\s+3 members\s+Represented\s+1 member\s+Quorum\s+Met by 4 members \(needed: 3 members\)/);
  assert.match(found, /Raise the fee.*Secret, from the floor.*4, including 1 by proxy.*Carried\s+For: 3 · Against: 1/s);
  assert.match(found, /Elected: Bob\s+Ada: 1 · Bob: 3\s+Adjourn.*By name.*Not carried/s);
  await inOrder(page, 'meeting');

  await page.getByRole('link', { name: 'Raise the fee' }).click();
  await page.getByRole('heading', { level: 1, name: 'Public ballot list' }).waitFor();
  await openDetails(page);
  const ofVote = await verify(page, 'All checks passed');
  assert.match(ofVote, /signed this list of 4 ballots.*These totals match the result that the authorities certified.*Carried/s);
  await inOrder(page, 'vote');
  assert.deepEqual(faults, []);
});

test('the Python verifier accepts the bundle that a vote’s address gives', JOURNEY, async () => {
  const bundle = join(folder, 'meeting.bundle');
  writeFileSync(bundle, await (await fetch(`${app.url}/elections/${fee}/bundle`)).arrayBuffer().then(Buffer.from));
  const { stdout } = await promisify(execFile)('python3', ['-B', PYTHON_VERIFIER, bundle]);
  assert.match(stdout, /Raise the fee \(from the floor\): 4 of 4 voted, the vote is published\./);
});
