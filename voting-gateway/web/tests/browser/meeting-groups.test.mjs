// Votes of a meeting that are limited to a group or leave somebody out, and editing the agenda.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, openSharedPage, test } from './fixtures.mjs';
import { PEOPLE, startApp, startSession, sticksOut } from './harness.mjs';
import { cast, region, unfoldFloor } from './meeting.mjs';
import { readMinutes } from './minutes.mjs';
import { officeAt } from './office.mjs';

const PHONE = { viewport: { width: 360, height: 740 } };
const MEMBERS = 'Member no;Name;Section\n1;Ann;Youth\n2;Ben;Youth\n3;Cem;Adults\n4;Dee;Adults\n';

let app, office, chair, id, ann, cem;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  app = await startApp();
  office = await officeAt(app.url);
  chair = await openSharedPage(app.url);
  await startSession(chair, PEOPLE.admin, '/app/members');
  await chair
    .locator('input[type=file]')
    .setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(MEMBERS) });
  await chair.getByRole('group', { name: 'Make groups from these columns' }).getByLabel('Section').check();
  await chair.getByText('Section: Adults (2), Youth (2)').waitFor();
  await press(chair, 'Import the members');
  await chair.getByLabel('Youth (2)').waitFor();
  ({ id } = await office.api('POST', '/meetings', { title: 'Annual meeting', proxies: { most_held: 2 } }));
  await office.api('POST', `/elections/${id}/roll/fill`, { members: [] });
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const press = (within, name) => within.getByRole('button', { name, exact: true, disabled: false }).click();
const post = (path, body) => office.api('POST', `/meetings/${id}${path}`, body);
const title = () => chair.locator('[id="contests[0].title"]');

async function leaveOut(name, number) {
  await chair.getByLabel('Leave someone out').fill(name);
  await press(chair, `Leave out ${name} (${number})`);
}

test('prepares a vote that leaves a member out, and a group for motions from the floor', async () => {
  await chair.goto(`/app/admin/meetings/${id}`);
  await chair.getByText('Groups for limited votes').click();
  await press(chair, 'Add a group');
  await chair.getByLabel('Youth (2)').check();
  await chair.getByLabel('Name of this group on the ballot').fill('Youth');
  await press(chair, 'Save the group');
  await chair.getByText('2 voters may answer.').waitFor();

  await press(chair, 'Prepare a vote');
  await title().fill('Discharge');
  await chair.getByLabel('Kind of vote').selectOption('Motion');
  await chair.getByLabel('Who may vote').selectOption('Choose a group, or leave someone out');
  await leaveOut('Cem', 3);
  await audit(chair, 'a vote that leaves somebody out');
  await press(chair, 'Add to the agenda');
  await chair.getByText('Limited to: All voters, with exceptions').waitFor();
  await chair.getByText('3 voters may answer.').waitFor();
});

test('edits a vote in its place', async () => {
  await post('/votes', { contests: [{ title: 'Adjourn', motion: true }], when: 'later' });
  await press(chair, 'Edit: Discharge');
  await title().fill('Discharge the treasurer');
  await chair.getByLabel('Who may vote').selectOption('Choose a group, or leave someone out');
  await press(chair, 'Undo for Cem (3)');
  await leaveOut('Dee', 4);
  await chair.getByLabel('Name of this group on the ballot').fill('All but the treasurer');
  await chair.getByLabel('By name').check();
  await chair.setViewportSize(PHONE.viewport);
  assert.deepEqual(await sticksOut(chair), []);
  await chair.setViewportSize({ width: 1280, height: 900 });
  await press(chair, 'Save the vote');
  await chair.getByText('By name · Limited to: All but the treasurer').waitFor();
  await chair.getByRole('heading', { name: 'Adjourn' }).waitFor();
  assert.deepEqual(await region(chair, 'Agenda').getByRole('heading', { level: 3 }).allTextContents(), [
    'Discharge the treasurer',
    'Adjourn',
  ]);
  const { audiences } = await office.api('GET', `/meetings/${id}/audiences`);
  assert.deepEqual(
    audiences.map(({ name, except }) => [name, except]),
    [
      ['Youth', []],
      ['All but the treasurer', ['4']],
    ],
  );
});

test('gives the holder no ballot for the member who is left out', async () => {
  await post('/open');
  await office.api('POST', `/elections/${id}/proxies`, { member: '4', holder: '3' });
  const links = await office.links(id);
  [ann, cem] = await Promise.all([openSharedPage(app.url, PHONE), openSharedPage(app.url, PHONE)]);
  await Promise.all([ann.goto(links[1]), cem.goto(links[3])]);
  await Promise.all([press(ann, 'Check in'), press(cem, 'Check in')]);
  await chair.getByText('2 of 4 members present').waitFor();

  // Saving a vote as it is leaves it prepared.
  await press(chair, 'More');
  await press(chair, 'Edit: Discharge the treasurer');
  await chair.getByText('the minutes will mark this vote as coming from the floor').waitFor();
  await press(chair, 'Save the vote');
  await press(chair, 'Put to the vote: Discharge the treasurer');
  await chair.getByText('0 of 2 have voted').waitFor();
  assert.equal((await office.api('GET', `/meetings/${id}`)).votes[0].prepared, true);
  await Promise.all([cast(ann, 'For'), cast(cem, 'For')]);
  await chair.getByText('2 of 2 have voted').waitFor();
  await press(chair, 'Close the vote');
  await chair.getByRole('button', { name: 'Repeat the vote' }).waitFor();
});

test('limits a secret motion from the floor to a group, and tells the others', async () => {
  await unfoldFloor(chair);
  await chair.getByLabel('Wording of the motion').fill('Youth camp');
  await chair.getByLabel('Who may vote').selectOption('Youth (2 members)');
  await press(chair, 'Open the vote');
  await region(cem, 'Youth camp').getByText('It is limited to a group of members that does not include you.').waitFor();
  await cast(ann, 'Against');
  await region(chair, 'Youth camp').getByText('1 of 1 have voted').waitFor();
  assert.equal(await chair.getByLabel('Who may vote').inputValue(), 'all', 'the next motion is for everyone again');
  await press(chair, 'Close the vote');
  await region(chair, 'Youth camp').getByRole('button', { name: 'Repeat the vote' }).waitFor();
  await post('/close');
  await chair.goto(`/app/meetings/${id}/minutes`);
  await readMinutes(chair, 'Only for “All but the treasurer”');
});
