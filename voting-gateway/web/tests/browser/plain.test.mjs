// Voter pages have one main button and keep jargon under "Technical details", in both languages.
import assert from 'node:assert/strict';
import { closeWindows, test } from './fixtures.mjs';
import { call, castVote, demoElection, openElection, openWindow, PEOPLE, signIn, startApp, tokenOf } from './harness.mjs';

const JARGON = {
  en: /\b(blocks?|quorum|genesis|gateways?|seal(s|ed|ing)?|views?|keys?|hash(es)?|ledgers?|certified|authorit(y|ies))\b/i,
  de: /\b(Blöcke|Blocks?|Quorum|Genesis|Zugang|Siegel|versiegelt\w*|Schlüssel\w*|Hash\w*|Register|beglaubigt\w*|Instanz(en)?)\b/i,
};
const LANGUAGES = Object.keys(JARGON);

let app;
test.beforeAll(async () => {
  app = await startApp();
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

/** Checks a page's text and main button in both languages, with everything but the technical details expanded. */
async function read(page, what) {
  await page.locator('h1').waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
  for (const language of [...LANGUAGES].reverse()) {
    await page.evaluate((lang) => document.querySelector(`.segments [lang=${lang}] input`).click(), language);
    await page.waitForFunction((lang) => document.documentElement.lang === lang, language);
    const text = await page.evaluate(() => {
      for (const fold of document.querySelectorAll('main details')) fold.open = !/^Techni/.test(fold.querySelector('summary').textContent);
      return document.body.innerText;
    });
    assert.doesNotMatch(text, JARGON[language], `${what}, ${language}`);
  }
  assert.ok((await page.locator('.button-primary:visible').count()) <= 1, `${what} has one main button at most`);
}

test('no page of a voter speaks of what the service is made of, or asks for two things at once', async ({ browser }) => {
  const admin = await tokenOf(app.url, PEOPLE.admin);
  const contests = [{ title: 'Who keeps the books?', method: 'plurality', quorum_percent: 60, majority: 'absolute', options: [{ name: 'Ada' }, { name: 'Bob' }] }];
  const [open, missed] = [await openElection(app.url, admin, { title: 'Treasurer', contests }), await openElection(app.url, admin, { title: 'Auditor', contests })];
  const shed = await demoElection(app.url, 'Bicycle shed (sealed)');
  const { context, page } = await openWindow(browser, app.url);
  for (const path of ['/app/login', '/vote', '/app/check', `/app/check?ballot=${Array(8).fill('0000').join('-')}`, '/app/nowhere', '/count', `/app/elections/${open}`]) {
    await page.goto(path);
    await read(page, `${path}, signed out`);
  }
  assert.equal(await page.getByRole('navigation').getByRole('link', { name: 'Network' }).count(), 0, 'it is for those who run elections');
  await signIn(page, PEOPLE.alice);
  await page.goto(`/app/elections/${open}/vote`);
  await read(page, 'the question');
  await page.getByLabel('Ada', { exact: true }).check();
  await castVote(page);
  await page.getByText('This browser has checked').waitFor();
  await read(page, 'the receipt');
  const code = await page.locator('main [data-code]').getAttribute('data-code');
  await call(app.url, 'POST', `/elections/${missed}/close`, {}, PEOPLE.admin);
  await page.goto(`/app/elections/${missed}/result`);
  await page.getByText('Too few people voted').waitFor();
  const after = [`/app/check?ballot=${code}`, `/app/elections/${open}`, `/app/elections/${open}/result`, `/app/elections/${open}/board`, '/app/results'];
  for (const path of [...after, `/app/elections/${missed}`, `/app/elections/${missed}/result`]) {
    await page.goto(path);
    await read(page, path);
  }
  // Replace the demo election's title and description, which contain jargon.
  await page.route(`${app.url}/elections/${shed}`, async (route) => {
    const answer = await route.fetch();
    await route.fulfill({ response: answer, json: { ...(await answer.json()), title: 'Bicycle shed', description: '' } });
  });
  for (const path of [`/app/elections/${shed}`, `/app/elections/${shed}/result`, `/app/elections/${shed}/board`]) {
    await page.goto(path);
    await read(page, path);
  }
  await context.close();
});
