// A meeting in the organisers' pages, from its creation to its close; and proxies in an ordinary election.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { audit } from './audit.mjs';
import { chooseMore, openTab } from './desk.mjs';
import { closeWindows, openSharedPage, test } from './fixtures.mjs';
import { addAdministrator, button, openRule, PEOPLE, startSession, sticksOut } from './harness.mjs';
import { cast, confirm, PHONE, pictureOf, pointCameraAt, press, recordProxy, region, unfoldFloor } from './meeting.mjs';
import { officeAt } from './office.mjs';

const DEPUTY = { email: 'deputy@example.org', password: 'correct horse battery staple' };
const address = (number) => `member${number}@example.org`;
const member = (number) => ({ email: address(number), name: `Member ${number}` });
const VOTERS = [1, 2, 3, 4, 5].map(member);
const LIST = ['name,email', ...VOTERS.map(({ name, email }) => `${name},${email}`)].join('\n');

let app, office, chair;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ demo }) => {
  app = demo;
  office = await officeAt(app.url);
  await addAdministrator(app.url, DEPUTY);
  chair = await openSharedPage(app.url);
  await startSession(chair, PEOPLE.admin, '/app/admin');
});
test.afterAll(closeWindows);

async function phoneOf(link) {
  const page = await openSharedPage(app.url, PHONE);
  await page.goto(link);
  return page;
}

const meetingId = () => new URL(chair.url()).pathname.split('/').at(-1);

test('opens a meeting without announcing it, and cancels a motion from the floor', async () => {
  await chair.getByRole('link', { name: 'New meeting' }).click();
  await chair.getByLabel('Title', { exact: true }).fill('Committee');
  await press(chair, 'Create the meeting');
  await chair.getByLabel('A list of voters').fill(LIST);
  await press(chair, 'Add 5 voters');
  await press(chair, 'Open the meeting');
  await confirm(chair, 'Open the meeting');
  await chair.getByText('0 of 5 members present').waitFor();

  const phone = await phoneOf((await office.links(meetingId()))[address(1)]);
  await press(phone, 'Check in');
  await chair.getByText('1 of 5 members present').waitFor();
  await chair.getByLabel('Wording of the motion').fill('Adjourn for lunch');
  await press(chair, 'Open the vote');
  await region(chair, 'Adjourn for lunch').getByText('0 of 1 have voted').waitFor();

  await press(chair, 'Cancel the vote: Adjourn for lunch');
  await button(chair.getByRole('dialog'), 'Cancel the vote').click();
  await chair.getByText('Give a reason.').waitFor();
  await chair.getByLabel('Reason').fill('Withdrawn by its proposer');
  await confirm(chair, 'Cancel the vote');
  await chair.getByText('This vote was cancelled. Reason: Withdrawn by its proposer').waitFor();
  await phone.context().close();
});

