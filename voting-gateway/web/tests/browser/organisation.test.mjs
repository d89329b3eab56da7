// A club holds an election on a server of its own: first administrator, membership list, links by mail, votes on phones,
// a wrong address, a reminder, the result, and its verification.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openPage, test } from './fixtures.mjs';
import { acceptInvitation, button, callWithToken, pathOf, pressAndConfirm, runAs, SECRETARY, startOwnServer, tokenOf, voteFor } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { linkIn, startMailServer } from './mailserver.mjs';
import { IS_FULL_SWEEP } from './sweep.mjs';

const MEMBERS = IS_FULL_SWEEP ? 500 : 120;
/** The number of additional voters, whom the test does not inspect. */
const OTHERS = IS_FULL_SWEEP ? 20 : 6;
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

const addressOf = (number) => `member-${number}@example.org`;
/** Returns the list as a spreadsheet exports it: with a title row, semicolons and a Windows encoding. */
function membershipList() {
  const rows = ['Mitgliederliste 2026;;;', 'Mitgliedsnummer;Vorname;Nachname;E-Mail'];
  for (let number = 1; number <= MEMBERS; number++) rows.push(`${1000 + number};Jörg ${number};Müller;${addressOf(number)}`);
  return Buffer.from([...rows, ';;;', ''].join('\r\n'), 'latin1');
}

let folder, mail, app;
test.beforeAll(async () => {
  folder = temporaryFolder('club');
  // Member 7's address no longer exists. Member 8's provider accepts only the second attempt.
  mail = await startMailServer((address, attempt) => {
    if (address === addressOf(7)) return 550;
    return address === addressOf(8) && attempt === 1 ? 451 : undefined;
  });
  mkdirSync(mail.bounces);
  app = await startOwnServer(folder, 'Chess Club', mail.settings);
});
test.afterAll(async () => {
  await app?.stop();
  mail?.stop();
});

/** A member votes on a phone, from the mail alone. */
async function voteOnPhone(letter, choice) {
  const page = await openPage(app.url, PHONE);
  page.setDefaultTimeout(30_000);
  await page.goto(pathOf(linkIn(letter)));
  await voteFor(page, choice);
  await page.context().close();
}

/** A member votes on the command line. */
async function voteByProgram(letter, choice) {
  const own = mkdtempSync(join(folder, 'member-'));
  const link = linkIn(letter);
  await runAs(own, app.gatewayUrl, ['login', '--link', link]);
  await runAs(own, app.gatewayUrl, ['vote', link.match(/vote\/([0-9a-f]+)/)[1], '--choice', choice, '--yes']);
}

/** Returns a bounce message for a mail (RFC 3464). */
function bounceOf(letter) {
  const id = letter.raw.match(/^Message-ID: (<[^>]+>)/im)[1];
  return [
    'From: MAILER-DAEMON@mx.example.org',
    'To: votes@example.org',
    'Subject: Undelivered Mail Returned to Sender',
    'MIME-Version: 1.0',
    'Content-Type: multipart/report; report-type=delivery-status; boundary="b"',
    '',
    '--b',
    'Content-Type: text/plain',
    '',
    'The mailbox is gone.',
    '--b',
    'Content-Type: message/delivery-status',
    '',
    'Reporting-MTA: dns; mx.example.org',
    '',
    `Final-Recipient: rfc822; ${letter.to}`,
    'Action: failed',
    'Status: 5.1.1',
    'Diagnostic-Code: smtp; 550 5.1.1 user unknown',
    '',
    '--b',
    'Content-Type: text/rfc822-headers',
    '',
    `Message-ID: ${id}`,
    `To: ${letter.to}`,
    '',
    '--b--',
    '',
  ].join('\r\n');
}

