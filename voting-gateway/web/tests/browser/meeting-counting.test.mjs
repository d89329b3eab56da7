// Votes of a meeting whose result waits for people: for two trustees who shuffle and decrypt, and for two tellers who count paper.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { closeWindows, openSharedPage, test } from './fixtures.mjs';
import { addAdministrator, PEOPLE, runVoting, startSession } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { confirm, PHONE, press, region, shows, unfoldFloor } from './meeting.mjs';
import { officeAt } from './office.mjs';
import { loadPackage } from './package.mjs';

/** Shuffling and its proofs take a while on a busy machine. */
const PATIENCE_MS = 120_000;
const TELLER = { email: 'meeting-teller@example.org', password: 'correct horse battery staple' };
const ROLL = [1, 2, 3, 4, 5].map((number) => ({ email: `member${number}@example.org`, name: `Member ${number}` }));
const folder = temporaryFolder('meeting-counting');
const keyOf = (name) => join(folder, `${name}.key`);

let app, office, sdk, id, members, chair, phone;

async function newPage(options) {
  const page = await openSharedPage(app.url, options);
  page.setDefaultTimeout(PATIENCE_MS);
  return page;
}

test.describe.configure({ mode: 'serial' });

// Everybody is present. Member 1 has a phone, and the others use the package.
test.beforeAll(async ({ demo }) => {
  app = demo;
  sdk = await loadPackage();
  office = await officeAt(app.url);
  await addAdministrator(app.url, TELLER);
  const trustee = (...args) => runVoting(app.url, ['trustee', ...args]);
  const trustees = [];
  for (const name of ['Ann', 'Ben'])
    trustees.push({ name, key: JSON.parse(await trustee('keygen', keyOf(name), '--output', 'json')).public_key });
  ({ id } = await office.api('POST', '/meetings', {
    title: 'Annual meeting',
    trustees: { threshold: 2, min_ballots: 3, trustees },
  }));
  await office.api('POST', `/elections/${id}/voters`, { voters: ROLL });
  await office.api('POST', `/meetings/${id}/announce`, {});
  await Promise.all(trustees.map(({ name }) => trustee('ceremony', id, '--key', keyOf(name), '--yes')));
  await office.until(id, ({ sealing }) => sealing.ceremony === 'done');
  await office.api('POST', `/meetings/${id}/open`, {});
  for (const { email } of ROLL) await office.api('POST', `/meetings/${id}/check-in`, { label: email });
  const links = await office.links(id);
  members = await Promise.all(ROLL.slice(1).map(({ email }) => new sdk.Client(app.url).asMember(app.url + links[email])));
  [chair, phone] = await Promise.all([newPage(), newPage(PHONE)]);
  await Promise.all([startSession(chair, PEOPLE.admin, `/app/admin/meetings/${id}`), phone.goto(links[ROLL[0].email])]);
});
test.afterAll(closeWindows);

async function castAll(choices) {
  const { current } = await office.api('GET', `/meetings/${id}`);
  for (const [at, choice] of choices.entries()) await (await members[at].voter(current)).cast([choice]);
}

/** Opens the page to which the chair's page sends the trustees. It stays open for the rest of the meeting. */
async function trusteeArrives(name) {
  const page = await newPage();
  await page.goto(await chair.getByRole('link', { name: 'For the trustees' }).getAttribute('href'));
  await page.getByLabel('Your key file', { exact: true }).setInputFiles(keyOf(name));
  await press(page, 'Use my key for this meeting');
  return page;
}

test('two trustees shuffle and decrypt a secret ranking', async () => {
  const options = ['Ada', 'Grace', 'Joan'].map((name) => ({ name }));
  await office.api('POST', `/meetings/${id}/votes`, { contests: [{ title: 'President', method: 'instant-runoff', options }] });
  // Ada and Grace are level at first, and this member's second choice decides.
  for (const name of ['Joan', 'Grace']) await phone.locator('.options').getByRole('button', { name }).click();
  await press(phone, 'Cast my vote');
  await castAll([['Ada'], ['Ada', 'Joan'], ['Grace', 'Ada'], ['Grace']].map((names) => sdk.Choice.ranking(names)));
  await shows(chair, '5 of 5 have voted');
  await press(chair, 'Close the vote');
  await shows(chair, 'The result is waiting for the trustees');

  const ann = await trusteeArrives('Ann');
  await shows(ann, 'One more trustee must shuffle');
  await shows(chair, 'Has shuffled the rankings');
  const ben = await trusteeArrives('Ben');
  for (const page of [chair, phone]) await shows(page, 'Elected: Grace.');
  for (const page of [ann, ben]) await shows(page, '1 secret vote has been counted.');
});

/** The rows must not move while the list is fetched again, or the second press may miss its button. */
async function markTwo(voters) {
  const [first, second] = voters.map(({ name }) => chair.getByRole('button', { name: `Mark: ${name}` }));
  const topOfSecond = () => second.evaluate((button) => Math.round(button.getBoundingClientRect().top + scrollY));
  const before = await topOfSecond();
  const held = Promise.withResolvers();
  await chair.route('**/paper/voters?*', (route) => held.promise.then(() => route.continue()));
  await first.click();
  await shows(chair, '1 voter has voted on paper.');
  assert.equal(await topOfSecond(), before);
  held.resolve();
  await chair.unrouteAll({ behavior: 'wait' });
  await second.click();
}

for (const way of ['Secret ballot', 'By name']) {
  test(`two tellers add the paper ballots to a motion (${way})`, async () => {
    const title = `Buy a boat (${way})`;
    await unfoldFloor(chair);
    await chair.getByLabel('Wording of the motion').fill(title);
    await chair.getByRole('radio', { name: way }).check();
    await chair.getByLabel('Some members vote on paper').check();
    await press(chair, 'Open the vote');
    await region(phone, title).getByRole('radio', { name: 'For', exact: true }).check();
    await press(phone, 'Cast my vote');
    await castAll([sdk.Choice.against, sdk.Choice.against]);
    await chair.getByRole('link', { name: 'Mark paper voters' }).click();
    await shows(chair, 'Mark each member as they hand in their ballot.');
    await chair.getByLabel('Search by name').fill('member');
    await markTwo(ROLL.slice(3));
    await shows(chair, '2 voters have voted on paper.');
    await chair.getByRole('link', { name: 'Back to the meeting' }).click();
    await shows(chair, '5 of 5 have voted');
    await press(chair, 'Close the vote');
    await chair.getByRole('link', { name: 'Count the paper ballots' }).click();
    await press(chair, 'Make the list final');
    await confirm(chair, 'Make the list final');

    const teller = await newPage(PHONE);
    await startSession(teller, TELLER, new URL(chair.url()).pathname);
    for (const page of [chair, teller]) {
      await page.getByLabel('For', { exact: true }).fill('2');
      await press(page, 'Review the figures');
      await press(page, 'Submit the figures');
    }
    await shows(chair, 'The paper ballots have been counted.');
    await chair.getByRole('link', { name: 'Back to the meeting' }).last().click();
    if (way === 'Secret ballot') {
      await shows(chair, 'Only 2 people used one of the two ways to vote, online or paper.');
      await press(chair, 'Publish the figures');
    }
    for (const page of [chair, phone]) await shows(region(page, title), 'Carried. 3 for, 2 against');
    await teller.context().close();
  });
}
