// Organisers' accounts: invitation, setup link, own elections and removal.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openSection, openSetting } from './desk.mjs';
import { openPage, test } from './fixtures.mjs';
import { mailTexts, PEOPLE, pathOf, startApp, startSession, tabTo } from './harness.mjs';

const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const PASSWORD = 'correct horse battery staple';

let app;
test.beforeAll(async () => {
  app = await startApp();
});
test.afterAll(() => app?.stop());

/** Returns the link in the newest mail to `to`, from the demonstration's outbox. */
async function mailedLink(to) {
  const [text] = await mailTexts(app.url, (mail) => mail.to === to);
  return text.match(/https?:\S+#\S+/)[0];
}

const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);

test('an organiser is invited, sets a password on a phone, and runs elections until they are removed', async () => {
  const admin = await openPage(app.url);
  await startSession(admin, PEOPLE.admin, '/app/admin');
  await openSetting(admin, 'Who can sign in');
  await admin.getByRole('button', { name: 'Invite somebody' }).click();
  const dialog = admin.getByRole('dialog');
  await dialog.getByLabel('Email address').fill('olga@example.org');
  await dialog.getByLabel('Name', { exact: true }).fill('Olga <b>Ott</b>');
  assert(await dialog.getByLabel(/^Organiser/).isChecked());
  await audit(admin, 'somebody is invited');
  await dialog.getByRole('button', { name: 'Invite somebody' }).click();
  await admin.getByText('will get an email with a link').first().waitFor();
  await admin.getByText('No password yet').waitFor();
  const link = await mailedLink('olga@example.org');
  await audit(admin, 'people');

  // The token is removed from the URL immediately. The password hint updates with every keystroke.
  const olga = await openPage(app.url, PHONE);
  await olga.goto(pathOf(link));
  const field = olga.getByLabel('New password');
  await field.waitFor();
  assert.equal(new URL(olga.url()).hash, '');
  await field.fill('fourteen chars');
  await olga.getByText('1 more character:').waitFor();
  assert.equal(await field.getAttribute('type'), 'password');
  await olga.getByLabel('Show the password').check();
  assert.equal(await field.getAttribute('type'), 'text');
  await audit(olga, 'a password is set');
  assert(await fits(olga));
  await field.fill(PASSWORD);
  await olga.getByRole('button', { name: 'Set password and sign in' }).click();
  await olga.waitForURL('**/app/admin');
  await olga.getByRole('link', { name: 'New election' }).waitFor();
  await openSection(olga, 'Settings');
  await olga.getByRole('link', { name: 'Network' }).first().waitFor();
  assert.equal(await olga.getByRole('link', { name: 'Who can sign in' }).count(), 0, 'people are for administrators');
  await openSection(olga, 'Elections');
  await olga.getByText('No elections yet').waitFor();
  await olga.goto('/app/people');
  await olga.getByText('You cannot open this page').waitFor();

  // The link works only once.
  const late = await openPage(app.url);
  await late.goto(pathOf(link));
  await late.getByLabel('New password').fill(PASSWORD);
  await late.getByRole('button', { name: 'Set password and sign in' }).click();
  await late.getByText('This link has already been used').waitFor();
  await late.getByRole('link', { name: 'Ask for a new link' }).click();
  await late.getByRole('heading', { name: 'Forgotten your password?' }).waitFor();

  await admin.getByRole('button', { name: 'Change Olga' }).click();
  await admin.getByRole('dialog').getByRole('button', { name: 'Remove', exact: true }).click();
  await audit(admin, 'somebody is removed');
  await admin.getByRole('dialog').getByRole('button', { name: 'Remove', exact: true }).click();
  await admin.getByText('has been removed').first().waitFor();
  await olga.goto('/app/admin');
  await olga.waitForURL('**/app/login**');
});

test('an election has helpers, by the keyboard alone and in German', async () => {
  const page = await openPage(app.url, { locale: 'de-DE', ...PHONE });
  await page.goto('/app/login');
  await page.getByLabel('E-Mail-Adresse').fill(PEOPLE.admin.email);
  await page.getByLabel('Passwort').fill(PEOPLE.admin.password);
  await page.getByRole('button', { name: 'Anmelden' }).click();
  await page.waitForURL('**/app/admin');
  // Simulate a server without mail, where the inviter passes the link on.
  await page.route('**/people', async (route) => {
    if (route.request().method() !== 'POST') return route.fallback();
    const response = await route.fetch();
    return route.fulfill({ response, json: { ...(await response.json()), mailed: false, link: '/app/password#secret' } });
  });
  await page.goto('/app/people');
  await tabTo(page, 'Jemanden einladen');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByLabel('E-Mail-Adresse').fill('hanna@example.org');
  await page.getByRole('dialog').getByLabel('Name', { exact: true }).fill('Hanna');
  await page.keyboard.press('Enter');
  await page.getByText(`${app.url}/app/password#secret`).waitFor();
  await page.getByRole('button', { name: 'Schließen' }).click();
  assert(await fits(page));

  await page.goto('/app/admin/elections');
  await page.getByRole('link', { name: 'Board election', exact: true }).click();
  await page.getByLabel('Person hinzufügen').fill('alice@example.com');
  await page.keyboard.press('Enter');
  await page.getByText('Niemand mit der Rolle').waitFor();
  await page.getByLabel('Person hinzufügen').fill('hanna@example.org');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Hanna aus dem Team entfernen' }).click();
  await page.getByRole('button', { name: 'Hanna aus dem Team entfernen' }).waitFor({ state: 'detached' });
  assert(await fits(page));
});

test('whoever has forgotten a password is told what to do', async () => {
  const page = await openPage(app.url, PHONE);
  await page.goto('/app/login');
  await page.getByRole('link', { name: 'Forgotten your password?' }).click();
  await page.getByLabel('Email address').fill('alice@example.com');
  await audit(page, 'a password is forgotten');
  await page.getByRole('button', { name: 'Send the link' }).click();
  await page.getByText('Check your inbox').waitFor();
  assert.match(await mailedLink('alice@example.com'), /\/app\/password#/);
});
