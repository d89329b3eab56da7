// Takes the screenshots in docs/images.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { callWithToken, castVote, importElection, openElection, openWindow, PEOPLE, runVoting, signIn, startApp, startBrowser, tokenOf, WEB } from './harness.mjs';
import { followTutorial } from './tutorial.mjs';

const OUT = join(WEB, '../../docs/images');
mkdirSync(OUT, { recursive: true });
const app = await startApp();
const browser = await startBrowser();
const ward = await importElection(app.url, 'scottish-stv', { ballots: 400, candidates: 6, seats: 3 });

const { page } = await openWindow(browser, app.url, { theme: 'light', viewport: { width: 1120, height: 720 } });
const shot = async (name) => {
  await page.waitForTimeout(700); // wait for animations
  await page.screenshot({ path: join(OUT, `${name}.png`) });
};
await signIn(page, PEOPLE.alice);
await page.getByRole('link', { name: 'Vote in Board election' }).click();
await page.getByLabel(/^Grace Hopper/).check();
await castVote(page);
await page.getByText('This browser has checked').waitFor();
await shot('receipt');
await page.goto(`/app/elections/${ward}/result`);
await page.locator('.result-grid table').waitFor();
await page.locator('.contest-result').first().evaluate((part) => part.scrollIntoView());
await shot('result');
await page.goto('/app/network');
await page.getByText('authority-3').first().waitFor();
await page.waitForTimeout(3_000); // a few frames
await shot('network');

// The organiser's and the member's pages.
const STATUSES = Object.entries({ Current: 194, 'Moved out': 7, Applicant: 4, Suspended: 2, '': 1 }).flatMap(([status, rows]) => Array(rows).fill(status));
const LIST = ['Member no;E-mail;Status', ...STATUSES.map((status, at) => `${1001 + at};member-${at}@example.org;${status}`)];
const admin = await tokenOf(app.url, PEOPLE.admin);
const voters = [{ email: 'ann@example.org', name: 'Ann Lee' }];
const board = await openElection(app.url, admin, { title: 'Board 2026', candidates: ['Ada Lovelace', 'Grace Hopper', 'Alan Turing'] }, voters);
const times = { start_date: new Date().toISOString(), end_date: new Date(Date.now() + 7 * 86_400_000).toISOString() };
const ask = (...request) => callWithToken(app.url, admin, ...request);
const { id: draft } = await ask('POST', '/elections', { title: 'Board 2027', secrecy: 'open', candidates: ['Ada', 'Grace'], ...times });
const office = await openWindow(browser, app.url, { theme: 'light', viewport: { width: 1120, height: 900 } });
await signIn(office.page, PEOPLE.admin, '/app/admin');
await office.page.goto(`/app/admin/${draft}/edit?step=voters`);
await office.page.getByLabel('Or open a file').setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(LIST.join('\r\n'), 'latin1') });
await office.page.getByLabel('Current (194)').check();
await office.page.getByText('Who may vote?').evaluate((part) => window.scrollBy(0, part.getBoundingClientRect().top - 260));
await office.page.waitForTimeout(700);
await office.page.screenshot({ path: join(OUT, 'voter-list.png') });
const next = { title: 'Board 2028', secrecy: 'open', timing: 'officer', candidates: ['Ada Lovelace', 'Grace Hopper'], ...times };
const { id: announced } = await ask('POST', '/elections', next);
const members = [...Array(48).keys()].map((number) => ({ email: `member-${number}@example.org` }));
await ask('POST', `/elections/${announced}/voters`, { voters: members });
await ask('PUT', `/elections/${announced}/voters/member-7@example.org`, { email: '' });
await ask('POST', `/elections/${announced}/publish`, {});
await ask('POST', `/elections/${announced}/mailings`, { kind: 'invitation' });
await office.page.goto(`/app/admin/${announced}`);
await office.page.getByText(/^5 of \d+ steps done/).waitFor();
await office.page.waitForTimeout(700);
await office.page.screenshot({ path: join(OUT, 'tasks.png') });
const { links } = await ask('GET', `/elections/${board}/links`);
const phone = await openWindow(browser, app.url, { theme: 'light', viewport: { width: 390, height: 760 } });
await phone.page.goto(`/vote/${board}#${links[0].code}`);
await phone.page.getByLabel('Grace Hopper').waitFor();
await phone.page.waitForTimeout(700);
await phone.page.screenshot({ path: join(OUT, 'ballot-from-link.png') });

const folder = mkdtempSync(join(tmpdir(), 'voting-gallery-'));
const run = join(folder, 'run.html');
// A seed's run changes with the simulator, so take the first that shows this fault.
const FAULT = 'is killed with its proposal half sent';
let seed = 0;
while (!(await runVoting(app.url, ['simulate', '--seed', seed, '--trace'])).includes(FAULT)) seed += 1;
await runVoting(app.url, ['simulate', '--seed', seed, '--page', run]);
await page.goto(pathToFileURL(run).href);
await page.locator('#lines [role=option]', { hasText: FAULT }).first().click();
for (let event = 0; event < 7; event += 1) await page.keyboard.press('ArrowRight');
await shot('simulated');
rmSync(folder, { recursive: true });

// The tutorial begins on a fresh demo.
const demo = await startApp();
await followTutorial(browser, demo.url, async (name, shown, top) => {
  await top?.evaluate((part) => window.scrollBy(0, part.getBoundingClientRect().top - 140));
  await shown.evaluate(() => document.querySelector('.toasts')?.style.setProperty('display', 'none'));
  await shown.waitForTimeout(700);
  await shown.screenshot({ path: join(OUT, `tutorial-${name}.png`) });
});
demo.stop();
await browser.close();
app.stop();
process.exit(0);
