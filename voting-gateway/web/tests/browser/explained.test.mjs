// The explanations of ties, strongest paths and pairs, checked against the API.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { bltOf, call, importElection, sticksOut } from './harness.mjs';

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan'];
/** Ada beats Ben, Ben beats Cleo and Cleo beats Ada, by equal margins. All beat Dan. */
const CIRCLE = bltOf(NAMES, 1, [[3, 1, 2, 3, 4], [3, 2, 3, 1, 4], [3, 3, 1, 2, 4]]);
/** Ada and Ben have the same votes for one seat. */
const LEVEL = bltOf(NAMES, 1, [[3, 1], [3, 2], [1, 3]]);
const MANY = Array.from({ length: 10 }, (_, n) => `Option ${n + 1}`);
/** More options than the page shows without expanding. */
const WIDE = bltOf(MANY, 1, [[2, ...MANY.map((_, n) => n + 1)], [1, ...MANY.map((_, n) => 10 - n)]]);

const KINDS = { circle: ['ranked-pairs', CIRCLE], schulze: ['schulze', CIRCLE], level: ['plurality', LEVEL], wide: ['schulze', WIDE] };
const list = new Intl.ListFormat('en-GB');
let app;
const results = {};
test.beforeAll(async ({ demo }) => {
  app = demo;
  for (const [kind, [method, blt]] of Object.entries(KINDS)) {
    const id = await importElection(app.url, method, { blt });
    const { contests } = await call(app.url, 'GET', `/elections/${id}/results`);
    results[kind] = { path: `/app/elections/${id}/result`, contest: contests[0] };
  }
});

const nameOf = (contest, place) => contest.options.find(({ id }) => id === `0-${place}`).name;
const namesOf = (contest, places) => list.format(places.map((place) => nameOf(contest, place)));
const fold = (page, title) => page.locator('details.more').filter({ has: page.locator('summary', { hasText: title }) });
const linesOf = (page, title) => fold(page, title).locator('li').allTextContents();

async function openResult(kind, options) {
  const page = await openPage(app.url, options);
  await page.goto(results[kind].path);
  await page.locator('.result-grid table').waitFor();
  return { page, contest: results[kind].contest };
}

/** The figures of a matrix as they are shown, and which of them are bold. */
async function matrixOf(page, title) {
  const rows = await fold(page, title).locator('tbody tr').evaluateAll((lines) =>
    lines.map((line) => [...line.querySelectorAll('td')].map((cell) => [cell.textContent, Number(getComputedStyle(cell).fontWeight) >= 700])),
  );
  return rows;
}
const shownOf = (cells) =>
  cells.map((row, a) => row.map((figure, b) => [a === b ? '–' : String(figure), a !== b && figure > cells[b][a]]));

test.describe('how a result came about', () => {
  test('says that a lot decided between the elected and the next', async () => {
    const { page, contest } = await openResult('level');
    const [tie] = contest.ties;
    assert.deepEqual([contest.ties.length, tie.purpose, tie.by, tie.options], [1, 'election', 'lot', [0, 1]]);
    assert.deepEqual(await linesOf(page, 'How the tie was broken'), [
      `Ada and Ben were tied. Placed first by lot: ${namesOf(contest, tie.picked)}. Anyone can check the draw.`,
    ]);
    await audit(page, 'a tie');
  });

  test('shows Schulze’s strongest paths beside the pairs', async () => {
    for (const kind of ['schulze', 'wide']) {
      const { page, contest } = await openResult(kind);
      assert.deepEqual(await matrixOf(page, 'Head-to-head comparisons'), shownOf(contest.pairs.preferences));
      assert.deepEqual(await matrixOf(page, 'Strongest paths'), shownOf(contest.pairs.paths));
    }
    const { contest } = results.schulze;
    assert.notDeepEqual(contest.pairs.paths, contest.pairs.preferences, 'paths say more than pairs');
  });

  test('is said in German, passes the audit, and fits a phone', async () => {
    const { page } = await openResult('circle', { locale: 'de-DE', viewport: { width: 320, height: 568 } });
    await page.getByText('Vergleiche, vom deutlichsten zum knappsten').click();
    await page.getByText(/Mehrere Vergleiche zwischen Ada, Ben und Cleo waren gleich deutlich\./).waitFor();
    await page.getByText(/(Ada|Ben|Cleo) schlägt Dan, 9 zu 0/).first().waitFor();
    await audit(page, 'comparisons');
    assert.deepEqual(await sticksOut(page), []);
    await page.goto(results.wide.path);
    await page.getByText('Stärkste Wege').click();
    await page.getByText('Ein Weg ist eine Kette gewonnener Vergleiche').waitFor();
    await audit(page, 'paths');
    assert.deepEqual(await sticksOut(page), []);
  });

  test('is all on paper, also what the screen folds up', async () => {
    const { page } = await openResult('wide');
    const caption = page.getByText('A path is a chain of wins');
    assert.equal(await caption.isVisible(), false);
    await page.emulateMedia({ media: 'print' });
    assert.equal(await caption.isVisible(), true);
    assert.ok((await page.locator('.pairs').last().boundingBox()).height > 300);
  });
});
