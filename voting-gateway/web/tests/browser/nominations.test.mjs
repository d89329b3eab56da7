// From the call for nominations to a ballot, with one link for each member.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { auditLayout } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { castVote, mailTexts, PEOPLE, startSession, voted, WEB } from './harness.mjs';
import { officeAt } from './office.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };
const ROLL = ['Ann Archer', 'Ben Baker', 'Cyd Clark'].map((name) => ({
  name,
  email: `${name.slice(0, 3).toLowerCase()}@nominations.example`,
}));

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const follow = (page, name) => page.getByRole('link', { name, exact: true }).click();
const answer = (page, name) => page.getByRole('dialog').getByRole('button', { name, exact: true }).click();

/** Waits for a text, and checks the page that has it. */
async function check(page, text) {
  await page.getByText(text).first().waitFor();
  await auditLayout(page, text);
}

/** Returns the path in the first mail to a member, which is the call. */
async function mailedLink(url, { email }) {
  const [text] = await mailTexts(url, ({ to }) => to === email);
  return text.match(/\/vote\/\w+\/nominations#\S+/)[0];
}

test('members nominate, second and vote with the link in the call', async ({ demo }) => {
  const office = await officeAt(demo.url);
  const contests = [{ title: 'Chair', method: 'plurality', options: [{ name: 'Zoë Okafor' }], nominated: true }];
  const id = await office.draft('Officers', { secrecy: 'open', candidates: undefined, contests }, ROLL);
  await office.api('POST', `/elections/${id}/voters`, 'name,member number,postal address\nDora Post,17,1 High Street');
  const organiser = await openPage(demo.url, { viewport: { width: 1280, height: 800 } });
  const member = await openPage(demo.url, PHONE);

  await startSession(organiser, PEOPLE.admin, `/app/admin/${id}`);
  await follow(organiser, 'Call for nominations');
  await expect(organiser.getByRole('button', { name: 'Open nominations' })).toBeInViewport({ ratio: 1 });
  await organiser.getByText('Seconders and other rules').click();
  await organiser.getByLabel('What support does a nomination need?').selectOption('seconder');
  await check(organiser, 'A candidate needs 2 supporters.');
  await press(organiser, 'Open nominations');
  await press(organiser, 'Email the call');
  await answer(organiser, 'Send');
  const [ann, ben, cyd] = await Promise.all(ROLL.map((one) => mailedLink(demo.url, one)));

  await follow(organiser, 'Print 1 letter');
  await expect(organiser).toHaveURL(`/app/admin/${id}/nominations/letters`);
  const { letters } = await office.api('GET', `/elections/${id}/nominations/letters`);
  await expect(organiser.getByRole('article', { name: 'Letter to Dora Post' })).toContainText(letters[0].code);
  await check(organiser, 'The call as letters');
  await follow(organiser, 'Back to the nominations');

  await member.goto(ann);
  await check(member, 'Nominations are open until');
  await follow(member, 'Propose a candidate: Chair');
  await member.getByLabel('Another member').check();
  await member.getByLabel('Find the member').fill('ben');
  await member.getByLabel('Ben Baker').check();
  await check(member, 'Who are you proposing?');
  await press(member, 'Send the nomination');
  await member.getByText('Has not accepted yet').waitFor();

  await member.goto(ben);
  await check(member, 'Ann Archer has proposed you');
  await press(member, 'Yes, I will stand');
  const [chooser] = await Promise.all([member.waitForEvent('filechooser'), press(member, 'Add a photo')]);
  await chooser.setFiles(join(WEB, '../tests/photos/sideways-gps.jpg'));
  await expect
    .poll(() => member.getByRole('img', { name: 'Photo of Ben Baker' }).evaluate((photo) => photo.naturalWidth))
    .toBeGreaterThan(0);
  await member.getByLabel('Statement').fill('I will mend the roof.');
  await member.reload();
  await check(member, '5 of 300 words');
  await press(member, 'Save');
  await member.getByText('Needs a seconder').waitFor();

  await member.goto(cyd);
  await press(member, 'Second this nomination: Ben Baker');
  await check(member, 'You have seconded this nomination.');

  await organiser.reload();
  await press(organiser, 'Details: Ben Baker');
  await check(organiser, 'Ready for your decision.');
  await press(organiser, 'Admit: Ben Baker');
  await organiser.getByText('2 on the ballot, for 1 seat').waitFor();
  await press(organiser, 'Close nominations');
  await check(organiser, 'Closing cannot be undone.');
  await answer(organiser, 'Close nominations');
  const [download] = await Promise.all([organiser.waitForEvent('download'), press(organiser, 'Download the record')]);
  assert.match(readFileSync(await download.path(), 'utf8'), /Cyd Clark/);
  await member.reload();
  await check(member, 'Nominations are closed.');

  await follow(organiser, 'Review the election');
  await press(organiser, 'Announce the election');
  await answer(organiser, 'Announce the election');
  await office.until(id, ({ phase }) => phase === 'scheduled');
  await office.api('POST', `/elections/${id}/open`);

  await member.goto(ann);
  await member.getByRole('img', { name: 'Photo of Ben Baker' }).waitFor();
  await member.getByRole('radio', { name: 'Ben Baker' }).check();
  await castVote(member);
  await voted(member);
});
