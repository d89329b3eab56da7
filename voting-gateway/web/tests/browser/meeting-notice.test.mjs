// An annual meeting from its notice, through an adjournment, to its minutes and next year's draft.
//
// Ada votes early, Bob holds the proxy of Cem, and Dee has no email address.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { chooseMore, openTab } from './desk.mjs';
import { closeWindows, JOURNEY, openSharedPage, test } from './fixtures.mjs';
import { button, PEOPLE, runVoting, startSession } from './harness.mjs';
import { linkIn } from './mailserver.mjs';
import { confirm, notePresses, press, region, shows } from './meeting.mjs';
import { download, having, readEditableMinutes, readMinutes } from './minutes.mjs';
import { officeAt } from './office.mjs';

const LAPTOP = { viewport: { width: 1280, height: 800 } };
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

const TITLE = 'Rowers’ meeting 2040';
const addressOf = (name) => `${name.toLowerCase()}@rowers.example`;
const MAILED = ['Ada', 'Bob', 'Cem'];
const LIST = ['number,name,email', ...MAILED.map((name, at) => `${at + 1},${name},${addressOf(name)}`), '4,Dee,'].join('\n');
const DEE = '4';
const PAPER = { name: 'Accounts.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.4\n% accounts\n%%EOF\n') };
const MOTION = 'The fee is 60 euros a year.';
const AMENDED = 'The fee is 55 euros a year.';
const NOTE = 'Several members found the rise too steep.';

/** What the mail, the letter and the page all say after the date, in this order. */
const NOTICE = [
  'The boathouse',
  '1. Annual report',
  'It was a quiet year on the river.',
  'Accounts',
  '2. Fees',
  MOTION,
  '3. Treasurer',
  'Eva Bjørk',
  'appoint another member as your proxy',
  'A member can hold up to 2 proxies.',
  'If a vote is tied, the chair has a casting vote.',
  'The quorum is at least 3 of the members.',
  'the quorum for the next sitting is at least 2 of the members.',
];

let app, office, chair, presses, id, invitations, screen;
const phones = {};

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ demo }) => {
  app = demo;
  office = await officeAt(app.url);
  chair = await openSharedPage(app.url, LAPTOP);
  presses = await notePresses(chair.context());
  await startSession(chair, PEOPLE.admin, '/app/admin/meetings/new');
});
test.afterAll(closeWindows);

/** Opens a member's invitation on their phone. */
async function openPhone(name) {
  phones[name] = await openSharedPage(app.url, PHONE);
  await phones[name].goto(linkIn(invitations[MAILED.indexOf(name)]));
  return phones[name];
}

const follow = (name) => chair.getByRole('link', { name, exact: true }).click();
const unfold = (page, title) => page.locator('summary').getByText(title, { exact: true }).click();
const tick = (within, name) => within.getByRole('radio', { name, exact: true }).check();
const dialog = () => chair.getByRole('dialog');
const agenda = () => region(chair, 'Agenda').getByRole('heading', { level: 3 });

/** Waits until each member with an address has a mail with this subject, and returns those in the order of `MAILED`. */
async function mailsOn(subject) {
  const listed = async () => (await office.api('GET', '/outbox')).mails.filter((mail) => mail.subject === `${TITLE}: ${subject}`);
  await expect.poll(async () => (await listed()).map(({ to }) => to).sort(), { timeout: 30_000 }).toEqual(MAILED.map(addressOf));
  const mails = (await listed()).sort((one, other) => one.to.localeCompare(other.to));
  return Promise.all(mails.map((mail) => office.api('GET', `/outbox/${mail.id}`)));
}

function assertNotice(written, day = '4 May 2040') {
  [day, ...NOTICE].reduce((rest, part) => rest.slice(having(rest, [part]).indexOf(part)), written.replace(/\s+/g, ' '));
}

/** Presses a button that the chair must see without scrolling. */
async function step(name, within = chair) {
  await button(within, name).waitFor();
  await expect(button(within, name)).toBeInViewport({ ratio: 1 });
  await press(within, name);
}

