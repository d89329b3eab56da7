// A secret ballot with a summed and a mixed question: tested, cast, and verified by somebody else.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, JOURNEY, test } from './fixtures.mjs';
import { castVote, openDetails, openWindow, sticksOut, testSeal, toLastPage, voted } from './harness.mjs';
import { officeAt } from './office.mjs';

const named = (...names) => names.map((name) => ({ name }));
const contests = [
  { title: 'Budget', method: 'plurality', options: named('Yes', 'No') },
  { title: 'Chair', method: 'schulze', options: named('Ada', 'Bob', 'Cem') },
];

let app, browser, office, id, links;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser: chromium, demo }) => {
  browser = chromium;
  app = demo;
  office = await officeAt(app.url);
  const voters = ['ann', 'ben', 'dee'].map((name) => ({ email: `${name}@example.org` }));
  id = await office.open(
    await office.draft('Meeting', { secrecy: 'secret', results: 'public', candidates: undefined, contests }, voters),
  );
  links = Object.values(await office.links(id));
});
test.afterAll(closeWindows);

const button = (page, name) => page.getByRole('button', { name });

/** Runs `work` in a window of its own, which must report no errors. */
async function visit(path, work, options) {
  const { context, page, faults } = await openWindow(browser, app.url, options);
  await page.goto(path);
  await work(page);
  assert.deepEqual(faults, []);
  await context.close();
}

async function choose(page, answer, ranking) {
  await page.getByLabel(answer, { exact: true }).check();
  await button(page, 'Continue').click();
  for (const name of ranking) await page.locator('.options').getByRole('button', { name }).click();
}

test.describe('a secret ranking', () => {
  test('is opened by a test of the seal, on this device and on another', JOURNEY, async () => {
    await visit(links[0], async (page) => {
      await choose(page, 'No', ['Bob', 'Ada']);
      await toLastPage(page);
      await testSeal(page);
      await page.getByText('The ballot said what you chose').waitFor();
      await visit(await page.getByRole('link', { name: 'Link to this test' }).getAttribute('href'), async (other) => {
        assert.match(await other.getByRole('region', { name: 'This ballot contained:' }).innerText(), /No.*Bob.*Ada/s);
      });
      await button(page, 'Vote now').click();
      await page.getByRole('heading', { level: 1, name: 'Check your vote' }).waitFor();
      await castVote(page);
      await voted(page);
    });
  });

  test('is verified, and a key that the server holds is not credited to trustees', JOURNEY, async () => {
    for (const link of links.slice(1)) {
      await visit(link, async (page) => {
        await choose(page, 'Yes', ['Cem']);
        await castVote(page);
        await voted(page);
      });
    }
    await office.api('POST', `/elections/${id}/close`);
    // So few ballots give votes away, so the result waits for the organiser.
    await office.until(id, ({ phase }) => phase === 'tallied');
    await office.api('POST', `/elections/${id}/publish-result`);

    const verify = async (page) => {
      await openDetails(page);
      await button(page, 'Verify everything').click();
      await page.getByText('All checks passed', { exact: true }).waitFor({ timeout: 60_000 });
      const findings = await page.getByRole('region', { name: 'Verify everything' }).innerText();
      assert.match(findings, /Whoever operates the server could decrypt/);
      assert.match(findings, /Chair: the rankings were shuffled, with proof/);
      assert.match(findings, /This browser counted the votes again.*Winner: Cem.*First preferences/s);
      assert.match(findings, /Ada\s+0\s+Bob\s+1\s+Cem\s+2/);
      assert.doesNotMatch(findings, /trustee/i);
      assert.deepEqual(await sticksOut(page), []);
      await audit(page, 'a verified mix');
    };
    await visit(`/app/elections/${id}/board`, verify, { viewport: { width: 360, height: 720 } });
  });
});