test.describe('an annual meeting', () => {
  let id, links, door, phones;

  test('is prepared with a quorum, proxies and an agenda', async () => {
    await chair.goto('/app/admin/meetings');
    await chair.getByRole('link', { name: 'Committee' }).waitFor();
    await chair.getByRole('link', { name: 'New meeting' }).click();
    await chair.getByLabel('Title', { exact: true }).fill('Annual meeting');
    await chair.getByText('Proxies', { exact: true }).click();
    await chair.getByLabel('Members may appoint another member').check();
    await chair.getByLabel('Most proxies per holder').fill('1');
    await audit(chair, 'the form for a new meeting');
    await press(chair, 'Create the meeting');
    await chair.getByLabel('A list of voters').fill(LIST);
    await press(chair, 'Add 5 voters');
    await chair.getByText('Add more members').waitFor();
    id = meetingId();
    await chair.getByRole('link', { name: 'Edit the details' }).click();
    await chair.getByText('Quorum', { exact: true }).click();
    await chair.getByLabel('Share of the members').selectOption('More than half');
    await press(chair, 'Save');

    await press(chair, 'Prepare a vote');
    await press(chair, 'Add to the agenda');
    await chair.getByText('The vote is not ready yet').waitFor();
    await chair.locator('[id="contests[0].title"]').fill('Treasurer');
    await chair.locator('[id="contests[0].options"] input').first().focus();
    await chair.keyboard.type('Ada');
    await chair.locator('[id="contests[0].options"] input').nth(1).focus();
    await chair.keyboard.type('Bob');
    await press(chair, 'Add a candidate');
    await chair.locator('[id="contests[0].options"] input').nth(2).fill('Cleo');
    await openRule(chair, 'Majority');
    await chair.locator('[id="contests[0].majority"]').selectOption('other');
    await chair.getByLabel('Fraction of').selectOption('The members present');
    await chair.getByLabel('By name').check();
    await press(chair, 'Add to the agenda');
    // The form's preview has the same heading, and may still be there.
    await chair.getByRole('listitem').getByRole('heading', { level: 3, name: 'Treasurer', exact: true }).waitFor();

    await press(chair, 'Announce the meeting');
    await confirm(chair, 'Announce the meeting');
    await press(chair, 'Open early voting: Treasurer');
    await confirm(chair, 'Open early voting');
    await chair.getByText('Early voting is open: nobody has voted yet').waitFor();
    await audit(chair, 'an announced meeting');

    await chair.getByRole('link', { name: 'Print letters' }).click();
    await chair.getByLabel('A letter for everybody').check();
    await chair.getByRole('article', { name: 'Letter to Member 1' }).getByText('invite you to this meeting').waitFor();
    await openTab(chair, 'Agenda');
    await press(chair, 'Open the meeting');
    await confirm(chair, 'Open the meeting');
    await chair.getByText('There is no quorum. 3 more members are needed.').waitFor();
    assert.equal(await button(chair, 'Put to the vote: Treasurer').getAttribute('aria-disabled'), 'true');
    links = await office.links(id);
  });

  test('checks members in and out at the door, and records proxies there', async () => {
    door = await openSharedPage(app.url, PHONE);
    // As on an iPhone, there is a camera but no detector.
    await door.addInitScript(() => delete window.BarcodeDetector);
    await door.addInitScript(pointCameraAt, pictureOf(app.url + links[address(1)]));
    await startSession(door, DEPUTY, `/app/admin/meetings/${id}/door`);
    const log = door.getByRole('log');
    const scan = async (code) => {
      await door.getByLabel('Access code or link').fill(code);
      await door.keyboard.press('Enter');
    };
    await press(door, 'Use the camera');
    await log.getByText('Member 1 is checked in.').waitFor();
    await press(door, 'Turn the camera off');
    await scan('no such code');
    await log.getByText('That is not an access code.').waitFor();
    await scan(links[address(2)].split('#')[1].toLowerCase());
    await log.getByText('Member 2 is checked in.').waitFor();
    await door.getByLabel('Search by name').fill('member 3');
    await press(door, 'Check in: Member 3');
    await chair.getByText('There is a quorum.').waitFor();

    await door.getByLabel('Leaving').check();
    await scan(links[address(3)].split('#')[1]);
    await log.getByText('Member 3 is checked out.').waitFor();
    await chair.getByText('1 more member is needed.').waitFor();

    await door.getByText('Record a written proxy').click();
    await recordProxy(door, member(4), member(1));
    await chair.getByText('1 more represented by proxy.').waitFor();
    await press(door, `Revoke the proxy of Member 4 (${address(4)})`);
    await door.getByText('Nobody has granted a proxy.').waitFor();
    await recordProxy(door, member(5), member(1));
    await door.getByText(`Member 1 (${address(1)}) holds the proxy of Member 5 (${address(5)}).`).waitFor();
    await recordProxy(door, member(4), member(1));
    await door.getByText('That member has reached the limit for proxies').waitFor();
    await audit(door, 'the door');
    assert.deepEqual(await sticksOut(door), []);
    await chair.getByText('There is a quorum.').waitFor();
  });

  test('shows turnout, the result and the names, and offers a run-off', async () => {
    await press(chair, 'Put to the vote: Treasurer');
    const vote = region(chair, 'Treasurer');
    await vote.getByText('0 of 3 have voted').waitFor();
    phones = [await phoneOf(links[address(1)]), await phoneOf(links[address(2)])];
    await cast(phones[0], 'Ada');
    await vote.getByText('2 of 3 have voted').waitFor();
    await audit(chair, 'a vote in progress');
    await cast(phones[1], 'Bob');
    await vote.getByText('3 of 3 have voted').waitFor();
    await press(chair, 'Close the vote');
    await vote.getByText('Who voted how').click();
    await vote.getByRole('row', { name: 'Member 5 (by proxy) Ada' }).waitFor();
    await vote.getByRole('row', { name: 'Member 2 Bob' }).waitFor();

    // Two votes out of three are less than three quarters of the members present.
    await press(chair, 'Run-off: Ada and Bob');
    await confirm(chair, 'Open the vote');
    await chair.getByText('0 of 3 have voted').waitFor();
    for (const phone of phones) await cast(phone, 'Ada');
    await chair.getByText('3 of 3 have voted').waitFor();
    await press(chair, 'Close the vote');
    await chair.getByText('Elected: Ada.').waitFor();
  });

  test('goes on from another computer', async () => {
    await unfoldFloor(chair);
    await chair.getByLabel('Wording of the motion').fill('Raise the fee');
    await chair.getByLabel('Majority needed').selectOption('Three quarters of the members present');
    await chair.getByLabel('By name').check();
    await press(chair, 'Open the vote');
    await region(chair, 'Raise the fee').waitFor();
    await chair.goto('about:blank');

    await openTab(door, 'Agenda');
    await cast(phones[0], 'For');
    await door.getByText('2 of 3 have voted').waitFor();
    assert.deepEqual(await sticksOut(door), []);
    await press(door, 'Close the vote');
    await door.getByText('1 member has not voted yet.').waitFor();
    await confirm(door, 'Close the vote');
    await door.getByText('Rejected. 2 for, 0 against').waitFor();
    await press(door, 'Repeat the vote');
    await confirm(door, 'Open the vote');
    await door.getByText('0 of 3 have voted').waitFor();
    await door.getByRole('button', { name: /^Cancel the vote/ }).click();
    await door.getByLabel('Reason').fill('Withdrawn');
    await confirm(door, 'Cancel the vote');
  });

  test('counts a secret vote, and takes paper ballots', async () => {
    await chair.goto(`/app/admin/${id}`);
    await unfoldFloor(chair);
    await chair.getByLabel('Wording of the motion').fill('Buy new clocks');
    await press(chair, 'Open the vote');
    const vote = region(chair, 'Buy new clocks');
    await vote.waitFor();
    for (const phone of phones) await phone.getByRole('heading', { name: 'Buy new clocks' }).waitFor();
    await cast(phones[0], 'For');
    await cast(phones[1], 'Against');
    await vote.getByText('3 of 3 have voted').waitFor();
    await press(chair, 'Close the vote');
    // Two people have cast the three ballots.
    await press(vote, 'Publish the figures');
    await vote.getByText('Carried. 2 for, 1 against').waitFor();
    assert.equal(await vote.getByText('Who voted how').count(), 0);

    await chair.getByLabel('Wording of the motion').fill('Sell the old clocks');
    await chair.getByLabel('By name').check();
    await chair.getByLabel('Some members vote on paper').check();
    await press(chair, 'Open the vote');
    await chair.getByRole('link', { name: 'Mark paper voters' }).click();
    await chair.getByLabel('Search by name').fill('member2');
    await chair.getByRole('button', { name: /^Mark: Member 2/ }).click();
    await chair.getByRole('button', { name: /^Remove mark: Member 2/ }).waitFor();
    await chair.getByRole('link', { name: 'Back to the meeting' }).click();
    await press(chair, 'Close the vote');
    await confirm(chair, 'Close the vote');
    await chair.getByText('The result is waiting for the paper ballots.').waitFor();
    await press(chair, 'Cancel the vote: Sell the old clocks');
    await chair.getByLabel('Reason').fill('Withdrawn');
    await confirm(chair, 'Cancel the vote');
  });

  test('closes, and hands out the attendance list', async () => {
    await press(chair, 'Close the meeting');
    await confirm(chair, 'Close the meeting');
    await chair.getByText('The meeting is over, and its minutes are ready.').waitFor();
    await openTab(chair, 'Minutes');
    const [download] = await Promise.all([chair.waitForEvent('download'), press(chair, 'Attendance list')]);
    assert.match(readFileSync(await download.path(), 'utf8'), /Member 5/);
  });
});

