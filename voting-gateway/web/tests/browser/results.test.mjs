import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { openPage, test } from './fixtures.mjs';
import { call, importElection, openElection, PEOPLE, runVoting, startSession, sticksOut, tokenOf, verdictOf } from './harness.mjs';
import { readMinutes } from './minutes.mjs';

const METHODS = ['scottish-stv', 'schulze', 'plurality'];
let app;
const ids = new Map();
test.beforeAll(async ({ demo }) => {
  app = demo;
  for (const method of METHODS) ids.set(method, await importElection(app.url, method, method === 'schulze' ? { seats: 1 } : {}));
  // The list of elections must also fit with a cancelled one.
  const id = await openElection(app.url, await tokenOf(app.url, PEOPLE.admin), { title: 'Called off', candidates: ['Ada', 'Bob'] });
  await call(app.url, 'POST', `/elections/${id}/cancel`, { reason: 'The hall has burnt down.' }, PEOPLE.admin);
});

const pathOf = (method) => `/app/elections/${ids.get(method)}/result`;

test.describe('results', () => {
  for (const locale of ['en-GB', 'de-DE']) {
    test(`fit a phone, and a window enlarged to 200 and 400 per cent: ${locale}`, async () => {
      const page = await openPage(app.url, { locale });
      for (const path of [...METHODS.map(pathOf), `/app/elections/${ids.get('schulze')}/board`, '/app/elections', '/app/check', '/app/network']) {
        await page.goto(path);
        await page.getByRole('heading', { level: 1 }).waitFor();
        await page.locator('main .table, main form, main .card').first().waitFor();
        for (const viewport of [{ width: 640, height: 400 }, { width: 320, height: 256 }, { width: 390, height: 844 }]) {
          await page.setViewportSize(viewport);
          assert.deepEqual(await sticksOut(page), [], `${path} at ${viewport.width} px`);
        }
      }
    });
  }

  test('keep the outcome in sight on a phone, and say that the steps go on', async () => {
    const page = await openPage(app.url, { viewport: { width: 375, height: 740 } });
    await page.goto(pathOf('scottish-stv'));
    assert.equal(await page.locator('.result-grid .table-wrap').evaluate((box) => box.scrollWidth - box.clientWidth), 0);
    await page.getByText(/^The count in \d+ steps/).click();
    await page.getByText('Scroll sideways to see the whole table.').waitFor();
  });

  test('print without what only a screen needs', async () => {
    const page = await openPage(app.url);
    await page.goto(pathOf('scottish-stv'));
    await page.locator('.result-grid table').waitFor();
    await page.emulateMedia({ media: 'print' });
    assert.equal(await page.getByRole('navigation').first().isVisible(), false);
    assert.equal(await page.getByRole('button', { name: 'Print' }).isVisible(), false);
    assert.equal(await page.locator('.result-grid table').isVisible(), true);
  });
});

test('a result begins with a sentence, and a secretary files it', async () => {
  const token = await tokenOf(app.url, PEOPLE.admin);
  const contests = [
    { title: 'Treasurer', method: 'plurality', options: [{ name: 'Mina Park' }, { name: '=Ann' }] },
    { title: 'The new statutes', method: 'plurality', majority: 'two-thirds', options: [{ name: 'Yes' }, { name: 'No' }] },
  ];
  const id = await openElection(app.url, token, { title: 'Annual meeting', contests, results: 'after-close' }, [PEOPLE.alice]);
  const page = await openPage(app.url, { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true });
  await startSession(page, PEOPLE.alice, `/app/elections/${id}/result`);
  await page.getByText('The result will appear after voting closes').waitFor();
  const { links } = await call(app.url, 'GET', `/elections/${id}/links`, undefined, PEOPLE.admin);
  const link = `${app.url}/vote/${id}#${links[0].code}`;
  await runVoting(app.url, ['vote', link, '--contest', '1:Mina Park', '--contest', '2:Yes', '--yes']);
  await call(app.url, 'POST', `/elections/${id}/close`, {}, PEOPLE.admin);
  await page.getByText('Elected: Mina Park.').waitFor();
  await verdictOf(page, 'The new statutes').getByText('Decision: Yes.').waitFor();
  await page.getByRole('region', { name: 'The new statutes' }).getByText('Needs at least two thirds of the votes cast').waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download the figures' }).click()]);
  const sheet = await readFile(await download.path(), 'utf8');
  assert.match(sheet, /Treasurer,Mina Park,1,100.0 %,Elected,Most votes win,Elected: Mina Park.,1,1\r\nTreasurer,'=Ann,0/);
  await readMinutes(page, 'Minutes: Annual meeting', 'Turnout 1 (100.0%)', 'Mina Park 1 100.0% Elected', 'Returning officer');
  assert.deepEqual(await sticksOut(page), []);
  await page.goto(`/app/elections/${id}/minutes`);
  await readMinutes(page, 'Decision: Yes');
});
