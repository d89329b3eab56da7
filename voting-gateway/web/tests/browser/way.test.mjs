// The requests and round trips from a voting link to the receipt. `npm run way-to-a-vote` measures what they cost.
import assert from 'node:assert/strict';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { castVote, linksOf, openDetails, openElection, openWindow, PEOPLE, startApp, tokenOf } from './harness.mjs';

/** The requests of each round trip. None of them may wait for another of its round. */
const ROUNDS = [
  ['GET /vote/ID'],
  ['GET /assets/index.js', 'GET /assets/index.css', 'GET /assets/application.js', 'GET /assets/ballot.js'],
  ['POST /auth/link', 'GET /elections/ID'],
  // The voter chooses, and continues.
  ['GET /assets/casting.js', 'GET /elections/ID/proof'],
  // The voter casts, and sees the receipt before the last response.
  ['PUT /votes/ID'],
  ['GET /elections/ID'],
];
/** Nothing waits for them. */
const FONTS = 4;

let app, id, links;
test.beforeAll(async () => {
  app = await startApp();
  const admin = await tokenOf(app.url, PEOPLE.admin);
  id = await openElection(app.url, admin, { title: 'Chair', candidates: ['Ada', 'Bob'] });
  links = await linksOf(app.url, admin, id);
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const nameOf = (request) => `${request.method()} ${new URL(request.url()).pathname.replace(id, 'ID').replace(/-[\w-]{8}\./, '.')}`;

test('a link leads to the ballot in three round trips, and to the receipt in fifteen requests', async () => {
  const page = await openPage(app.url);
  const [asked, fonts] = [[], []];
  const rounds = ROUNDS.map((names) => ({ names, held: [] }));
  // No response of a round comes until all its requests are there, so the test hangs if one waits for another.
  await page.route('**/*', (route) => {
    const name = nameOf(route.request());
    (name.endsWith('.woff2') ? fonts : asked).push(name);
    if (!rounds[0]?.names.includes(name)) return route.continue();
    rounds[0].held.push(route);
    if (rounds[0].held.length === rounds[0].names.length) for (const held of rounds.shift().held) void held.continue();
  });
  await page.goto(`/vote/${id}#${links[0].code}`);
  await page.getByLabel('Ada', { exact: true }).check();
  assert.deepEqual(asked.toSorted(), ROUNDS.slice(0, 3).flat().sort());
  await castVote(page);
  await page.getByText('This browser has checked the proof').waitFor();

  // Only the details need the network's description.
  await openDetails(page);
  await page.getByText(/whoever operates it|different people operate them/).waitFor();
  assert.deepEqual(asked.toSorted(), [...ROUNDS.flat(), 'GET /network'].sort());
  assert.ok(fonts.length <= FONTS, `${fonts}`);
});

test('a voter who has chosen a language and a theme gets them, whatever the browser asks for', async ({ browser }) => {
  const { context, page } = await openWindow(browser, app.url, { locale: 'fr-FR', theme: 'dark' });
  await context.addInitScript(() => localStorage.setItem('voting.locale', 'de'));
  await page.goto(`/vote/${id}#${links[1].code}`);
  await page.getByRole('button', { name: 'Weiter' }).waitFor();
  assert.equal(await page.locator('html[lang=de][data-theme=dark] #texts-fr').count(), 1);
});
