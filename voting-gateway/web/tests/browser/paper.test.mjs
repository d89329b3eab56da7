// Paper ballots in the office's pages: printing, marking, settling and the tellers' count.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { audit } from './audit.mjs';
import { closeWindows, JOURNEY, openPage, test } from './fixtures.mjs';
import { addAdministrator, castVote, openWindow, PEOPLE, startSession, voted } from './harness.mjs';
import { officeAt } from './office.mjs';

const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const CHAIR = { email: 'second-teller@example.org', password: 'correct horse battery staple' };

let app;
test.beforeAll(async ({ demo }) => {
  app = demo;
  await addAdministrator(app.url, CHAIR);
});
test.afterAll(closeWindows);

const address = (number) => `member${number}@example.org`;
const options = (...names) => names.map((name) => ({ name }));
const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);

/** Gives a page a camera that always sees this QR code. */
const showToCamera = (page, rawValue) =>
  page.addInitScript((rawValue) => {
    window.BarcodeDetector = class {
      static getSupportedFormats = async () => ['qr_code'];
      detect = async () => [{ rawValue }];
    };
    navigator.mediaDevices.getUserMedia = async () => {
      const canvas = document.createElement('canvas');
      setInterval(() => canvas.getContext('2d').fillRect(0, 0, 1, 1), 50);
      return canvas.captureStream();
    };
  }, rawValue);

async function submit(page, question) {
  await question.getByRole('button', { name: 'Review the figures' }).click();
  await page.getByRole('button', { name: 'Submit the figures' }).click();
}

test('a long ballot paper fits one sheet, or numbers its sheets', async () => {
  const office = await officeAt(app.url);
  const page = await openPage(app.url);
  await startSession(page, PEOPLE.admin, '/app/admin');
  for (const [count, numbers] of [
    [30, [undefined]],
    [60, ['Sheet 1 of 2', 'Sheet 2 of 2']],
  ]) {
    const candidates = Array.from({ length: count }, (_, at) => `Candidate no. ${at + 1}`);
    const id = await office.draft('Board', { candidates, secrecy: 'open', paper: 'online-wins' }, [
      { email: address(1), weight: 3 },
    ]);
    await page.goto(`/app/admin/${id}/paper/ballots`);
    await page.getByRole('article', { name: 'Ballot paper' }).getByText(candidates.at(-1)).waitFor();
    // US Letter is lower than A4.
    const input = await page.pdf({ format: 'Letter', margin: { top: '13mm', bottom: '13mm' } });
    const sheets = execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' }).split('\f').slice(0, -1);
    assert.deepEqual(
      sheets.map((sheet) => /Sheet \d of \d/.exec(sheet)?.[0]),
      numbers,
    );
    for (const sheet of sheets) assert.match(sheet, /^Ballot paper: Board.*This ballot has 3 votes.*Candidate no/s);
    assert.equal(sheets.join().match(/Candidate no/g).length, count);
  }
});

