// A club's secret ballot with everything that statutes ask for, from the member list to three verifiers.
//
//   TURNOUT  how many of the 500 members vote online, at most 488. Each takes a fifth of a second to cast and verify.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { auditLayout } from './audit.mjs';
import { ballotOf, count, isYouth, MEMBERS, QUESTIONS, REOPEN, SPOILT, sumsOf } from './club.mjs';
import { closeWindows, test } from './fixtures.mjs';
import {
  call,
  castVote,
  heading,
  openDetails,
  openWindow,
  PEOPLE,
  runAs,
  startApp,
  tabTo,
  testSeal,
  tokenOf,
  toLastPage,
  verdictOf,
  voted,
  WEB,
} from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { readMinutes } from './minutes.mjs';
import { officeAt } from './office.mjs';
import { loadPackage } from './package.mjs';

const ON_PAPER = MEMBERS.slice(-12);
const ONLINE = MEMBERS.slice(0, -12).slice(0, Number(process.env.TURNOUT ?? 48));
const [ADULT, YOUTH, BOTH_WAYS] = [10, 8, 500];
const VOTERS_AT_ONCE = 8;
const PHONE = { viewport: { width: 390, height: 844 } };
const PYTHON_VERIFIER = join(WEB, '../../voting-core/tests/peer/verify_bundle.py');
const AMENDMENT = 'Section 4 shall read: <b>fees</b> are set each year. See https://club.example/statutes.';
const PDF = Buffer.from('%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n');

/** One member has ticked both For and Against. */
const paperOf = (member) => (member === 499 ? ballotOf(member).with(2, SPOILT) : ballotOf(member));
const EXPECTED = count([...ONLINE.map(ballotOf), ...ON_PAPER.map(paperOf)]);

let folder, app, browser, office, id, links, bothWays;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser: chromium }) => {
  browser = chromium;
  folder = temporaryFolder('statutes');
  app = await startApp('--authorities', '1');
  office = await officeAt(app.url);
  id = await setUp(await tokenOf(app.url, PEOPLE.admin));
  links = await office.links(id);
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

/** Draws a picture in the browser, and returns it as a PNG. */
async function portrait(page, name, hue) {
  await page.setContent(
    `<body style="margin:0;font:120px/200px serif;text-align:center;background:hsl(${hue} 50% 75%)">${name[0]}`,
  );
  return page.screenshot({ clip: { x: 0, y: 0, width: 200, height: 200 } });
}

async function setUp(token) {
  const post = async (path, type, body) => {
    const answer = await fetch(app.url + path, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': type },
      body,
    });
    assert.ok(answer.ok, `${path}: ${await answer.clone().text()}`);
    return answer.json();
  };
  const store = (kind, bytes) => post(`/files?kind=${kind}`, 'application/octet-stream', bytes);

  const rows = MEMBERS.map((member) => `${member},Member ${member},${isYouth(member) ? 'Youth' : 'Adults'}`);
  await post('/members?group_by=Section', 'text/csv', ['Member no,Name,Section', ...rows].join('\n'));

  const studio = await browser.newPage({ viewport: { width: 200, height: 200 } });
  const presentations = [];
  for (const [option, name] of QUESTIONS[0].options.slice(0, -1).entries()) {
    const photo = await store('photo', await portrait(studio, name, option * 90));
    const statement = await store('statement', `${name} will mend the roof. Write to ${name.toLowerCase()}@club.example.`);
    presentations.push({ option, photo: photo.sha256, statement: statement.sha256 });
  }
  await studio.close();
  const { sha256, bytes } = await store('pdf', PDF);

  const rules = [
    { method: 'plurality', seats: 3, max: 3, order: 'drawn', reopen: 4, presentations },
    { method: 'plurality', audience: { name: 'Youth', groups: [{ column: 'Section', value: 'Youth' }] }, quorum_percent: 10 },
    {
      method: 'plurality',
      motion: true,
      text: AMENDMENT,
      attachments: [{ name: 'New statutes', sha256, bytes }],
      required_majority: { numerator: 3, denominator: 4, comparison: 'at-least', base: 'cast' },
    },
    { method: 'instant-runoff' },
  ];
  const contests = QUESTIONS.map(({ title, options }, at) => ({ title, options: options.map((name) => ({ name })), ...rules[at] }));
  const election = await office.api('POST', '/elections', {
    title: 'Annual ballot',
    secrecy: 'secret',
    paper: 'paper-wins',
    contests,
  });
  await office.api('POST', `/elections/${election.id}/roll/fill`, { members: [] });
  return office.open(election.id);
}

