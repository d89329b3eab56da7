// The organiser's pages stay calm with 200 members and five questions: the main action is in view, and only lists are long.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { openWindow, PEOPLE, startApp, startSession, sticksOut } from './harness.mjs';
import { officeAt } from './office.mjs';

const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
const MAX_SCREENS = 3;

/** Every twelfth member has no address, and needs a letter. */
const MEMBERS = Array.from({ length: 200 }, (_, at) => ({
  number: String(100 + at),
  name: `Member ${100 + at}`,
  ...(at % 12 > 0 && { email: `member${at}@example.org` }),
}));
const CSV = ['number,name,email', ...MEMBERS.map(({ number, name, email = '' }) => [number, name, email])].join('\n');
const candidates = (...names) => names.map((name) => ({ name }));
const QUESTIONS = [
  { title: 'Chair', method: 'plurality', options: candidates('Ada Lovelace', 'Bob Fairley') },
  { title: 'Treasurer', method: 'plurality', options: candidates('Cyd Mensah', 'Dan Pryce') },
  {
    title: 'Board',
    method: 'approval',
    seats: 4,
    options: candidates('Eve Abbott', 'Fay Usman', 'Gus Vance', 'Hal Jessop', 'Ida Pike', 'Jo Dowd'),
  },
  { title: 'Approve the accounts', motion: true },
  { title: 'Replace the roof', motion: true },
];

