// Pictures of every page at two widths, in every language and theme, into screenshots/: `npm run screenshots`, or some of them with
// `npm run screenshots 390 de dark receipt`, where the last is a part of a page's name. `branded` adds a wide logo and a long name.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { castVote, demoElection, linksOf, openDetails, openElection, openWindow, PEOPLE, signIn, startApp, startBrowser, tokenOf, toLastPage, WEB } from './harness.mjs';
import { MIXED, MOTION, RANKED, SHARED } from './samples.mjs';
import { sealedElections, sealedPages, sealTestPages } from './sealedPages.mjs';

const OUT = join(WEB, 'screenshots');
mkdirSync(OUT, { recursive: true });
const asked = new Set(process.argv.slice(2));
const IS_BRANDED = asked.delete('branded');
const [WIDTHS, LOCALES, THEMES] = [['1280', '390'], ['en', 'de', 'fr', 'es'], ['light', 'dark', 'contrast']].map((all) => {
  const some = all.filter((one) => asked.delete(one));
  return some.length > 0 ? some : all;
});

/** Switches the language of the current page. */
async function speak(page, locale) {
  const choice = page.locator(`.segments [lang=${locale}] input`);
  if ((await choice.count()) > 0) await choice.evaluate((input) => input.click());
  else {
    // A projector's page has no switch.
    await page.evaluate((lang) => localStorage.setItem('voting.locale', lang), locale);
    await page.reload();
    await page.locator('h1').first().waitFor();
  }
  await page.waitForFunction((lang) => document.documentElement.lang === lang, locale);
  await page.waitForTimeout(200); // section texts load lazily
}

const shotOf = (page) => async (name) => {
  if (asked.size > 0 && ![...asked].some((part) => name.includes(part))) return;
  const size = page.viewportSize();
  for (const locale of LOCALES) {
    await speak(page, locale);
    for (const width of WIDTHS) {
      await page.setViewportSize({ width: Number(width), height: 844 });
      for (const theme of THEMES) {
        await page.evaluate((value) => void (document.documentElement.dataset.theme = value), theme);
        await page.screenshot({ path: join(OUT, `${name}-${width}-${locale}-${theme}.png`), fullPage: true, animations: 'disabled' });
      }
    }
  }
  await speak(page, 'en');
  await page.setViewportSize(size);
};

const app = await startApp();
const browser = await startBrowser();
const admin = await tokenOf(app.url, PEOPLE.admin);
const authorized = { 'content-type': 'application/json', authorization: `Bearer ${admin}` };
const post = async (path, body = {}) => (await fetch(app.url + path, { method: 'POST', headers: authorized, body: JSON.stringify(body) })).json();

async function brand() {
  const page = await browser.newPage({ viewport: { width: 600, height: 100 } });
  await page.setContent('<body style="margin: 0; font: bold 70px/100px sans-serif; color: #036">● THORNBURY');
  const put = (path, type, body) => fetch(app.url + path, { method: 'PUT', headers: { ...authorized, 'content-type': type }, body });
  await put('/organisation/logo', 'application/octet-stream', await page.screenshot());
  const name = 'The <b>Thornbury</b> & District Amateur Rowing, Sculling and Canoeing Association';
  const links = { privacy_url: 'https://example.org/privacy', imprint_url: 'https://example.org/imprint' };
  await put('/organisation', 'application/json', JSON.stringify({ name, colour: '#ffee00', email: 'office@example.org', ...links }));
  await page.close();
}
if (IS_BRANDED) await brand();

/** Opens a new window. Its `visit` waits until a page has fully loaded. */
async function windowOf(person) {
  const { page } = await openWindow(browser, app.url);
  if (person) await signIn(page, person, '/app/results');
  const shot = shotOf(page);
  const visit = async (path, name) => {
    await page.goto(path);
    await page.locator('h1').waitFor();
    await page.waitForFunction(() => !document.querySelector('[aria-busy=true]'));
    if (name) await shot(name);
  };
  return { page, shot, visit };
}
const [nobody, alice, bob, carol, office] = await Promise.all([undefined, PEOPLE.alice, PEOPLE.bob, PEOPLE.carol, PEOPLE.admin].map(windowOf));