const button = (page, name) => page.getByRole('button', { name });
const shows = (within, text) => within.getByText(text).first().waitFor();

async function visit(path, work, options) {
  const { context, page, faults } = await openWindow(browser, app.url, options);
  await page.goto(path);
  await work(page);
  assert.deepEqual(faults, []);
  await context.close();
}

/** Answers a member's questions. `onEach` looks at each page first. */
async function fillIn(page, ballot, onEach = {}) {
  const asked = QUESTIONS.map(({ title }, at) => ({ title, answer: ballot[at] })).filter(({ answer }) => answer !== null);
  for (const [step, { title, answer }] of asked.entries()) {
    await heading(page, title);
    await shows(page, `Question ${step + 1} of ${asked.length}`);
    await onEach[title]?.();
    for (const name of answer.length > 0 ? answer : ['Abstain']) {
      if (title === 'Chair') await button(page.locator('.options'), name).click();
      else await page.getByRole(title === 'Board' ? 'checkbox' : 'radio', { name: new RegExp(`^${name}`) }).check();
    }
    await button(page, 'Continue').click();
  }
  await toLastPage(page);
}

const titlesIn = (page) => page.locator('.paper').getByRole('heading').allInnerTexts();

test('shows an adult the rules, the candidates and the motion, but not the youth seat', async () => {
  const vote = async (page) => {
    const board = async () => {
      await shows(page, 'Most votes win, 3 seats.');
      assert.match(
        await page.locator('.options .option').last().innerText(),
        /^Re-open nominations.*seats that it wins stay vacant/s,
      );
      await page.locator('canvas[data-drawn]').nth(3).waitFor();
      await page.getByRole('img', { name: 'Cleo' }).waitFor();
      await page.locator('summary').nth(3).waitFor();
      await tabTo(page, 'Statement by Cleo');
      await page.keyboard.press('Enter');
      await page.getByRole('link', { name: 'cleo@club.example' }).waitFor();
      assert.equal(await page.getByRole('checkbox', { checked: true }).count(), 0, 'reading a statement ticks nobody');
      await auditLayout(page, 'candidates');
    };
    const motion = async () => {
      await shows(page, 'The motion needs at least three quarters of the votes cast. Abstentions do not count.');
      await shows(page, AMENDMENT);
      await page.getByRole('link', { name: 'https://club.example/statutes', exact: true }).waitFor();
      assert.deepEqual(await page.locator('.option').allInnerTexts(), ['For', 'Against', 'Abstain']);
      const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'New statutes').click()]);
      assert.deepEqual(readFileSync(await saved.path()), PDF);
      await auditLayout(page, 'a motion');
    };
    await fillIn(page, ballotOf(ADULT), { Board: board, 'Amend the statutes': motion });
    const own = ['Board', 'Amend the statutes', 'Chair'];
    assert.deepEqual(await titlesIn(page), own);
    await shows(page, 'If you also vote on paper, only your paper ballot counts.');

    await testSeal(page);
    await shows(page, 'The ballot said what you chose');
    assert.deepEqual(await titlesIn(page), own);
    await visit(await page.locator('a[href*="/app/check-seal#"]').getAttribute('href'), async (other) => {
      await shows(other.locator('.paper'), 'Abstain');
      assert.deepEqual(await titlesIn(other), own);
    });
    await button(page, 'Vote now').click();
    await heading(page, 'Check your vote');
    await castVote(page);
    await voted(page);
  };
  await visit(links[ADULT], vote, PHONE);
});

test('lets a youth member answer the youth seat too', async () => {
  await visit(links[YOUTH], async (page) => {
    await fillIn(page, ballotOf(YOUTH), { 'Youth seat': () => shows(page, 'This question is only for “Youth” (125 voters).') });
    await castVote(page);
    await voted(page);
  });
});