/** Records a decision without ballots, and checks that it took two presses. */
async function decide(opener, outcome, hands = {}) {
  const before = presses.length;
  await step(opener);
  for (const [label, count] of Object.entries(hands)) await dialog().getByLabel(label, { exact: true }).fill(String(count));
  await step(outcome, dialog());
  await dialog().waitFor({ state: 'hidden' });
  assert.deepEqual(presses.slice(before), [opener, outcome]);
}

test('the organiser plans and announces a meeting', JOURNEY, async () => {
  await chair.getByLabel('Title', { exact: true }).fill(TITLE);
  await chair.getByLabel('Date and time').fill('2040-05-04T19:00');
  await chair.getByLabel('Place (optional)').fill('The boathouse');
  await unfold(chair, 'Quorum');
  await chair.getByLabel('Minimum number of members').fill('3');
  await chair.getByLabel('If the meeting is adjourned for lack of a quorum').selectOption('Another quorum applies');
  await chair.getByRole('group', { name: 'Quorum at the second call' }).getByLabel('Minimum number of members').fill('2');
  await unfold(chair, 'Proxies');
  await chair.getByLabel('Members may appoint another member').check();
  await unfold(chair, 'Casting vote');
  await chair.getByLabel('The chair decides a tie').check();
  await press(chair, 'Create the meeting');
  await chair.getByLabel('A list of voters').fill(LIST);
  await press(chair, 'Add 4 voters');
  await shows(chair, 'Add more members');
  id = new URL(chair.url()).pathname.split('/').at(-1);

  await press(chair, 'Prepare a vote');
  await chair.getByLabel('Kind of vote').selectOption('Motion');
  await chair.getByLabel('Title of the motion').fill('Fees');
  await chair.getByLabel('Wording of the motion').fill(MOTION);
  // Among so few, the figures of a secret vote would be held back.
  await chair.getByLabel('By name').check();
  await press(chair, 'Add to the agenda');

  await press(chair, 'Add a topic');
  await chair.getByLabel('Title of the topic').fill('Annual report');
  await chair.getByLabel('Text for the notice').fill('It was a quiet year on the river.');
  const [chooser] = await Promise.all([chair.waitForEvent('filechooser'), press(chair, 'Attach a PDF')]);
  await chooser.setFiles(PAPER);
  await shows(chair, /Accounts/);
  await press(chair, 'Add to the agenda');

  await press(chair, 'Prepare a vote');
  await chair.getByLabel('The question', { exact: true }).fill('Treasurer');
  await chair.getByLabel('Candidate 1', { exact: true }).fill('Eva Bjørk');
  await press(chair, 'Add to the agenda');
  await shows(dialog(), 'Eva Bjørk is the only candidate');
  await confirm(chair, 'Keep it as an election');

  await press(chair, 'Change the order');
  await press(chair, 'Move up: Annual report');
  await press(chair, 'Save the order');
  await press(chair, 'Announce the meeting');
  await confirm(chair, 'Announce the meeting');
  await press(chair, 'Open early voting: Fees');
  await confirm(chair, 'Open early voting');
  await expect(agenda()).toHaveText(['Annual report', 'Fees', 'Treasurer']);
});

test('the mail, the letter and the page have the same notice', JOURNEY, async () => {
  await follow('Invite by email');
  await press(chair, 'Send 3 invitations');
  await confirm(chair, 'Send 3 invitations');
  invitations = await mailsOn('your link for the meeting');
  const [{ text, html, calendar }] = invitations;
  assertNotice(text);
  assertNotice(html.replace(/<[^>]+>/g, ' '));
  having(calendar.text, ['DTSTART:20400504T170000Z', `SUMMARY:${TITLE}`, 'LOCATION:The boathouse']);

  await openTab(chair, 'Agenda');
  await follow('Print letters');
  await shows(chair, 'Dee · Page 2 of 2');
  const letter = await chair.pdf({ format: 'A4' });
  // A letter's dates follow the organisation's country, and the demonstration has none.
  assertNotice(execFileSync('pdftotext', ['-layout', '-', '-'], { input: letter, encoding: 'utf8' }), 'May 4, 2040');
  await openTab(chair, 'Agenda');

  await openPhone('Ada');
  await shows(phones.Ada, 'Accounts');
  assertNotice(await phones.Ada.locator('main').innerText());
  assert.deepEqual(readFileSync(await download(phones.Ada, 'Accounts')), PAPER.buffer);
});