let app, office, page, faults;
test.beforeAll(async ({ browser }) => {
  app = await startApp();
  office = await officeAt(app.url);
  await office.api('POST', '/members', CSV);
  ({ page, faults } = await openWindow(browser, app.url, { viewport: DESKTOP }));
  await startSession(page, PEOPLE.admin, '/app/admin');
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

/** Goes to a page as a link does, which is much quicker than loading the application again. */
async function goTo(path) {
  await page.locator('h1').evaluate((heading, to) => {
    heading.dataset.old = '';
    history.pushState(null, '', to);
  }, path);
  await page.locator('h1:not([data-old])').waitFor();
}

/**
 * Checks pages, each given as `[path, main action, options]`. A page without a main action has `null`. A list may be long. Axe is slow,
 * so it and the phone see each page in only one state.
 */
async function check(pages) {
  for (const [path, action, { isList = false, isAudited = true } = {}] of pages) {
    await goTo(path);
    const main = page.locator('main .button-primary').filter({ visible: true });
    if (action) await main.filter({ hasText: action }).waitFor();
    await page.locator('[aria-busy=true]').first().waitFor({ state: 'detached' });
    if (action) {
      assert.equal(await main.count(), 1, `${path} has one main action: ${await main.allInnerTexts()}`);
      const { y, height } = await main.boundingBox();
      assert.ok(y >= 0 && y + height <= DESKTOP.height, `${path}: “${action}” ends at ${y + height} px`);
    }
    const length = await page.evaluate(() => document.documentElement.scrollHeight);
    assert.ok(isList || length <= MAX_SCREENS * DESKTOP.height, `${path} is ${length} px long`);
    if (!isAudited) continue;
    await audit(page, path);
    await page.setViewportSize(PHONE);
    assert.deepEqual(await sticksOut(page), [], `${path} on a phone`);
    await page.setViewportSize(DESKTOP);
  }
  assert.deepEqual(faults, []);
}

const LIST = { isList: true };
const SEEN = { isAudited: false };
const SEEN_LIST = { ...LIST, ...SEEN };

/** The pages would learn of a step by their live connection, but a draft has none. */
async function step(path, body = {}) {
  await office.api('POST', path, body);
  await page.goto('/app/settings');
}

test('an election’s pages, from the draft to the result', async () => {
  const rules = { title: 'Board election', timing: 'officer', secrecy: 'open', paper: 'online-wins', contests: QUESTIONS };
  const { id } = await office.api('POST', '/elections', rules);
  const [api, at] = [`/elections/${id}`, `/app/admin/${id}`];
  await step(`${api}/voters`, CSV);
  await check([
    [at, 'Review the election'],
    [`${at}/ballot`, 'Review the election'],
    [`${at}/voters`, 'Review the election', SEEN_LIST],
    [`${at}/mail`, 'Review the election', SEEN],
    [`${at}/result`, 'Review the election', SEEN],
  ]);
  for (const name of ['basics', 'questions', 'dates', 'voters', 'rules', 'check']) {
    // The editor keeps its heading from step to step, so come from another page.
    await goTo('/app/settings');
    await check([
      [`${at}/edit?step=${name}`, name === 'check' ? /announce/i : /continue|next/i, name === 'voters' ? SEEN_LIST : {}],
    ]);
  }

  await office.api('POST', `${api}/publish`, {});
  await step(`${api}/open`);
  await check([
    ['/app/admin', 'Quick vote'],
    ['/app/admin/poll', 'Start'],
    [at, 'Write to the voters'],
    [`${at}/ballot`, 'Write to the voters', SEEN],
    [`${at}/voters`, 'Write to the voters', LIST],
    // The tests of letters and paper audit these two.
    [`${at}/letters`, 'Print', SEEN_LIST],
    [`${at}/paper/ballots`, 'Print', SEEN_LIST],
    [`${at}/paper`, 'Mark'],
    [`${at}/mail`, /^Send/],
    [`${at}/result`, 'Write to the voters', SEEN],
  ]);

  await office.api('POST', `${api}/close`, {});
  await step(`${api}/paper/settle`, { marked: 0 });
  await office.until(id, ({ phase }) => phase === 'published');
  await page.reload();
  await check([
    [at, 'Write to the voters', SEEN],
    [`${at}/ballot`, 'Write to the voters', SEEN],
    [`${at}/voters`, 'Write to the voters', SEEN_LIST],
    [`${at}/mail`, /^Send/, SEEN],
    [`${at}/result`, 'Write to the voters'],
  ]);
});

test('the call for nominations', async () => {
  const contests = QUESTIONS.map((question) => (question.motion ? question : { ...question, options: [], nominated: true }));
  const { id } = await office.api('POST', '/elections', { title: 'Next board', timing: 'officer', contests });
  await step(`/elections/${id}/voters`, CSV);
  await check([[`/app/admin/${id}/nominations`, /nominations/, SEEN]]);
});

test('a meeting’s pages, from the draft to the minutes', async () => {
  const { id } = await office.api('POST', '/meetings', { title: 'Annual meeting' });
  const [api, at] = [`/meetings/${id}`, `/app/admin/meetings/${id}`];
  for (const question of QUESTIONS)
    await office.api('POST', `${api}/votes`, { title: question.title, contests: [question], when: 'later' });
  await step(`/elections/${id}/voters`, CSV);
  await check([
    [at, 'Announce the meeting'],
    [`${at}/members`, 'Announce the meeting', SEEN_LIST],
    [`${at}/minutes`, 'Announce the meeting', SEEN],
  ]);

  await step(`${api}/announce`);
  await check([
    [at, 'Open the meeting', SEEN],
    [`/app/admin/${id}/mail`, /^Send/, SEEN],
    [`${at}/door`, 'Open the meeting'],
  ]);

  await office.api('POST', `${api}/open`, {});
  await step(`${api}/close`);
  await check([
    [at, 'Go to the minutes', SEEN],
    [`${at}/minutes`, /minutes/i],
  ]);
});

test('the lists and the settings', async () => {
  await check([
    ['/app/admin/elections', 'New election', LIST],
    ['/app/admin/meetings', 'New meeting', LIST],
    ['/app/members', 'Add a member', LIST],
    ['/app/members/101', null],
    ['/app/settings', null],
    ['/app/organisation', 'Save'],
    ['/app/people', 'Invite somebody', LIST],
    ['/app/mail-server', null],
    ['/app/retention', 'Set the period'],
    ['/app/admin/partners', 'Invite a partner', LIST],
    ['/app/webhooks', 'Add a webhook', LIST],
    ['/app/log', null, LIST],
    ['/app/network', null, LIST],
    ['/count', null],
  ]);
});