test('the office prints, scans and settles, and two tellers agree', JOURNEY, async ({ browser }) => {
  const office = await officeAt(app.url);
  const contests = [
    { title: 'Chair', method: 'instant-runoff', options: options('Ada', 'Bob & Co') },
    { title: 'Discharge the board', method: 'plurality', motion: true, audience: { groups: [], except: [address(1)] } },
  ];
  const voters = [1, 2, 3, 4, 5].map((number) => ({ email: address(number), name: `Member ${number}` }));
  const id = await office.open(
    await office.draft('Meeting', { candidates: undefined, contests, secrecy: 'open', paper: 'online-wins' }, voters),
  );
  const links = await office.links(id);

  const { page: voter } = await openWindow(browser, app.url);
  await voter.goto(links[address(1)]);
  await voter.getByRole('button', { name: /Ada/ }).click();
  await castVote(voter);
  await voted(voter);

  const page = await openPage(app.url);
  await showToCamera(page, app.url + links[address(3)]);
  await startSession(page, PEOPLE.admin, `/app/admin/${id}`);
  await page.getByRole('link', { name: 'Print ballot papers' }).click();
  const papers = page.getByRole('article', { name: 'Ballot paper' });
  await papers.getByText('Write 1 next to your first choice').waitFor();
  await papers.getByText('Abstain', { exact: true }).waitFor();
  await audit(page, 'a ballot paper');
  await page.getByRole('link', { name: 'Print them with the letters' }).click();
  await page.getByLabel('A letter for everybody').check();
  await papers.nth(4).waitFor();
  const printed = await papers.allInnerTexts();
  assert.deepEqual(
    printed.map((text) => text.includes('Discharge')),
    [false, true, true, true, true],
  );
  assert.equal(new Set(printed).size, 2, 'nothing but the questions tells the papers apart');

  await page.goto(`/app/admin/${id}/paper`);
  await page.getByLabel('Access code').click();
  for (const scanned of [app.url + links[address(1)], 'smudged', links[address(2)].split('#')[1]])
    await page.keyboard.type(`${scanned}\n`);
  const log = page.getByRole('log');
  await log.getByText('Set the envelope aside unopened').waitFor();
  await log.getByText('That is not an access code').waitFor();
  await log.getByText('Member 2 (member2@example.org) is marked').waitFor();
  await page.getByRole('button', { name: 'Use the camera' }).click();
  await log.getByText('Member 3 (member3@example.org) is marked').waitFor();
  await page.getByRole('button', { name: 'Turn the camera off' }).click();
  await page.getByLabel('Search by name').fill('member');
  for (const action of ['Mark: Member 4', 'Mark: Member 5', 'Remove mark: Member 5'])
    await page.getByRole('button', { name: new RegExp(`^${action}`) }).click();
  await page.getByRole('button', { name: /^Mark: Member 5/ }).waitFor();
  await page.getByRole('region', { name: 'Envelopes to set aside' }).getByText('Member 1').waitFor();
  await audit(page, 'marking');

  await office.api('POST', `/elections/${id}/close`, {});
  await voter.goto(`/app/elections/${id}/result`);
  await voter.getByText('The office is checking who voted on paper').waitFor();
  await page.goto(`/app/admin/${id}`);
  await page.getByText('Before the count can start, you need to finalise').waitFor();
  await page.getByRole('link', { name: 'Go to the paper ballots' }).click();
  await page.getByRole('button', { name: 'Make the list final' }).click();
  await page.getByRole('dialog').getByText('4 voters are marked').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Make the list final' }).click();

  const question = (page, name) => page.getByRole('region', { name, exact: true });
  const [chair, motion] = contests.map(({ title }) => question(page, title));
  await motion.getByText('With so few ballots').waitFor();
  const upload = (text) =>
    chair.getByLabel('Ballot file').setInputFiles({ name: 'chair.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  await upload('Rank 1;Rank 2\nEve Stone;Ada\n');
  await chair.getByText('`Eve Stone`').waitFor();
  await upload('Rank 1;Rank 2\nBob & Co;Ada\nBob & Co;Ada\nbob & co;\n');
  await chair.getByText('3 valid ballots found').waitFor();
  await audit(page, 'the tellers’ forms');
  await submit(page, chair);
  await chair.getByText('A second teller must now enter theirs').waitFor();
  await motion.getByLabel('For', { exact: true }).fill('2');
  await motion.getByLabel('Abstentions').fill('1');
  await submit(page, motion);
  await motion.getByText('A second teller must now enter theirs').waitFor();

  const { page: second } = await openWindow(browser, app.url, PHONE);
  await startSession(second, CHAIR, `/app/admin/${id}/paper`);
  const [theirChair, theirMotion] = contests.map(({ title }) => question(second, title));
  await theirMotion.getByLabel('For', { exact: true }).fill('3');
  assert(await fits(second));
  await submit(second, theirMotion);
  await theirMotion.getByText('The tellers’ figures differ').waitFor();
  await theirMotion.getByRole('button', { name: 'Correct my figures' }).click();
  await theirMotion.getByLabel('For', { exact: true }).fill('2');
  await theirMotion.getByLabel('Abstentions').fill('1');
  await submit(second, theirMotion);
  await theirMotion.getByText('The tellers agree').waitFor();
  await theirChair.getByLabel('Or type the rankings').fill('2: Bob & Co > Ada\n1: Bob & Co');
  await theirChair.getByRole('button', { name: 'Read these lines' }).click();
  await theirChair.getByText('3 valid ballots found').waitFor();
  await submit(second, theirChair);
  await second.getByText('The paper ballots have been counted').waitFor();

  await office.until(id, ({ phase }) => phase === 'published');
  const result = await office.api('GET', `/elections/${id}/results`);
  assert.deepEqual(
    result.contests.map(({ options: [{ name, votes }] }) => [name, votes]),
    [
      ['Bob & Co', 3],
      ['For', 2],
    ],
  );
  await voter.getByRole('heading', { level: 1, name: /Meeting/ }).waitFor();
});
