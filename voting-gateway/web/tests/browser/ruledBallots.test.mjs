// The ballots that an organisation's own rules add, and a count that waits for the final roll and for a tie.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, JOURNEY, test } from './fixtures.mjs';
import {
  addAdministrator,
  button,
  castVote,
  openWindow,
  PEOPLE,
  pressAndConfirm,
  startSession,
  sticksOut,
  toLastPage,
  voted,
  voteFor,
} from './harness.mjs';
import { officeAt } from './office.mjs';

const PHONE = { viewport: { width: 360, height: 720 } };
const options = ['Ada', 'Bob', 'Cem'].map((name) => ({ name }));
const voters = ['ann', 'ben', 'dee'].map((name) => ({ email: `${name}@example.org`, name }));

/** Runs `work` in a window of its own, which must report no errors. */
async function visit(browser, url, work, look) {
  const { context, page, faults } = await openWindow(browser, url, look);
  await work(page);
  assert.deepEqual(faults, []);
  await context.close();
}

test.afterAll(closeWindows);

test(
  'secret ballots with yes and no, and with a total of points, are cast on a phone and counted',
  JOURNEY,
  async ({ browser, demo }) => {
    const office = await officeAt(demo.url);
    const contests = [
      { title: 'Board', method: 'approval', max: 1, options, rules: { ballot: 'yes-no' } },
      { title: 'Projects', method: 'score', max_score: 3, options, rules: { total_points: 4 } },
    ];
    const id = await office.open(
      await office.draft('Rules', { secrecy: 'secret', results: 'public', candidates: undefined, contests }, voters),
    );

    const vote = async (page, link, isAudited) => {
      await page.goto(link);
      await page.getByRole('group', { name: 'Ada' }).getByLabel('Yes').check();
      await page.getByRole('group', { name: 'Bob' }).getByLabel('No').check();
      assert.deepEqual(await sticksOut(page), []);
      if (isAudited) await audit(page, 'a ballot with yes and no');
      await button(page, 'Continue').click();
      await page.getByRole('spinbutton', { name: 'Cem' }).fill('3');
      await page.getByRole('spinbutton', { name: 'Bob' }).fill('3');
      await page.getByText('Points left: 0 of 4').waitFor();
      assert.deepEqual(await sticksOut(page), []);
      if (isAudited) await audit(page, 'a ballot with a total of points');
      await toLastPage(page);
      assert.match(await page.locator('main').innerText(), /Ada: Yes.*Bob: No.*Cem: Abstain.*Bob: 1 point.*Cem: 3 points/s);
      await castVote(page);
      await voted(page);
    };
    for (const [at, link] of Object.values(await office.links(id)).entries())
      await visit(browser, demo.url, (page) => vote(page, link, at === 0), PHONE);

    await office.api('POST', `/elections/${id}/close`);
    // So few ballots give votes away, so the result waits for the organiser.
    await office.until(id, ({ phase }) => phase === 'tallied');
    await office.api('POST', `/elections/${id}/publish-result`);
    await visit(browser, demo.url, async (page) => {
      await page.goto(`/app/elections/${id}/result`);
      assert.match(await page.getByRole('table', { name: 'Board' }).innerText(), /Ada\s+3\s+0\s+Elected.*Bob\s+0\s+3/s);
      assert.match(await page.getByRole('table', { name: 'Projects' }).innerText(), /Cem\s+9\s+Elected.*Bob\s+3/s);
    });
  },
);

test('two organisers strike a voter, the roll is declared final, and the tie that is left is decided', async ({
  browser,
  demo,
}) => {
  const second = { email: 'second-striker@example.org', password: 'a long and unusual password' };
  await addAdministrator(demo.url, second);
  const office = await officeAt(demo.url);
  const contests = [{ title: 'Chair', method: 'plurality', options, rules: { ties: ['person'] } }];
  const id = await office.open(
    await office.draft('Strikes', { secrecy: 'open', striking: true, candidates: undefined, contests }, voters),
  );
  const links = await office.links(id);
  const asVoter = (name, work) =>
    visit(browser, demo.url, (page) => page.goto(links[`${name}@example.org`]).then(() => work(page)));
  const asOrganiser = (person, path, work) =>
    visit(browser, demo.url, (page) => startSession(page, person, `/app/admin/${id}${path}`).then(() => work(page)));

  for (const [name, choice] of Object.entries({ ann: 'Ada', ben: 'Bob', dee: 'Ada' })) {
    await asVoter(name, (page) => voteFor(page, choice));
  }
  await asOrganiser(PEOPLE.admin, '/voters', async (page) => {
    await button(page, 'Select voters to strike').click();
    await page.getByRole('checkbox', { name: 'dee' }).check();
    await button(page, 'Strike 1 voter').click();
    await page.getByLabel('Public reason').fill('No longer a member');
    await button(page, 'Ask for approval').click();
    await button(page, 'Take back the request').waitFor();
  });
  await asOrganiser(second, '/voters', async (page) => {
    await pressAndConfirm(page, 'Approve', 'Strike from the roll');
    await page.getByRole('row', { name: /dee.*Struck from the roll/ }).waitFor();
  });
  await asVoter('dee', (page) => page.getByText('You have been struck off the list of voters').waitFor());

  await asOrganiser(PEOPLE.admin, '', async (page) => {
    await button(page, 'Close voting').click();
    await page.getByText('Nothing will be counted until you declare the roll final.').waitFor();
    await button(page.getByRole('dialog'), 'Close voting').click();
    await pressAndConfirm(page, 'Declare the roll final');
    await button(page, 'Decide the tie').click();
    await page.getByRole('radio', { name: 'Bob: 1 vote' }).check();
    await page.getByRole('dialog').getByRole('status').getByText('This elects Bob.').waitFor();
    await page.getByLabel('Who decided, and how?').fill('The chair, by casting vote');
    await audit(page, 'the decision of a tie');
    await button(page, 'Record the decision').click();
    await office.until(id, ({ phase }) => phase === 'tallied' || phase === 'published');
    await page.goto(`/app/admin/${id}/result`);
    await page.getByText('Elected: Bob.').waitFor();
    // The strikes come with a part of the page that loads on demand.
    await page.getByText('No longer a member').waitFor();
    assert.match(await page.locator('main').innerText(), /The chair, by casting vote.*No longer a member/s);
  });
});
