// Inviting trustees by link, so that nobody has to paste a key.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { auditLayout } from './audit.mjs';
import { closeWindows, JOURNEY, test } from './fixtures.mjs';
import { button, call, openWindow, pathOf, PEOPLE, startSession } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

let app, browser;
const folder = temporaryFolder('invited');
test.beforeAll(({ browser: chromium, demo }) => {
  browser = chromium;
  app = demo;
});
test.afterAll(closeWindows);

const PHONE = { viewport: { width: 390, height: 844 } };
const step = (page, name) => page.getByRole('navigation', { name: 'Steps' }).getByRole('button', { name }).click();

/** The link that the page copies for a trustee. */
async function copied(page, name) {
  await button(page, `Copy the link for ${name}`).click();
  await page.getByText('Copied').first().waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Opens a link on a phone, generates a key, and waits for the confirmation. */
async function makeKey(link, name) {
  const window = await openWindow(browser, app.url, PHONE);
  const { page } = window;
  await page.goto(pathOf(link));
  await page.getByText(`${name}, Demo Administrator would like you to be a trustee for “Statutes”.`).waitFor();
  await auditLayout(page, 'what a trustee is asked for');
  const saved = page.waitForEvent('download');
  await button(page, 'Make a key').click();
  await (await saved).saveAs(join(folder, `${name}.key`));
  await page.getByText(`Thank you, ${name}.`).waitFor();
  await auditLayout(page, 'thanks');
  return window;
}

test.describe('trustees asked by a link', () => {
  test('make their keys on their phones, and go on from there to the ceremony', JOURNEY, async () => {
    const { context, page, faults } = await openWindow(browser, app.url);
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await startSession(page, PEOPLE.admin, '/app/admin/new');
    await page.getByLabel('Title').fill('Statutes');
    await button(page, 'Continue').click();
    await page.getByLabel('The question').fill('Do we accept them?');
    await page.getByLabel('Candidate 1', { exact: true }).fill('Yes');
    await page.getByLabel('Candidate 2', { exact: true }).fill('No');
    await step(page, 'Voters');
    await page.getByLabel('A list of voters').fill('email\nalice@example.com\nbob@example.com\ncarol@example.com');
    await button(page, 'Add 3 voters').click();
    await page.getByText('Voters 1 to 3 of 3').waitFor();
    await step(page, 'Rules');
    await page.getByLabel(/^Secret, guarded by trustees/).check();
    await button(page, 'Ask other people').click();
    await page.getByLabel('Name of trustee 1').fill('Ann');
    await button(page, 'Add a trustee').click();
    await page.getByLabel('Name of trustee 2').fill('Ben');
    await button(page, 'Save and continue').click();
    await page.getByText('These trustees have not made their keys yet: Ann, Ben.').waitFor();
    assert.equal(await button(page, 'Start the key ceremony').getAttribute('aria-disabled'), 'true');
    await page.getByRole('button', { name: /These trustees have not made/ }).click();
    await auditLayout(page, 'links for trustees in the wizard');
    const mail = new URL(await page.getByRole('link', { name: 'Email Ann' }).getAttribute('href'));
    const ann = await copied(page, 'Ann');
    assert.ok(mail.searchParams.get('body').includes(ann), 'the mail has the link');
    const first = await makeKey(ann, 'Ann');

    // The wizard detects the key automatically, and preserves unsaved input.
    await page.getByText('Ann has made a key.').waitFor();
    const ben = await copied(page, 'Ben');
    const second = await makeKey(ben, 'Ben');
    await step(page, 'Checklist');
    await page.getByText('Everything is ready').waitFor();
    await button(page, 'Start the key ceremony').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start the key ceremony' }).click();
    await page.getByText('Waiting for Ann, Ben.').waitFor();

    // Both trustees' pages are still open, so they have the keys and continue.
    await first.page.getByText('You are trustee 1, Ann.').waitFor();
    await button(first.page, 'Take part as trustee 1').click();
    await button(second.page, 'Take part as trustee 2').click();
    await page.getByText('The key is ready.').waitFor({ timeout: 60_000 });
    for (const window of [{ context, faults }, first, second]) {
      assert.deepEqual(window.faults, []);
      await window.context.close();
    }
  });

  test('are told when their link is no longer good', async () => {
    const sealing = { trustees: [{ name: 'Ann' }] };
    const definition = { title: 'Board', candidates: ['Ada', 'Grace'], start_date: '2030-01-01T08:00:00Z', end_date: '2030-01-02T08:00:00Z', sealing };
    const { id } = await call(app.url, 'POST', '/elections', definition, PEOPLE.admin);
    const { context, page } = await openWindow(browser, app.url, PHONE);
    await page.goto(`/app/trustee/${id}#AAAAAAAAAAAAAAAAAAAAAA`);
    await page.getByText('This link is no longer valid').waitFor();
    await auditLayout(page, 'a link that is no longer good');
    await context.close();
  });
});