const demo = await demoElection(app.url, 'Board election');
const shed = await demoElection(app.url, 'Bicycle shed (sealed)');
const simple = (title, more = {}) => {
  const options = ['Ada Lovelace', 'Grace Hopper', 'Alan Turing'].map((name) => ({ name }));
  return openElection(app.url, admin, { title, contests: [{ title: 'Who keeps the books?', method: 'plurality', options, ...more }] });
};
const shares = [PEOPLE.alice, PEOPLE.bob, PEOPLE.carol].map((person, place) => ({ ...person, weight: [70, 20, 10][place] }));

async function announced() {
  const times = { start_date: new Date(Date.now() + 86_400_000).toISOString(), end_date: new Date(Date.now() + 9 * 86_400_000).toISOString() };
  const { id } = await post('/elections', { title: 'Delegates to the congress', secrecy: 'open', candidates: ['Ada', 'Bob'], ...times });
  await post(`/elections/${id}/voters`, { voters: [{ email: PEOPLE.alice.email }] });
  await post(`/elections/${id}/publish`);
  return { id, times };
}

/** Votes through the UI. Each ranking starts with a different option. */
async function rank({ page }, id, order) {
  await page.goto(`/app/elections/${id}/vote`);
  for (const name of order) await page.getByRole('button', { name: new RegExp(`Rank as number \\d+: ${name}`) }).click();
  await castVote(page);
  await page.waitForURL('**/receipt');
}

async function publicPages() {
  const { page, shot, visit } = nobody;
  await visit('/app/elections', '01-elections-signed-out');
  await visit('/app/login', '02-login');
  await page.getByLabel('Email address').fill('nobody@example.com');
  await page.getByLabel('Password').fill('wrong');
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('alert').waitFor();
  await shot('02-login-refused');
  await visit('/app/forgotten', '03-forgotten');
  await visit('/app/password', '03-password-without-link');
  await visit('/vote', '04-code');
  await page.getByLabel('Access code').fill('ABCD');
  await page.getByRole('button', { name: 'Go to the ballot' }).click();
  await page.locator('.field-error').waitFor();
  await shot('04-code-mistyped');
  await visit('/app/nowhere', '05-not-found');
  await visit('/app/keyboard', '06-keyboard');
  await visit('/count', '08-count');
  await page.getByRole('button', { name: 'Try it with an example' }).click();
  await page.getByRole('button', { name: 'Count', exact: true }).click();
  await page.locator('#outcome').waitFor();
  await shot('08-counted');
  await visit(`/app/elections/${demo}`, '10-election-signed-out');
  await visit('/app/check', '60-check');
  await page.getByLabel('Ballot code').fill('nonsense');
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await shot('60-check-no-code');
  await visit(`/app/check?ballot=${'0000-'.repeat(8).slice(0, -1)}`);
  await page.getByRole('alert').waitFor();
  await shot('60-check-unknown');
}

