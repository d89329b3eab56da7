// An organiser enters the trustees' addresses, and sees what was mailed.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { call, openWindow, PEOPLE, startSession, sticksOut } from './harness.mjs';

let app, browser;
test.beforeAll(({ browser: chromium, demo }) => {
  browser = chromium;
  app = demo;
});
test.afterAll(closeWindows);

/** Creates a draft with invited trustees, and opens its overview. */
async function overview(options) {
  const sealing = { trustees: [{ name: 'Ann <b>Lee</b>' }, { name: 'Ben' }] };
  const dates = { start_date: '2026-01-01T00:00:00Z', end_date: '2099-01-01T00:00:00Z' };
  const { id } = await call(
    app.url,
    'POST',
    '/elections',
    { title: 'Statutes', candidates: ['Yes', 'No'], timing: 'officer', ...dates, sealing },
    PEOPLE.admin,
  );
  const window = await openWindow(browser, app.url, options);
  await startSession(window.page, PEOPLE.admin, `/app/admin/${id}`);
  return { ...window, card: window.page.getByRole('region', { name: 'Mail to trustees' }) };
}

test('mails a trustee whose address is saved, in their language', async () => {
  const { context, page, card } = await overview({ viewport: { width: 390, height: 844 } });
  const ann = card.getByRole('group', { name: 'Ann <b>Lee</b>' });
  const save = card.getByRole('button', { name: 'Save addresses' });
  await ann.getByLabel('Email for Ann <b>Lee</b>').fill('ann@example');
  await ann.getByLabel('Language').selectOption('Français');
  await save.click();
  await card.getByText('`ann@example` is not an email address').waitFor();
  await ann.getByLabel('Email for').fill('ann@example.org');
  await save.click();
  await ann.getByText('Last emailed:').waitFor();
  await ann.getByRole('button', { name: 'Send again' }).waitFor();
  assert.equal(await card.getByText('Last emailed:').count(), 1);
  assert.deepEqual(await sticksOut(page), []);
  await audit(page, 'mail to trustees');

  await page.goto('/app/outbox');
  await page.getByText('Merci de créer votre clé de garant (Statutes)').waitFor();
  await context.close();
});

test('says so if there is no mail server, and offers the links', async () => {
  const { context, page, card } = await overview();
  // A demonstration always has its outbox.
  await page.route('**/trustees/mail', async (route) => {
    const mails = await (await route.fetch()).json();
    mails.trustees[1].turn = 'ceremony';
    await route.fulfill({ json: { ...mails, can_send: false } });
  });
  await card.getByText('No mail server is set up').waitFor();
  await card.getByRole('button', { name: 'Copy Ben’s link' }).waitFor();
  assert.equal(await card.getByRole('textbox').count(), 0);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await context.close();
});
