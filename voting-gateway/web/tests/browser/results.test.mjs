import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { closeWindows, test } from './fixtures.mjs';
import { call, castVote, importElection, openElection, openWindow, PEOPLE, runVoting, signIn, sticksOut, tokenOf, toLastPage } from './harness.mjs';
import { readMinutes } from './minutes.mjs';

const METHODS = ['scottish-stv', 'schulze', 'plurality'];
let app;
const ids = new Map();
test.beforeAll(async ({ demo }) => {
  app = demo;
  for (const method of METHODS) ids.set(method, await importElection(app.url, method, method === 'schulze' ? { seats: 1 } : {}));
});
test.afterAll(closeWindows);

const pathOf = (method) => `/app/elections/${ids.get(method)}/result`;

test.describe('results', () => {
  test('say what the authorities have certified, to everyone', async ({ browser }) => {
    const { context, page, faults } = await openWindow(browser, app.url);
    for (const method of METHODS) {
      const result = await call(app.url, 'GET', `/elections/${ids.get(method)}/results`);
      assert.equal(result.final, true);
      await page.goto(pathOf(method));
      const table = page.locator('.result-grid table');
      await table.waitFor();
      const [contest] = result.contests;
      const rows = await table.locator('tbody tr').evaluateAll((lines) => lines.map((line) => [...line.children].map((cell) => cell.textContent)));
      assert.deepEqual(rows.map(([name, votes]) => [name, votes]), contest.options.map((option) => [option.name, String(option.votes)]));
      assert.deepEqual(
        rows.filter((cells) => cells.at(-1) === 'Elected').map(([name]) => name),
        contest.options.filter((option) => option.elected).map((option) => option.name),
      );
    }
    assert.deepEqual(faults, []);
    await context.close();
  });

  /** Closes an election and opens the page of its result. */
  async function closed(page, id, admin) {
    const close = await fetch(`${app.url}/elections/${id}/close`, { method: 'POST', headers: { authorization: `Bearer ${admin}`, 'content-type': 'application/json' }, body: '{}' });
    assert.ok(close.ok, await close.text());
    await page.goto(`/app/elections/${id}/result`);
    await page.getByText('Final and verified').waitFor();
  }
  /** Votes through the UI, waiting for `said` on the review page if given. */
  async function vote(page, id, choice, said) {
    await page.goto(`/app/elections/${id}/vote`);
    await page.getByLabel(choice, { exact: true }).check();
    await toLastPage(page);
    await said?.waitFor();
    await castVote(page);
    await page.waitForURL('**/receipt');
  }
  const motion = (rules) => ({ title: 'Motion', contests: [{ title: 'Shall we build?', method: 'plurality', options: [{ name: 'Yes' }, { name: 'No' }], ...rules }] });

  test('say that the quorum was missed, and not that nobody has the majority', async ({ browser }) => {
    const admin = await tokenOf(app.url, PEOPLE.admin);
    const id = await openElection(app.url, admin, motion({ majority: 'two-thirds', quorum_percent: 50 }));
    const { context, page } = await openWindow(browser, app.url);
    await closed(page, id, admin);
    await page.getByText('Too few people voted, so nothing is decided.').waitFor();
    await page.getByText('Minimum turnout: 2 of the 3 voters (50%) had to take part, and 0 did. Not reached.').waitFor();
    assert.equal(await page.getByText(/majority/i).count(), 0);
    await context.close();
  });

  test('go by what votes weigh, and so do the shares; voters are told what theirs weighs', async ({ browser }) => {
    const admin = await tokenOf(app.url, PEOPLE.admin);
    const shares = [70, 20, 10].map((weight, place) => ({ ...[PEOPLE.alice, PEOPLE.bob, PEOPLE.carol][place], weight }));
    const id = await openElection(app.url, admin, motion({ majority: 'absolute', quorum_percent: 60, quorum_of: 'weight' }), shares);
    const { context, page, faults } = await openWindow(browser, app.url);
    await signIn(page, PEOPLE.alice);
    await page.goto(`/app/elections/${id}`);
    const own = page.getByText('You have 70 of the 100 votes.');
    await own.waitFor();
    await page.getByText('Shall we build?').click();
    await page.getByText('The result is valid if at least 60 % of all votes are cast.').waitFor();
    await page.getByText('If there is a tie, the motion fails.').waitFor();
    await vote(page, id, 'Yes', own);
    await closed(page, id, admin);
    const lines = await page.locator('.result-grid tbody tr').evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent)));
    assert.deepEqual(lines, [['Yes', '70', '70.0%', 'Won'], ['No', '0', '0.0%', '']]);
    assert.equal(await page.getByText('70', { exact: true }).count(), 1, 'no chart repeats the table');
    for (const words of [
      '1 ballot with a total weight of 70, of which 0 blank',
      'Percentages are of the 100 votes of everyone entitled to vote, whether they voted or not.',
      'Minimum turnout: 60 of the 100 votes (60%) had to be cast, and 70 were. Reached.',
      'Absolute majority: 51 votes needed. Reached.',
    ]) {
      await page.getByText(words).waitFor();
    }
    assert.deepEqual(faults, []);
    await context.close();
  });

  test('say that a tied motion has failed, and speak of no lot', async ({ browser }) => {
    const admin = await tokenOf(app.url, PEOPLE.admin);
    const id = await openElection(app.url, admin, motion({}));
    for (const [person, choice] of [[PEOPLE.bob, 'Yes'], [PEOPLE.carol, 'No']]) {
      const voter = await openWindow(browser, app.url);
      await signIn(voter.page, person);
      await vote(voter.page, id, choice);
      await voter.context.close();
    }
    const { context, page } = await openWindow(browser, app.url);
    await closed(page, id, admin);
    await page.getByText('Yes and No are tied, so the motion has failed.').waitFor();
    assert.equal(await page.getByText(/\blot\b/).count(), 0);
    await context.close();
  });

  test('of a cancelled election do not exist, and no page promises them', async ({ browser }) => {
    const admin = await tokenOf(app.url, PEOPLE.admin);
    const id = await openElection(app.url, admin, { title: 'Called off', candidates: ['Ada', 'Bob'], results: 'public' });
    const { context, page, faults } = await openWindow(browser, app.url);
    await page.goto(`/app/elections/${id}/result`);
    await page.getByText('0 of 3 have voted').waitFor();
    const cancel = await fetch(`${app.url}/elections/${id}/cancel`, {
      method: 'POST',
      headers: { authorization: `Bearer ${admin}`, 'content-type': 'application/json' },
      body: JSON.stringify({ reason: 'The hall has burnt down.' }),
    });
    assert.ok(cancel.ok);
    // The open page updates without a reload.
    await page.getByText('No votes will be counted, and there is no result.').waitFor();
    await page.getByText('Reason: The hall has burnt down.').waitFor();
    assert.equal(await page.locator('.turnout, table').count(), 0);
    await page.goto(`/app/elections/${id}`);
    await page.getByText('No votes will be counted, and there is no result.').waitFor();
    assert.equal(await page.locator('.turnout').count(), 0);
    assert.equal(await page.getByRole('link', { name: /result/i }).count(), 0);
    await page.goto('/app/elections');
    const item = page.locator('.election', { hasText: 'Called off' });
    await item.getByText('No votes will be counted.').waitFor();
    assert.equal(await item.locator('.turnout').count(), 0);
    assert.deepEqual(faults, []);
    await context.close();
  });

  for (const locale of ['en-GB', 'de-DE']) {
    test(`fit a phone, and a window enlarged to 200 and 400 per cent: ${locale}`, async ({ browser }) => {
      const { context, page } = await openWindow(browser, app.url, { locale });
      for (const path of [...METHODS.map(pathOf), `/app/elections/${ids.get('schulze')}/board`, '/app/elections', '/app/check', '/app/network']) {
        await page.goto(path);
        await page.getByRole('heading', { level: 1 }).waitFor();
        await page.locator('main .table, main form, main .card').first().waitFor();
        for (const viewport of [{ width: 640, height: 400 }, { width: 320, height: 256 }, { width: 390, height: 844 }]) {
          await page.setViewportSize(viewport);
          assert.deepEqual(await sticksOut(page), [], `${path} at ${viewport.width} px`);
        }
      }
      await context.close();
    });
  }

  test('print without what only a screen needs', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url);
    await page.goto(pathOf('scottish-stv'));
    await page.locator('.result-grid table').waitFor();
    await page.emulateMedia({ media: 'print' });
    assert.equal(await page.getByRole('navigation').first().isVisible(), false);
    assert.equal(await page.getByRole('button', { name: 'Print' }).isVisible(), false);
    assert.equal(await page.locator('.result-grid table').isVisible(), true);
    await context.close();
  });
});