test('one member votes early, and another grants a proxy', JOURNEY, async () => {
  const { Ada } = phones;
  await unfold(Ada, 'Fees');
  await tick(Ada, 'Against');
  await press(Ada, 'Cast my vote');
  const Cem = await openPhone('Cem');
  await unfold(Cem, 'Ask another member to vote for you');
  await Cem.getByLabel('Their name').fill('Bob');
  await press(Cem, 'Give my proxy to Bob');
  await shows(Ada, 'You have voted');
  await shows(Cem, 'Bob holds your proxy.');
  await Cem.context().close();
  await shows(await openPhone('Bob'), 'You hold a proxy for Cem.');
});

test('the chair adjourns for lack of a quorum, and resumes', JOURNEY, async () => {
  const { Ada, Bob } = phones;
  await step('Open the meeting');
  await shows(dialog(), 'The meeting is not due until');
  await confirm(chair, 'Open the meeting');
  await press(Bob, 'Check in');
  await shows(chair, 'There is no quorum. 1 more member is needed.');

  await step('Adjourn the meeting');
  await dialog().getByLabel('When it continues').fill('2040-05-11T19:00');
  await dialog().getByLabel('New place').fill('The town hall');
  await expect(dialog().getByLabel('Email the new time and place to the members')).toBeChecked();
  await confirm(chair, 'Adjourn the meeting');
  const [{ text, calendar }] = await mailsOn('the meeting is adjourned');
  having(text, ['11 May 2040', 'The town hall']);
  having(calendar.text, [`UID:${id}@`, 'SEQUENCE:1', 'DTSTART:20400511T170000Z', 'LOCATION:The town hall']);
  await shows(Ada, /Continues on:.*11 May 2040/);

  screen = await openSharedPage(app.url, LAPTOP);
  await screen.goto(await chair.getByRole('link', { name: 'Projector' }).getAttribute('href'));
  await shows(screen, /Adjourned until .*11 May 2040/);

  await step('Resume the meeting');
  await shows(chair, 'It is too early for this.');
  const soon = () => ({ to: new Date(Date.now() + 500).toISOString(), tell_members: false });
  await expect(() => office.api('POST', `/meetings/${id}/adjourn`, soon())).toPass();
  await expect(() => office.api('POST', `/meetings/${id}/open`, {})).toPass();
  // The same attendance is now enough.
  await press(Bob, 'Check in');
  await shows(chair, 'There is a quorum. This is the second call.');
  await press(Ada, 'Check in');
  await office.api('POST', `/meetings/${id}/check-in`, { label: DEE });
  await shows(chair, '3 of 4 members present.');
});

test('the motion is amended by a show of hands, and carried by the casting vote', JOURNEY, async () => {
  const { Ada, Bob } = phones;
  await step('Take up this item');
  await step('Next: Fees');
  await shows(screen, MOTION);
  await step('Amend');
  await dialog().getByLabel('The motion as it would read').fill(AMENDED);
  await confirm(chair, 'Move the amendment');
  await shows(screen.locator('del'), '60');
  await shows(screen.locator('ins'), '55');
  await decide('Decide without a ballot', 'Carried', { For: 2, Against: 1 });
  await shows(screen, 'Carried on a show of hands: 2 for, 1 against');
  await shows(screen, 'Declared by the chair');

  await step('Put to the vote as amended: Fees');
  await shows(dialog(), '1 early ballot was cast on the original wording, and will not be counted.');
  await confirm(chair, 'Open the vote');
  await shows(Ada, 'Please vote again below.');
  having(await region(Ada, 'Fees').innerText(), ['Your early vote on “Fees” does not count']);
  await shows(region(Ada, 'Fees'), AMENDED);
  await tick(Ada, 'For');
  await press(Ada, 'Cast my vote');

  // The holder cannot cast his own ballot and forget the other.
  await Bob.getByLabel('Vote the same way for everyone').uncheck();
  await tick(region(Bob, 'Your own ballot'), 'For');
  await press(Bob, 'Cast 2 ballots');
  await expect(region(Bob, 'Ballot for Cem').getByRole('radio').first()).toBeFocused();
  await tick(region(Bob, 'Ballot for Cem'), 'Against');
  await press(Bob, 'Cast 2 ballots');
  await runVoting(app.url, ['vote', app.url + (await office.links(id))[DEE], '--choice', 'Against']);
  await shows(Bob, 'You have also voted on behalf of Cem.');

  await shows(chair, '4 of 4 have voted');
  await step('Close the vote');
  await shows(screen, 'The vote is tied, so the chair has the casting vote.');
  await expect(chair.locator('.row', { hasText: 'Give your casting vote' }).getByRole('button')).toHaveText([
    'Give your casting vote',
    'Next: Treasurer',
  ]);
  await decide('Give your casting vote', 'Casting vote for');
  for (const page of [chair, screen, Ada]) await shows(page, 'Carried on the chair’s casting vote.');
});

