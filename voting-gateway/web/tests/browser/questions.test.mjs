// Questions that differ in who may answer them and in what a vote weighs, and what a plain election is spared.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { castVote, openWindow, sticksOut, toLastPage, verdictOf, voted } from './harness.mjs';
import { officeAt } from './office.mjs';

const [ANN, BEN, CEM, DEE] = ['ann', 'ben', 'cem', 'dee'].map((name) => `${name}@example.org`);
const SHAREHOLDERS = [ANN, BEN, CEM, DEE].map((email, at) => ({ email, weight: [70, 20, 10, 5][at] }));
const PHONE = { viewport: { width: 360, height: 740 } };

let app, browser, office;
test.beforeAll(async ({ browser: chromium, demo }) => {
  browser = chromium;
  app = demo;
  office = await officeAt(app.url);
});
test.afterAll(closeWindows);

const motion = (title, rest) => ({ title, method: 'plurality', motion: true, ...rest });
const allBut = (name, ...except) => ({ audience: { name, groups: [], except } });
const shows = (page, text) => page.getByText(text).first().waitFor();

async function open(rules, voters) {
  const id = await office.open(await office.draft('Meeting', { candidates: undefined, ...rules }, voters));
  return { id, links: await office.links(id) };
}

async function visit(path, work) {
  const { context, page, faults } = await openWindow(browser, app.url, PHONE);
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(path);
  await work(page, requests);
  assert.deepEqual(await sticksOut(page), []);
  assert.deepEqual(faults, []);
  await context.close();
}

async function answer(page, title, name) {
  await page.getByRole('heading', { level: 1, name: title }).waitFor();
  await page.getByRole('radio', { name, exact: true }).check();
  await page.getByRole('button', { name: 'Continue' }).click();
}

async function finish(id) {
  await office.api('POST', `/elections/${id}/close`);
  await office.until(id, ({ phase }) => phase !== 'closed');
}

test('tells shareholders their weight in each question, and one of them that there is no question for them', async () => {
  const contests = [
    motion('Discharge Ben', allBut('All but the board', BEN, DEE)),
    motion('Move the office', { ...allBut('Founders', DEE), by_head: true }),
  ];
  const { id, links } = await open({ secrecy: 'open', contests }, SHAREHOLDERS);
  await visit(links[ANN], async (page) => {
    await shows(page, 'You have 70 of the 80 votes on this question.');
    await answer(page, 'Discharge Ben', 'For');
    await shows(page, 'Everyone has one vote on this question.');
    await answer(page, 'Move the office', 'Against');
    await toLastPage(page);
    const paper = await page.locator('.paper').innerText();
    assert.match(paper, /Discharge Ben.*70 of the 80 votes.*Move the office.*Everyone has one vote/s);
    assert.doesNotMatch(paper, /weighs/);
    await castVote(page);
    await voted(page);
  });
  await visit(links[BEN], async (page) => {
    await answer(page, 'Move the office', 'For');
    await page.getByRole('button', { name: 'Change: Move the office' }).click();
    await answer(page, 'Move the office', 'Abstain');
    await castVote(page);
    await voted(page);
  });
  await visit(links[DEE], async (page) => {
    await shows(page, 'There is nothing for you to vote on');
    await audit(page, 'no question');
  });
  await finish(id);
  await visit(`/app/elections/${id}/result`, async (page) => {
    await shows(verdictOf(page, 'Discharge Ben'), 'Carried.');
    await page
      .getByRole('table', { name: 'Discharge Ben' })
      .getByRole('row', { name: /^For 70 / })
      .waitFor();
    await shows(verdictOf(page, 'Move the office'), 'Rejected.');
    await page
      .getByRole('table', { name: 'Move the office' })
      .getByRole('row', { name: /^Abstentions 1 / })
      .waitFor();
    await shows(page, 'One vote per person');
  });
});

test('warns that a question with too few answers is not counted, and says why it was not', async () => {
  const contests = [motion('Budget'), motion('Youth trip', allBut('Youth', ANN))];
  const voters = [ANN, BEN, CEM].map((email) => ({ email }));
  const sealing = { min_ballots: 2, threshold: 1, trustees: [{ name: 'The voting server' }] };
  const { id, links } = await open({ secrecy: 'sealed', sealing, results: 'public', contests }, voters);
  for (const voter of [ANN, BEN]) {
    await visit(links[voter], async (page) => {
      await answer(page, 'Budget', 'For');
      if (voter === BEN) {
        await shows(page, 'If fewer than 2 answer it online, it is not counted');
        await answer(page, 'Youth trip', 'For');
      }
      await castVote(page);
      await voted(page);
    });
  }
  await finish(id);
  // So few ballots give votes away, so the result waits for the organiser.
  await office.api('POST', `/elections/${id}/publish-result`);
  await visit(`/app/elections/${id}/result`, async (page) => {
    await shows(verdictOf(page, 'Youth trip'), 'There is no result. So few voted');
    await shows(page, 'Only 1 voter answered this question online.');
    assert.equal(await page.getByRole('table').count(), 1, 'only the budget has figures');
    await audit(page, 'a withheld question');
  });
});

test('makes links of addresses, outside the tick box', async () => {
  const options = [{ name: 'Ada', description: '<i>More</i> at www.ada.example.' }, { name: 'Ben' }];
  const rules = { description: 'Ask office@club.example', contests: [{ title: 'Chair', method: 'instant-runoff', options }] };
  const { links } = await open({ secrecy: 'open', ...rules }, SHAREHOLDERS);
  await visit(links[ANN], async (page) => {
    assert.equal(await page.getByRole('link', { name: 'office@club.example' }).getAttribute('href'), 'mailto:office@club.example');
    await shows(page, '<i>More</i> at www.ada.example.');
    assert.equal(await page.getByRole('link', { name: 'www.ada.example' }).getAttribute('href'), 'https://www.ada.example/');
    assert.equal(await page.locator('.option a').count(), 0);
    await audit(page, 'links');
  });
});

test('loads none of this for a plain election', async () => {
  const { links } = await open({ secrecy: 'open', candidates: ['Ada', 'Ben'] }, [{ email: ANN }]);
  await visit(links[ANN], async (page, requests) => {
    await shows(page, 'Most votes win.');
    await answer(page, 'Meeting', 'Ada');
    await castVote(page);
    await voted(page);
    const extras = requests.filter((url) => /\/entitlement|\/assets\/(Extra|questions|files)/.test(url));
    assert.deepEqual(extras, []);
  });
});
