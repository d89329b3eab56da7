// Mail to voters, from writing it to opening its link. A demonstration stores mails in an outbox.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import {
  button,
  openElection,
  PEOPLE,
  pathOf,
  pressAndConfirm,
  signIn,
  startApp,
  startSession,
  sticksOut,
  tabTo,
  tokenOf,
} from './harness.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };

let app, token;
test.beforeAll(async () => {
  app = await startApp();
  token = await tokenOf(app.url, PEOPLE.admin);
});
test.afterAll(() => app?.stop());

test.describe('mail', () => {
  test('leads from the words of an organiser to a ballot on a phone', async () => {
    const id = await openElection(app.url, token, { title: 'Board & <friends>', candidates: ['Ada', 'Bob'] });
    const page = await openPage(app.url);
    page.setDefaultTimeout(15_000);
    await startSession(page, PEOPLE.admin, `/app/admin/${id}/mail`);
    const german = page.getByText('Wording in German');
    await german.waitFor({ state: 'attached' });
    assert.equal(await german.isVisible(), false, 'few voters get another language than the election’s');
    await page.getByText('Wording in English').click();
    await german.waitFor();
    await page.getByLabel('Subject').first().fill('{title}: come {nmae}');
    await button(page, 'Preview the email').click();
    await page.getByRole('alert').getByText('{nmae}').waitFor();
    await page.getByLabel('Subject').first().fill('{title}: it is your turn, {name}');
    await button(page, 'Preview the email').click();
    await page.getByText('Board & <friends>: it is your turn, Demo Administrator').waitFor();
    await audit(page, 'mail');
    await button(page, 'Send me a test').click();
    await page.getByText('Sent to admin@example.com.').waitFor();

    // By keyboard alone.
    await page.getByRole('heading', { level: 1 }).focus();
    await tabTo(page, 'Send 3 invitations');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').getByText('personal link').waitFor();
    await button(page.getByRole('dialog'), 'Send 3 invitations').click();
    const sent = page.getByRole('article', { name: 'Invitation 1' });
    await sent.getByRole('heading', { name: 'Invitation · Done' }).waitFor();
    assert.match(await sent.locator('dl').innerText(), /Sent\s+3/);
    await audit(page, 'what was sent');

    await page.goto('/app/outbox');
    await page.getByRole('row').filter({ hasText: 'alice@example.com' }).getByRole('link').click();
    await page.getByRole('heading', { level: 1, name: /^Board & <friends>: it is your turn/ }).waitFor();
    await audit(page, 'a mail');
    const link = await page.getByRole('link', { name: `/vote/${id}#` }).getAttribute('href');

    const phone = await openPage(app.url, PHONE);
    await phone.goto(pathOf(link));
    await phone.getByRole('heading', { level: 1, name: 'Board & <friends>' }).waitFor();
    await phone.getByLabel('Ada', { exact: true }).waitFor();
  });

  test('fits a phone, and speaks German', async () => {
    const id = await openElection(app.url, token, { title: 'Vorstand', timing: 'fixed', candidates: ['Ada', 'Bob'] });
    const page = await openPage(app.url, PHONE);
    page.setDefaultTimeout(15_000);
    await signIn(page, PEOPLE.admin, `/app/admin/${id}/mail`);
    await page.evaluate(() => localStorage.setItem('voting.locale', 'de'));
    await page.reload();
    await page.getByRole('heading', { level: 1, name: 'Vorstand' }).waitFor();
    await page.getByLabel('Art der E-Mail').selectOption('reminder');
    await page.getByLabel('Wann').selectOption('24');
    for (const language of ['Englisch', 'Deutsch']) await page.getByText(`Wortlaut auf ${language}`).click();
    assert.deepEqual(await sticksOut(page), []);
    await pressAndConfirm(page, 'Erinnerung senden');
    await page.getByRole('heading', { name: 'Erinnerung · Geplant' }).waitFor();
    await button(page, 'Anhalten').click();
    await page.getByRole('heading', { name: 'Erinnerung · Angehalten' }).waitFor();
    assert.deepEqual(await sticksOut(page), []);
  });
});