test('takes the other online ballots', async () => {
  const { Choice, Client } = await loadPackage();
  const choiceOf = (answer, at) => {
    if (answer === null) return [];
    if (answer.length === 0) return Choice.blank;
    return QUESTIONS[at].title === 'Chair' ? Choice.ranking(answer) : Choice.several(answer);
  };
  const waiting = ONLINE.filter((member) => member !== ADULT && member !== YOUTH);
  const voteInTurn = async () => {
    for (let member = waiting.pop(); member; member = waiting.pop()) {
      const voter = await new Client(app.url).withLink(app.url + links[member]);
      await voter.cast(ballotOf(member).flatMap(choiceOf));
    }
  };
  await Promise.all(Array.from({ length: VOTERS_AT_ONCE }, voteInTurn));
  assert.equal((await office.api('GET', `/elections/${id}`)).voted, ONLINE.length);
});

test('tells those who voted on paper, and the one who voted both ways', async () => {
  bothWays = await openWindow(browser, app.url);
  const { page } = bothWays;
  await page.goto(links[BOTH_WAYS]);
  await fillIn(page, [['Dev'], ['Finn'], ['Against'], ['Omar']]);
  await castVote(page);
  await voted(page);

  await office.api('POST', `/elections/${id}/paper/mark`, { labels: ON_PAPER.map(String) });
  await page.reload();
  await shows(page, 'Your paper ballot replaces the online ballot cast in your name');
  await visit(links[ON_PAPER[0]], async (other) => {
    await shows(other, 'You have voted on paper');
    assert.equal(await other.getByRole('link', { name: 'Vote', exact: true }).count(), 0);
  });
});

/** What a teller enters for one question. */
function figuresOf(question) {
  const { valid, blank, invalid, votes } = sumsOf(ON_PAPER.map(paperOf), question);
  const { title, options } = QUESTIONS[question];
  if (title !== 'Chair') return { valid: valid.length, blank, invalid, votes };
  const rankings = [...new Set(valid)].map((names) => ({
    ranking: names.map((name) => [options.indexOf(name)]),
    weight: valid.filter((other) => other === names).length,
  }));
  return { valid: valid.length, blank, invalid, rankings };
}

/** Compares each question's figures and winners with the test's own count. */
function assertIsExpected(contests) {
  for (const [at, { options, ballots, blank }] of contests.entries()) {
    const votes = QUESTIONS[at].options.map((name) => options.find((option) => option.name === name).votes);
    const expected = EXPECTED.sums[at];
    assert.deepEqual([ballots, blank, votes], [expected.ballots, expected.blank, expected.votes], QUESTIONS[at].title);
  }
  const [board, youth, motion, chair] = contests.map(({ options }) =>
    options.filter(({ seats }) => seats > 0).map(({ name }) => name),
  );
  assert.deepEqual(board, [...EXPECTED.board, REOPEN]);
  assert.deepEqual([youth, motion.includes('For'), chair], [[EXPECTED.youth], EXPECTED.isCarried, [EXPECTED.chair]]);
}

test('counts once two tellers agree, and gets what the test counted', async () => {
  const { id: carol } = await call(app.url, 'GET', '/auth/me', undefined, PEOPLE.carol);
  await office.api('PUT', `/people/${carol}`, { roles: ['admin'] });
  await office.api('POST', `/elections/${id}/close`);
  await office.api('POST', `/elections/${id}/paper/settle`, { marked: ON_PAPER.length });
  for (const teller of [office, await officeAt(app.url, PEOPLE.carol)]) {
    for (const at of QUESTIONS.keys()) await teller.api('PUT', `/elections/${id}/paper/figures/${at}`, figuresOf(at));
  }
  await office.until(id, ({ phase }) => phase === 'published');

  assertIsExpected((await call(app.url, 'GET', `/elections/${id}/results`)).contests);
});