async function votersPages() {
  const { page, shot, visit } = alice;
  const { id: later } = await announced();
  const mixed = await openElection(app.url, admin, MIXED);
  const motion = await openElection(app.url, admin, MOTION, shares);
  const others = await openElection(app.url, admin, MOTION, [PEOPLE.bob]);
  await visit('/app/elections', '11-elections');
  await page.locator('.menu > summary').click();
  await shot('12-menu');
  await visit(`/app/elections/${demo}`, '13-election');
  await openDetails(page);
  await shot('13-election-details');
  await visit(`/app/elections/${later}`, '14-election-before');
  await visit(`/app/elections/${motion}`, '15-election-weighed');
  await visit(`/app/elections/${others}`, '16-election-of-others');
  await visit(`/app/elections/${mixed}/vote`, '20-question');
  await page.getByLabel('Yes').check();
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.getByLabel('Ben').check();
  await shot('21-question-of-several');
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.getByRole('group', { name: 'School', exact: true }).getByRole('radio', { name: '4', exact: true }).check({ force: true });
  await shot('22-question-scores');
  await toLastPage(page);
  await shot('24-check-answers');
  await castVote(page);
  await page.waitForURL('**/receipt');
  await page.getByText('This browser has checked').waitFor();
  await shot('25-receipt-changeable');
  await visit(`/app/elections/${mixed}`, '17-election-voted');

  const strict = await simple('Auditors', { min: 2, max: 2, allow_blank: false });
  await visit(`/app/elections/${strict}/vote`);
  await page.getByLabel('Ada Lovelace').check();
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.locator('.field-error').waitFor();
  await shot('23-question-too-few');

  const ranked = await simple('Treasurer', { method: 'borda' });
  await visit(`/app/elections/${ranked}/vote`);
  for (const name of ['Grace', 'Ada']) await page.getByRole('button', { name: new RegExp(`Rank as number \\d+: ${name}`) }).click();
  await shot('26-question-ranking');
  await toLastPage(page);
  let answer = () => undefined;
  await page.route('**/votes/*', async (route) => {
    await new Promise((resolve) => (answer = resolve));
    await route.continue().catch(() => undefined);
  });
  await castVote(page);
  await page.getByText('Taking longer than usual').waitFor();
  await shot('27-casting');
  await page.getByText('We don’t know yet').waitFor({ timeout: 60_000 });
  await shot('28-unknown');
  await page.unroute('**/votes/*');
  answer();
  await Promise.any([page.getByRole('button', { name: 'Check again' }).click(), page.waitForURL('**/receipt')]);
  await page.waitForURL('**/receipt');
  await page.getByText('This browser has checked').waitFor();
  await shot('29-receipt');
  await openDetails(page);
  await shot('29-receipt-details');
  await page.getByRole('link', { name: 'Check it on the public list' }).click();
  await page.getByRole('heading', { name: 'This ballot is recorded' }).waitFor();
  await shot('61-check-recorded');
  await openDetails(page);
  await shot('61-check-recorded-details');
  await visit(`/app/elections/${ranked}`, '18-election-done');
  await visit(`/app/elections/${ranked}/result`, '30-result-live');
  await visit(`/app/elections/${demo}/receipt`, '31-receipt-missing');
  await visit(`/app/elections/${demo}/result`, '32-result-hidden');
  await visit('/app/admin', '07-forbidden');

  await visit(`/app/elections/${shed}/vote`);
  await page.getByLabel(/^Later/).check();
  await toLastPage(page);
  await shot('33-check-answers-sealed');
  await castVote(page);
  await page.waitForURL('**/receipt');
  await page.getByText('This browser has checked').waitFor();
  await shot('34-receipt-sealed');
  await visit(`/app/elections/${shed}/result`, '35-result-sealed');

  const closing = await simple('Too late');
  await visit(`/app/elections/${closing}/vote`);
  await page.getByLabel('Ada Lovelace').check();
  await toLastPage(page);
  await post(`/elections/${closing}/close`);
  await page.getByRole('button', { name: 'Cast my vote' }).click();
  await page.getByText('too late').waitFor();
  await shot('36-too-late');
}

async function resultPages() {
  const { page, shot, visit } = carol;
  const [ranked, shared] = [await openElection(app.url, admin, RANKED), await openElection(app.url, admin, SHARED)];
  const missed = await openElection(app.url, admin, MOTION, shares);
  const cancelled = await simple('Called off');
  await rank(bob, ranked, ['Ines', 'Nadia', 'Kwame']);
  await rank(carol, ranked, ['Kwame', 'Grete']);
  await rank(bob, shared, ['Elijah', 'Carmina']);
  await rank(carol, shared, ['Carmina', 'St John']);
  for (const id of [ranked, shared, missed]) await post(`/elections/${id}/close`);
  await post(`/elections/${cancelled}/cancel`, { reason: 'The hall has burnt down.' });
  await visit(`/app/elections/${ranked}/result`);
  await page.getByText('Final and verified').waitFor();
  await shot('40-result-stv');
  await visit(`/app/elections/${shared}/result`, '41-result-pairs');
  await visit(`/app/elections/${missed}/result`, '42-result-missed');
  await visit(`/app/elections/${cancelled}/result`, '43-result-cancelled');
  await visit(`/app/elections/${ranked}/minutes`, '44-minutes');
  await visit(`/app/elections/${ranked}/board`, '45-board');
  await openDetails(page);
  await shot('45-board-details');
  await visit(`/app/elections/${ranked}`, '19-election-over');
  await visit(`/app/elections/${cancelled}`, '19-election-cancelled');
  await visit('/app/results', '46-results');
}