test('the sole candidate is elected unopposed, and the meeting closes', JOURNEY, async () => {
  await step('Next: Treasurer');
  await button(chair, 'Vote For or Against: Treasurer').waitFor();
  await decide('Decide without a ballot', 'Elected unopposed: Eva Bjørk');
  await shows(screen, 'Elected unopposed: Eva Bjørk.');
  await press(chair, 'Close the meeting');
  await confirm(chair, 'Close the meeting');
  await shows(phones.Ada, 'The meeting has ended');
  await Promise.all([screen, phones.Ada, phones.Bob].map((page) => page.context().close()));
});

test('the minutes have all of it, with the secretary’s text, and one press mails the results', JOURNEY, async () => {
  await follow('Go to the minutes');
  await follow('Add names and the secretary’s text');
  await chair.getByLabel('Chair', { exact: true }).fill('Ola Nordmann');
  await chair.getByLabel('Secretary', { exact: true }).fill('Kim Lund');
  await unfold(chair, 'Fees');
  await chair.getByRole('group', { name: 'Fees' }).getByLabel('Text', { exact: true }).fill(NOTE);
  await chair.getByRole('group', { name: 'Amendment 1' }).getByLabel('Moved by').fill('Ada');
  await follow(TITLE);
  await chair.waitForURL('**/minutes');

  const decisions = [
    'Carried on a show of hands: 2 for, 1 against',
    AMENDED,
    'Carried on the chair’s casting vote',
    'Elected unopposed: Eva Bjørk',
    'Declared by the chair.',
  ];
  const minuted = [
    ...['The boathouse', 'There was no quorum, and the meeting was adjourned.', 'The town hall', 'Annual report'],
    ...[MOTION, 'Replace “60” with “55”.', 'Early ballots set aside: 1.', 'The ballot ended in a tie', ...decisions],
    ...['Written by the secretary', NOTE, 'Moved by', 'Ola Nordmann', 'Kim Lund'],
  ];
  await readMinutes(chair, ...minuted);
  await readEditableMinutes(chair, ...minuted);

  await press(chair, 'Email the results');
  const [{ text }] = await mailsOn('the result');
  having(text, decisions);
});

test('“Verify everything” passes, and keeps the chair’s word apart', JOURNEY, async () => {
  await chair.goto(`/app/meetings/${id}/minutes`);
  await follow('Verify the votes in this browser');
  await press(chair, 'Verify everything');
  await shows(chair, 'All checks passed');
  having(await region(chair, 'Verify everything').innerText(), [
    'The meeting had no quorum when it was adjourned.',
    'Decision on an amendment to “Fees”',
    'The chair says that their casting vote decided this.',
    'Decided without a ballot, on the chair’s word',
  ]);
});

test('next year’s meeting starts from this one', JOURNEY, async () => {
  await chair.goto(`/app/admin/meetings/${id}`);
  await chooseMore(chair, 'Plan the next meeting from this one');
  await chair.getByLabel('Date and time').fill('2041-05-03T19:00');
  await press(chair, 'Create the draft');
  await chair.getByRole('heading', { level: 1, name: 'Rowers’ meeting 2041' }).waitFor();
  await openTab(chair, 'Members');
  await shows(chair, '4 members on the roll');
  await openTab(chair, 'Agenda');
  await unfold(chair, 'Preview the notice');
  const notice = chair.getByRole('article', { name: 'Notice' });
  await shows(notice, 'Accounts');
  having(await notice.innerText(), ['3 May 2041', ...NOTICE]);
});
