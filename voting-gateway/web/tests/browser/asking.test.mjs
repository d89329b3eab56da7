// Steps that reach voters say what they will do, and ask first.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { button, linksOf, openElection, openWindow, PEOPLE, startSession, sticksOut, tokenOf } from './harness.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };
const VOTERS = [
  { email: 'ann@example.org', name: 'Ann Lee' },
  { email: 'ben@example.org', name: 'Ben Ott' },
];

let app, token, id, page;
test.beforeAll(async ({ browser, demo }) => {
  app = demo;
  token = await tokenOf(app.url, PEOPLE.admin);
  id = await openElection(app.url, token, { title: 'Board', candidates: ['Ada', 'Bob'] }, VOTERS);
  ({ page } = await openWindow(browser, app.url, PHONE));
  await startSession(page, PEOPLE.admin, `/app/admin/${id}/voters`);
});
test.afterAll(closeWindows);

test('replaces a voting link only after asking', async () => {
  const links = () => linksOf(app.url, token, id);
  const issued = await links();
  const dialog = page.getByRole('dialog');
  const ask = async () => {
    await button(dialog, 'Replace the link').click();
    await dialog.getByText('for Ann Lee will stop working').waitFor();
  };
  await button(page, 'Change Ann Lee').click();
  await ask();
  await audit(page, 'replacing a link');
  await button(dialog, 'Keep the current link').click();
  await ask();
  assert.deepEqual(await links(), issued);

  await button(dialog, 'Replace the link').click();
  await dialog.getByText('replaced the link').waitFor();
  assert.notDeepEqual(await links(), issued);
});

test('says how many invitations it will send', async () => {
  await page.goto(`/app/admin/${id}/mail`);
  await button(page, 'Send 2 invitations').click();
  assert.deepEqual(await sticksOut(page), []);
  await button(page.getByRole('dialog'), 'Send 2 invitations').click();
  await page.getByRole('heading', { name: 'Invitation · Done' }).waitFor();
});