async function officePages() {
  const { visit } = office;
  const { times } = await announced();
  const draft = await post('/elections', { secrecy: 'open', ...times, ...MOTION });
  await post(`/elections/${draft.id}/voters`, { voters: [PEOPLE.alice, PEOPLE.bob].map(({ email }) => ({ email })) });
  const running = await simple('A vote that runs');
  for (const [path, name] of [
    ['/app/admin', '70-admin'],
    ['/app/admin/elections', '70-admin-elections'],
    ['/app/admin/meetings', '70-admin-meetings'],
    ['/app/settings', '70-settings'],
    ['/app/admin/new', '71-admin-new'],
    ...['questions', 'dates', 'voters', 'rules', 'check'].map((step) => [`/app/admin/${draft.id}/edit?step=${step}`, `72-admin-${step}`]),
    [`/app/admin/${draft.id}`, '73-admin-draft'],
    [`/app/admin/${running}`, '73-admin-running'],
    ...['ballot', 'voters', 'result'].map((tab) => [`/app/admin/${running}/${tab}`, `73-admin-${tab}`]),
    [`/app/admin/${running}/mail`, '74-mail'],
    [`/app/admin/${running}/letters`, '75-letters'],
    ['/app/outbox', '76-outbox'],
    ['/app/people', '77-people'],
    ['/app/log', '78-audit-log'],
    ...['organisation', 'members', 'end'].map((step) => [`/app/start?step=${step}`, `7a-start-${step}`]),
    ...['members', 'organisation', 'mail-server', 'backup', 'account', 'device', 'trustee'].map((page) => [`/app/${page}`, `7b-${page}`]),
  ]) {
    await visit(path, name);
  }
  await office.page.goto('/app/network');
  await office.page.getByText('authority-3').locator('visible=true').first().waitFor();
  await office.shot('79-network');
}

async function meetingPages() {
  await office.visit('/app/admin/meetings/new', '90-meeting-new');
  const { id } = await post('/meetings', { title: 'Annual meeting', proxies: { most_held: 2 } });
  const [chair, meeting] = [`/app/admin/meetings/${id}`, `/app/meetings/${id}`];
  const voters = ['Ada', 'Bob', 'Cem'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` }));
  await post(`/elections/${id}/voters`, { voters });
  while ((await post(`/meetings/${id}/announce`)).phase !== 'scheduled') await office.page.waitForTimeout(100);
  const { page, shot } = await windowOf();
  const [{ code }] = await linksOf(app.url, admin, id);
  await page.goto(`/vote/${id}#${code}`);
  await page.getByText('The meeting has not started yet').waitFor();
  await shot('91-phone-before');
  await post(`/meetings/${id}/open`);
  for (const { email } of voters) await post(`/meetings/${id}/check-in`, { label: email });
  const vote = await post(`/meetings/${id}/votes`, { contests: [{ title: 'Raise the fees', motion: true }], secret: false });
  await page.getByRole('radio', { name: 'For', exact: true }).check();
  await shot('92-phone-question');
  await page.getByRole('button', { name: 'Cast my vote' }).click();
  await page.locator('main').getByText('You have voted', { exact: true }).waitFor();
  await shot('93-phone-voted');
  await office.visit(chair, '94-chair');
  await office.visit(`${chair}/door`, '95-door');
  await nobody.visit(`${meeting}/tablet`, '96-tablet');
  await post(`/meetings/${id}/votes/${vote.id}/close`);
  await page.locator('main').getByText('For', { exact: true }).first().waitFor();
  await office.visit(`${meeting}/attendance`, '97-attendance');
  await office.visit(`${meeting}/minutes`, '98-meeting-minutes');
  await shot('93-phone-result');
  await nobody.page.goto(`${meeting}/screen`);
  await nobody.page.getByText('Raise the fees').waitFor();
  await nobody.shot('99-projector');
}

async function sealedOnes() {
  const sealed = await sealedElections(app.url, post);
  await sealedPages(nobody.page, app.url, sealed, nobody.shot);
  await sealTestPages(carol.page, app.url, carol.shot);
}

await publicPages();
await votersPages();
await resultPages();
await officePages();
await meetingPages();
await sealedOnes();
await browser.close();
app.stop();
process.exit(0);