test('says so in the result, the spreadsheet and the minutes', async () => {
  const [, youth, motion] = EXPECTED.sums;
  const ruling = EXPECTED.isCarried ? 'Carried.' : 'Rejected.';
  const verdict = `${ruling} ${motion.votes[0]} for, ${motion.votes[1]} against, ${motion.blank || 'no'} abstentions.`;
  const rule = 'Needs at least three quarters of the votes cast';
  const readsRight = async (page, what) => {
    await shows(verdictOf(page, 'Board'), `Elected: ${EXPECTED.board.join(' and ')}. 1 seat stays vacant`);
    await shows(verdictOf(page, 'Amend the statutes'), ruling);
    await shows(verdictOf(page, 'Chair'), `Elected: ${EXPECTED.chair}.`);
    const [ofYouth, ofMotion] = [1, 2].map((at) => page.getByRole('region', { name: QUESTIONS[at].title, exact: true }));
    await shows(ofYouth, `Only for “Youth”: ${youth.ballots} of 125 voted`);
    await shows(ofYouth, `Minimum turnout: 13 of the 125 voters (10%) had to take part, and ${youth.ballots} did. Reached.`);
    await shows(ofYouth, /Paper ballots included: 3, counted by .+ and .+\./);
    for (const text of [rule, 'Paper ballots included: 12', `${motion.ballots} ballots, 1 invalid`]) await shows(ofMotion, text);
    assert.doesNotMatch(await ofMotion.innerText(), /Most votes win/);
    await auditLayout(page, what);
  };
  const read = async (page) => {
    await readsRight(page, 'the result');
    await shows(page, `${ONLINE.length + ON_PAPER.length} of 500 have voted`);
    const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the figures').click()]);
    const row = `Amend the statutes,Abstentions,${motion.blank},${rule},"${verdict}",,500,${motion.ballots},,12,`;
    // The ranked question's columns are empty here.
    const sheet = readFileSync(await saved.path(), 'utf8').replace(/,{4,5}(?=Needs)/g, ',');
    assert.ok(sheet.includes(row), row);
    await readMinutes(
      page,
      AMENDMENT,
      `Elected: ${EXPECTED.board.join(' and ')} 1 seat stays vacant, and nominations re-open.`,
      `Elected: ${EXPECTED.chair}`,
      'Only for “Youth” (entitled to vote: 125)',
      `Quorum: met (members: ${youth.ballots}, needed: 13)`,
      'At least three quarters of the votes cast',
      `The motion is ${EXPECTED.isCarried ? 'carried' : 'rejected'}.`,
      `Ballots: ${motion.ballots} · Invalid: 1`,
      'Paper ballots included: 12',
    );
  };
  await visit(`/app/elections/${id}/result`, read, PHONE);
});

test('marks the online ballot that paper has replaced', async () => {
  const { context, page, faults } = bothWays;
  await page.reload();
  await shows(page, 'Your paper ballot replaces the online ballot cast in your name');
  await page.goto(`/app/check?ballot=${await page.locator('main [data-code]').getAttribute('data-code')}`);
  await shows(page, 'It was replaced by a paper ballot');
  assert.deepEqual(faults, []);
  await context.close();
});

test('is confirmed by all three verifiers', async () => {
  const bundle = join(folder, 'ballot.bundle');
  writeFileSync(bundle, Buffer.from(await (await fetch(`${app.url}/elections/${id}/bundle?short=true`)).arrayBuffer()));
  const inBrowser = visit(`/app/elections/${id}/board`, async (page) => {
    await openDetails(page);
    await button(page, 'Verify everything').click();
    await page.getByText('All checks passed', { exact: true }).waitFor({ timeout: 300_000 });
    for (const [at, { title, options }] of QUESTIONS.entries()) {
      const sums = await page.getByRole('table', { name: title }).locator('td').allInnerTexts();
      assert.deepEqual(sums.slice(0, options.length).map(Number), EXPECTED.sums[at].votes, title);
    }
  });
  const [python, program] = await Promise.all([
    promisify(execFile)('python3', ['-B', PYTHON_VERIFIER, bundle]),
    runAs(join(folder, 'auditor'), '', ['verify', bundle, '--output', 'json']),
    inBrowser,
  ]);
  assert.match(python.stdout, /recount +passed.*The bundle holds/s);
  const { failure, summary } = JSON.parse(program);
  assert.equal(failure, null);
  assertIsExpected(summary.report.contests.map(({ counts, options }) => ({ ...counts, options })));
});