test('a result begins with a sentence, and a secretary files it', async ({ browser }) => {
  const token = await tokenOf(app.url, PEOPLE.admin);
  const contests = [
    { title: 'Treasurer', method: 'plurality', options: [{ name: 'Mina Park' }, { name: '=Ann' }] },
    { title: 'The new statutes', method: 'plurality', majority: 'two-thirds', options: [{ name: 'Yes' }, { name: 'No' }] },
  ];
  const id = await openElection(app.url, token, { title: 'Annual meeting', contests, results: 'after-close' }, [PEOPLE.alice]);
  const { context, page, faults } = await openWindow(browser, app.url, { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true });
  await signIn(page, PEOPLE.alice);
  await page.goto(`/app/elections/${id}/result`);
  await page.getByText('The result will appear after voting closes').waitFor();
  const { links } = await call(app.url, 'GET', `/elections/${id}/links`, undefined, PEOPLE.admin);
  const link = `${app.url}/vote/${id}#${links[0].code}`;
  await runVoting(app.url, ['vote', link, '--contest', '1:Mina Park', '--contest', '2:Yes', '--yes']);
  await call(app.url, 'POST', `/elections/${id}/close`, {}, PEOPLE.admin);
  await page.getByText('Mina Park is elected.').waitFor();
  await page.getByText('The new statutes: Accepted.').waitFor();
  await page.getByRole('region', { name: 'The new statutes' }).getByText('Needs at least two thirds of the votes cast').waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download the figures' }).click()]);
  const sheet = await readFile(await download.path(), 'utf8');
  assert.match(sheet, /Treasurer,Mina Park,1,100.0 %,Won,Most votes win,Mina Park is elected.,1,1\r\nTreasurer,'=Ann,0/);
  await readMinutes(page, 'Minutes: Annual meeting', 'Turnout 1 (100.0%)', 'Mina Park 1 100.0% Elected', 'Returning officer');
  assert.deepEqual(await sticksOut(page), []);
  await page.goto(`/app/elections/${id}/minutes`);
  await readMinutes(page, 'Decision: Yes');
  assert.deepEqual(faults, []);
  await context.close();
});