test('lets trustees make the key of a meeting', async () => {
  await chair.goto('/app/admin/meetings/new');
  await chair.getByLabel('Title', { exact: true }).fill('Special meeting');
  await chair.getByText('Trustees for secret votes').click();
  await chair.getByLabel('Name of trustee 1').fill('Ann');
  await press(chair, 'Create the meeting');
  await chair.getByLabel('A list of voters').fill(LIST);
  await press(chair, 'Add 5 voters');
  await chair.getByText('Add more members').waitFor();
  await button(chair, 'Copy the link for Ann').waitFor();

  const { sealing } = await office.api('GET', `/elections/${meetingId()}`);
  const { pathname, hash } = new URL(sealing.trustees[0].link, app.url);
  const trustee = await phoneOf(pathname + hash);
  await press(trustee, 'Make a key');
  await press(chair, 'Start the key ceremony');
  await confirm(chair, 'Start the key ceremony');
  await press(trustee, 'Take part as trustee 1');
  await press(chair, 'Announce the meeting');
  await confirm(chair, 'Announce the meeting');

  await chooseMore(chair, 'Cancel the meeting');
  await chair.getByLabel('Reason').fill('Postponed');
  await confirm(chair, 'Cancel the meeting');
  await chair.getByText('The meeting was cancelled: Postponed').waitFor();
  await trustee.context().close();
});

test('allows proxies in an ordinary election', async () => {
  const id = await office.draft('Postal ballot', { secrecy: 'open' }, VOTERS);
  await chair.goto(`/app/admin/${id}/edit?step=rules`);
  await chair.getByText('Proxies', { exact: true }).click();
  await chair.getByLabel('Members may appoint another member').check();
  await chair.getByLabel('Most votes per holder').fill('40');
  await press(chair, 'Save and continue');
  await chair.getByText('Up to 2 proxies and up to 40% of the votes per holder').waitFor();
  await office.open(id);
  await chair.goto(`/app/admin/${id}/voters`);
  await chair.getByText('Record a written proxy').click();
  await recordProxy(chair, member(2), member(1));
  await chair.getByText(`Member 1 (${address(1)}) holds the proxy of Member 2 (${address(2)}).`).waitFor();
  await recordProxy(chair, member(3), member(1));
  await chair.getByText('That member has reached the limit for proxies').waitFor();
});
