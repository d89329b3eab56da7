// Photos, statements and PDFs from the editor to the ballot, and the way from a refused election to its field.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { openWindow, PEOPLE, startSession, WEB } from './harness.mjs';
import { officeAt } from './office.mjs';

const PDF = Buffer.from('%PDF-1.4\n% minutes\n%%EOF\n');
/** Blue with a red top left corner. AVIF has HEIC's container, and the gateway reads neither. Chromium reads only AVIF. */
const [HEIC, AVIF] = ['heic', 'avif'].map((kind) => join(WEB, `../tests/photos/red-corner.${kind}`));

let app, office, page;
test.beforeAll(async ({ browser, demo }) => {
  app = demo;
  office = await officeAt(app.url);
  ({ page } = await openWindow(browser, app.url));
  await startSession(page, PEOPLE.admin);
  // Edits are abandoned on purpose.
  page.on('dialog', (dialog) => dialog.accept());
});
test.afterAll(closeWindows);

const button = (name) => page.getByRole('button', { name });
const field = (path) => page.locator(`[id="${path}"]`);
const focused = (path) => page.locator(`[id="${path}"]:focus`).waitFor();
const heading = (name) => page.getByRole('heading', { level: 1, name }).waitFor();
const draft = (title) => office.draft(title, { secrecy: 'open' }, [{ email: 'ann@example.org' }]);

async function pick(name, file) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(name).click()]);
  await chooser.setFiles(file);
}

test('a question that is too long is named with its limit, and one press leads to it', async () => {
  await page.goto(`/app/admin/${await draft('Long')}/edit?step=questions`);
  await field('contests[0].title').fill('ä'.repeat(151));
  await page.getByRole('button', { name: 'Checklist' }).first().click();
  await heading('Checklist');
  await button(/Question 1: The question is too long\. The limit is 300/).click();
  await focused('contests[0].title');
});

test('what only the gateway refuses leads to its field too', async () => {
  await page.goto(`/app/admin/${await draft('Hidden')}/edit?step=questions`);
  await field('contests[0].options[1].name').fill('B\u202Eob');
  await button('Save and continue').click();
  await page.getByRole('alert').getByText('Question 1: Please check name 2 on the ballot.').waitFor();
  await audit(page, 'a refused field');
  await button('Go to the field').click();
  await focused('contests[0].options[1].name');
});

test('the gateway’s limit is stated, and its field is found from another step', async () => {
  const id = await draft('Limited');
  await page.goto(`/app/admin/${id}/edit?step=basics`);
  await field('title').fill('Limited here');
  // The editor knows the limits too, so the request has to be changed on its way.
  await page.route(`**/elections/${id}`, (route) => {
    const body = route.request().postDataJSON();
    if (body) body.contests[0].title = 'a'.repeat(301);
    return route.continue(body ? { postData: body } : {});
  });
  await button('Save and continue').click();
  await page.getByRole('alert').getByText('Question 1: Please shorten the title. The limit is 300 bytes').waitFor();
  await page.getByRole('alert').getByRole('button').click();
  await focused('contests[0].title');
});

test('the browser converts a picture that only it can read, and says what to do with one that it cannot', async () => {
  const id = await draft('Pictures');
  await page.goto(`/app/admin/${id}/edit?step=questions`);
  await button('Details of candidate 1').click();
  await pick('Add a photo: Ada', HEIC);
  await page.getByRole('alert').getByText('Export the picture as a JPEG').waitFor();
  await pick('Add a photo: Ada', AVIF);
  await button('Replace the photo: Ada').waitFor();
  const photo = page.getByRole('img', { name: 'Photo of Ada' }).and(page.locator('[data-drawn]')).first();
  const [red, , blue] = await photo.evaluate((canvas) => [...canvas.getContext('2d').getImageData(10, 10, 1, 1).data]);
  assert.ok(red > 200 && blue < 50, 'the stored photo has the red corner');
});

test('voters get the uploaded files, and nothing that does not have their hash', async () => {
  const id = await draft('Board');
  await page.goto(`/app/admin/${id}/edit?step=questions`);
  await button('Details of candidate 1').click();
  await pick('Add a photo: Ada', join(WEB, '../tests/photos/sideways-gps.jpg'));
  await button('Replace the photo: Ada').waitFor();
  await button('Add a statement: Ada').click();
  await page.getByRole('dialog').getByRole('textbox').fill('<b>Read</b> www.ada.example/plan.');
  await button('Save the statement').click();
  await button('Edit the statement: Ada').waitFor();
  await page.getByText('Text and documents', { exact: true }).click();
  await pick('Attach a PDF', { name: 'Minutes.pdf', mimeType: 'application/pdf', buffer: PDF });
  await button('Remove: Minutes').waitFor();
  await audit(page, 'the editor with files');
  await button('Save and continue').click();
  await heading('Dates');
  const [link] = Object.values(await office.links(await office.open(id)));

  const voter = await openPage(app.url);
  await voter.goto(link);
  const photo = voter.getByRole('img', { name: 'Photo of Ada' }).and(voter.locator('[data-drawn]'));
  const [red, green] = await photo.evaluate((canvas) => [...canvas.getContext('2d').getImageData(50, 50, 1, 1).data]);
  assert.ok(red > 200 && green < 50, 'its top left is red once it is upright');
  await voter.getByLabel('Statement by Ada').click();
  await voter.getByText('<b>Read</b>').waitFor();
  assert.equal(
    await voter.getByRole('link', { name: 'www.ada.example/plan' }).getAttribute('href'),
    'https://www.ada.example/plan',
  );
  const [download] = await Promise.all([voter.waitForEvent('download'), voter.getByRole('button', { name: 'Minutes' }).click()]);
  assert.deepEqual([download.suggestedFilename(), readFileSync(await download.path())], ['Minutes.pdf', PDF]);

  await voter.route(/\/files\/[0-9a-f]{64}$/, (route) => route.fulfill({ body: 'Vote for Bob.' }));
  await voter.reload();
  await voter.getByText('Photo did not load').waitFor();
  await voter.getByLabel('Statement by Ada').click();
  await voter.getByRole('button', { name: 'Minutes' }).click();
  await voter.getByText('The server sent a different file').nth(1).waitFor();
  assert.equal(await voter.getByText('Vote for Bob.').count(), 0);
});