test.describe('a club', () => {
  test('holds an election from the first administrator to the verified result', async () => {
    const page = await openPage(app.url);
    page.setDefaultTimeout(30_000);
    await acceptInvitation(page, pathOf(app.invitation));

    await page.getByRole('link', { name: 'New election' }).click();
    await page.getByLabel('Title').fill('Board 2026');
    await button(page, 'Continue').click();
    await page.getByLabel('The question').fill('Who chairs?');
    await page.getByLabel('Candidate 1', { exact: true }).fill('Ada');
    await page.getByLabel('Candidate 2', { exact: true }).fill('Grace');
    await button(page, 'Save and continue').click();
    await page.waitForURL(/step=dates/);
    const id = new URL(page.url()).pathname.split('/')[3];
    await page.getByLabel(/^By hand/).check();
    await button(page, 'Save and continue').click();

    await page.getByLabel('Or open a file').setInputFiles({ name: 'Mitglieder.csv', mimeType: 'text/csv', buffer: membershipList() });
    await page.getByText(/Jörg 1/).first().waitFor();
    await button(page, `Add ${MEMBERS} voters`).click();
    await page.getByText(`of ${MEMBERS}`).first().waitFor();
    await page.getByRole('navigation', { name: 'Setup steps' }).getByRole('button', { name: 'Rules' }).click();
    await page.getByLabel(/^Open/).check();
    await button(page, 'Save and continue').click();
    await pressAndConfirm(page, 'Announce the election');
    await pressAndConfirm(page, 'Open voting');
    await page.locator('.chip', { hasText: 'Open' }).waitFor();

    const send = async (kind, name) => {
      await page.goto(`/app/admin/${id}/mail`);
      await page.getByLabel('Type of email').selectOption(kind);
      await pressAndConfirm(page, /^Send (the |[\d,]+ invitation)/);
      await page.getByRole('article', { name }).getByRole('heading', { name: / · Done$/ }).waitFor({ timeout: 120_000 });
    };
    await send('invitation', 'Invitation 1');
    const letters = new Map(mail.taken.map((letter) => [letter.to, letter]));
    assert.equal(mail.taken.length, MEMBERS - 1, 'everybody has one mail, but for the member who has moved on');
    assert.equal(letters.size, MEMBERS - 1);
    assert.equal(letters.has(addressOf(7)), false);

    await voteOnPhone(letters.get(addressOf(1)), 'Ada');
    await voteOnPhone(letters.get(addressOf(8)), 'Ada');

    // An accepted mail bounces later. The page lists it with the rejected one, and both addresses are corrected.
    writeFileSync(join(mail.bounces, 'returned'), bounceOf(letters.get(addressOf(9))));
    const token = await tokenOf(app.gatewayUrl, SECRETARY);
    await mail.until((taken) => taken.some(({ to, text }) => to === 'secretary@example.org' && text.includes('A new device signed in')));
    const mailings = () => callWithToken(app.gatewayUrl, token, 'GET', `/elections/${id}/mailings`);
    while ((await mailings()).unreached < 2) await page.waitForTimeout(200); // poll interval
    await page.reload();
    await page.getByText('2 voters have no working address').waitFor();
    for (const number of [7, 9]) {
      await callWithToken(app.gatewayUrl, token, 'PUT', `/elections/${id}/voters/${1000 + number}`, { email: `new-${number}@example.org` });
    }
    await page.reload();
    await page.getByRole('article', { name: 'Invitation 1' }).getByRole('button', { name: 'Send again' }).click();
    await mail.until((taken) => [7, 9].every((number) => taken.some(({ to }) => to === `new-${number}@example.org`)));
    assert.equal(mail.taken.length, MEMBERS + 2, 'besides the secretary’s alert, only those two get another mail');
    await voteOnPhone(mail.taken.find(({ to }) => to === 'new-7@example.org'), 'Grace');

    const others = Array.from({ length: OTHERS }, (_, place) => letters.get(addressOf(100 + place)));
    await Promise.all([0, 1].map(async (half) => {
      for (const letter of others.filter((_, place) => place % 2 === half)) await voteByProgram(letter, 'Ada');
    }));

    const before = mail.taken.length;
    await send('reminder', 'Reminder 2');
    const reminded = mail.taken.slice(before).map(({ to }) => to);
    const voted = new Set([1, 8, ...others.map((_, place) => 100 + place)].map(addressOf).concat('new-7@example.org'));
    assert.equal(new Set(reminded).size, reminded.length);
    assert.equal(reminded.length, MEMBERS - voted.size, 'exactly those who have not voted');
    assert.deepEqual(reminded.filter((to) => voted.has(to)), []);
    assert.equal(linkIn(mail.taken.findLast(({ to }) => to === addressOf(2))), linkIn(letters.get(addressOf(2))), 'with the same link');

    await page.goto(`/app/admin/${id}`);
    await pressAndConfirm(page, 'Close voting');
    await page.locator('.chip', { hasText: 'Final result' }).waitFor();
    const bundle = join(folder, 'board.bundle');
    await runAs(folder, app.gatewayUrl, ['export', linkIn(letters.get(addressOf(2))), '-o', bundle]);
    const verified = JSON.parse(await runAs(folder, app.gatewayUrl, ['verify', bundle, '--output', 'json']));
    const [ada, grace] = verified.summary.report.contests[0].options;
    assert.deepEqual([ada.name, Number(ada.votes), grace.name, Number(grace.votes)], ['Ada', 2 + OTHERS, 'Grace', 1]);
  });
});
