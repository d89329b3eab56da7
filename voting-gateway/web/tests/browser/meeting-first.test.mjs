// A secretary's way from a server that has just been set up to a secret vote on a motion from the floor.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { openTab } from './desk.mjs';
import { JOURNEY, openPage, test } from './fixtures.mjs';
import { pathOf, SECRETARY, startOwnServer } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { linkIn, startMailServer } from './mailserver.mjs';
import { confirm, notePresses, PHONE, press, region, shows } from './meeting.mjs';

const NAMES = ['Ada', 'Bob', 'Cem'];
const LIST = ['name,email', ...NAMES.map((name) => `${name},${name.toLowerCase()}@example.org`)].join('\n');

let mail, app;
test.beforeAll(async () => {
  mail = await startMailServer();
  mkdirSync(mail.bounces);
  app = await startOwnServer(temporaryFolder('first-meeting'), 'Rowing Club', mail.settings);
});
test.afterAll(async () => {
  await app?.stop();
  mail?.stop();
});

/** Opens a link in a new window. `presses` collects the text of whatever is clicked in it. */
async function follow(link, options) {
  const page = await openPage(app.url, options);
  const presses = await notePresses(page.context());
  await page.goto(pathOf(link));
  return { page, presses };
}

test('takes the secretary eleven presses, and a member three', JOURNEY, async () => {
  const { page, presses } = await follow(app.invitation);
  await page.getByLabel('New password', { exact: true }).fill(SECRETARY.password);
  await press(page, 'Set password and sign in');
  await page.getByRole('link', { name: 'New meeting' }).click();
  await page.getByLabel('Title', { exact: true }).fill('Annual meeting');
  await press(page, 'Create the meeting');
  await page.getByLabel('A list of voters').fill(LIST);
  await press(page, 'Add 3 voters');
  await press(page, 'Open the meeting');
  await confirm(page, 'Open the meeting');
  await page.getByRole('link', { name: 'Invite by email' }).click();
  await press(page, 'Send 3 invitations');
  await confirm(page, 'Send 3 invitations');
  await openTab(page, 'Agenda');

  const invitations = (taken) => taken.filter(({ to }) => LIST.includes(to));
  await mail.until((taken) => invitations(taken).length === NAMES.length);
  const members = await Promise.all(invitations(mail.taken).map((letter) => follow(linkIn(letter), PHONE)));
  for (const member of members) await press(member.page, 'Check in');
  await shows(page, '3 of 3 members present');
  await page.getByLabel('Wording of the motion').fill('Buy a boat');
  await press(page, 'Open the vote');
  for (const member of members) {
    await member.page.getByRole('radio', { name: 'For', exact: true }).check();
    await press(member.page, 'Cast my vote');
    await shows(member.page, 'You have voted');
  }
  await shows(region(page, 'Buy a boat'), '3 of 3 have voted');
  assert.deepEqual(presses, [
    'Set password and sign in',
    'New meeting',
    'Create the meeting',
    'Add 3 voters',
    'Open the meeting',
    'Open the meeting',
    'Invite by email',
    'Send 3 invitations',
    'Send 3 invitations',
    'Agenda',
    'Open the vote',
  ]);
  assert.deepEqual(members[0].presses, ['Check in', 'For', 'Cast my vote']);

  await press(page, 'Close the vote');
  await shows(page, 'Voting has closed · Secret ballot');
  await shows(page, 'Carried. 3 for, 0 against');
});
