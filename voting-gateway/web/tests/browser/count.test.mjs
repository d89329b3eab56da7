// Counting files in the browser: every format gives the same report as the command line, and no data leaves the page.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit } from './audit.mjs';
import { closeWindows, JOURNEY, openPage, test } from './fixtures.mjs';
import { bltOf, openWindow, runAs, sticksOut } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { workbook } from './workbook.mjs';

let app, folder;
test.beforeAll(async ({ demo }) => {
  app = demo;
  folder = temporaryFolder('count');
});
test.afterAll(closeWindows);

const utf16 = (text) => Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from(text, 'utf16le')]);
const BOARD = { Votes: [['Ada', 'Bob', 'Cyd'], [1, 2, 3], [2, 1, 3], [1, 3, 2]], Notes: [['Counted in the hall']] };

/** Files, and the method that fits them. */
const FILES = {
  'ward.blt': [bltOf(['Ada', 'Bob', 'Cyd', 'Dan'], 2, [[9, 1, 2], [5, 2, 1], [4, 3, 4], [3, 4]]), 'scottish-stv'],
  'ranks.csv': ['rank1,rank2,count\nAda,Bob,6\nBob,Cyd,4\nCyd,Bob,3\n', 'instant-runoff'],
  'candidates.csv': ['Ada;Bob;Cyd\n1;2;3\n2;1;3\n1;;\n', 'instant-runoff'],
  'scores.csv': ['Town hall,School,Café\n5,0,3\n4,5,1\n0,3,2\n', 'score'],
  'motion.csv': ['answer,votes\nYes,12\nNo,9\n', 'plurality'],
  'boxes.csv': ['Timestamp,Whom do you approve of?\nx,"Ada, Bob"\ny,Bob\nz,"Bob, Cyd"\nw,"Ada, Cyd"\n', 'approval'],
  'form.csv': ['ID,Email,Rank the candidates\n1,a,Ada;Bob;Cyd;\n2,b,Bob;Ada;Cyd;\n3,c,Ada;Cyd;Bob;\n', 'instant-runoff'],
  'unicode.txt': [utf16('Zoë\tBob\r\n1\t2\r\n2\t1\r\n1\t\r\n'), 'instant-runoff'],
  'board.xlsx': [workbook(BOARD), 'instant-runoff'],
};

const put = (name, content) => {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
};
const choose = (page, path) => page.getByLabel(/^Choose (a|another) file/).setInputFiles(path);
const pressCount = (page) => page.getByRole('button', { name: 'Count', exact: true }).click();

/** Counts the loaded file, and waits for the result. */
async function count(page) {
  await pressCount(page);
  await page.locator('#outcome').waitFor();
}

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()]);
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), 'utf8') };
}

/** Splits a command into arguments, as a shell does. */
const wordsOf = (command) => [...command.matchAll(/(?:'[^']*'|\\.|[^\s'\\])+/g)].map(([word]) => word.replace(/'([^']*)'|\\(.)/g, '$1$2'));

/** Runs the displayed command in the file's folder, and returns its output. */
async function again(command) {
  const [program, task, file, ...options] = wordsOf(command);
  assert.deepEqual([program, task], ['voting', 'count']);
  return JSON.parse(await runAs(folder, '', [task, join(folder, file), ...options, '--output', 'json']));
}

test.describe('counting a file', () => {
  test('excludes pooled write-ins first, and has rules for them and for repeated candidates', async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    await choose(page, put('mayor.csv', 'rank1,rank2,rank3,count\nUWI,,,10\nAda,,,4\nBob,,,3\nCyd,Cyd,Bob,2\n'));
    const elected = async (name) => {
      await pressCount(page);
      await page.getByRole('heading', { name: `Elected: ${name}` }).waitFor();
      const report = JSON.parse((await saved(page, 'For programs (JSON)')).text);
      assert.deepEqual(await again(report.command), report);
    };
    await elected('Bob');
    await page.getByText('Pooled write-ins (UWI) were excluded first.').waitFor();
    await page.getByText('More rules', { exact: true }).click();
    await page.getByLabel('If a candidate is ranked twice').selectOption('exhaust');
    await elected('Ada');
    await page.getByLabel('Pooled write-ins').selectOption('keep');
    await elected('UWI');
  });

  test('gives what the program gives, for every kind of file', async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    for (const [name, [content, method]] of Object.entries(FILES)) {
      const path = put(name, content);
      await choose(page, path);
      await page.getByRole('heading', { name, exact: true }).waitFor();
      assert.equal(await page.getByLabel('Method').inputValue(), method, name);
      await count(page);
      const { text } = await saved(page, 'For programs (JSON)');
      const expected = await runAs(folder, '', ['count', path, '--method', method, '--output', 'json']);
      assert.equal(text, expected, `${name}: if the library has changed, run make counter`);
    }
  });

  test('sends the file nowhere: its program cannot connect to anything', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url);
    const policies = [];
    context.on('response', (response) => {
      if (/\/counter-[^/]*\.js$/.test(response.url())) policies.push(response.headers()['content-security-policy']);
    });
    await page.goto('/count');
    await choose(page, put('ranks.csv', FILES['ranks.csv'][0]));
    await page.getByRole('heading', { name: 'ranks.csv' }).waitFor();
    const sent = [];
    page.on('request', (request) => sent.push(request.url()));
    await count(page);
    assert.deepEqual(sent.filter((url) => !url.startsWith('about:') && !url.startsWith('blob:')), []);
    assert.deepEqual(policies, ["default-src 'none'; script-src 'self' 'wasm-unsafe-eval'"]);
    const worker = page.workers().find((one) => /\/counter-/.test(one.url()));
    assert.equal(await worker.evaluate((url) => fetch(url).then(() => 'sent', () => 'refused'), `${app.url}/version`), 'refused');
    const compiled = await page.evaluate(() => WebAssembly.compile(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0])).then(() => 'runs', () => 'refused'));
    assert.equal(compiled, 'refused', 'pages stay as strict as they were');
    await context.close();
  });

  test('asks where a file can mean two things, and its report says how to count it again', async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    const asks = async (name, content, question) => {
      await choose(page, put(name, content));
      await page.getByRole('heading', { name: question }).waitFor();
    };
    const agree = async (elected) => {
      const report = JSON.parse((await saved(page, 'For programs (JSON)')).text);
      assert.deepEqual(report.elected, elected);
      assert.deepEqual(await again(report.command), report);
    };
    const goOn = () => page.getByRole('button', { name: 'Continue' }).click();

    await asks('favourites.csv', 'Favourite,Runner-up,Seat\nAda,Bob,x\nBob,Ada,y\nAda,,z\n', 'Which column is the first choice?');
    await goOn();
    await page.getByText('Please answer this first.').waitFor();
    await page.getByLabel('Choice 1').selectOption('Favourite');
    await page.getByLabel('Choice 2').selectOption('Runner-up');
    await audit(page, 'a question');
    await goOn();
    await page.getByText('1. Ada, 2. Bob').waitFor();
    await count(page);
    await agree(['Ada']);

    await asks('twice.csv', 'Vote,Vote,Seat\nAda,Bob,x\nBob,Ada,y\nAda,,z\n', 'Which column is the first choice?');
    await page.getByRole('radio', { name: /^Numbers or ticks/ }).check();
    const columns = page.getByRole('checkbox', { name: 'Vote' });
    await columns.nth(1).check();
    assert.deepEqual(await columns.evaluateAll((boxes) => boxes.map(({ checked }) => checked)), [false, true], 'two columns of one name');

    const shares = 'Voter,Vote,Share\nKim,Ada,9\nMax,Bob,3\nEve,Bob,4\n';
    const weights = page.getByLabel('Column with the number of votes');
    await asks('shares.csv', shares, 'Does a column say how many votes each row has?');
    await weights.selectOption('Share');
    await audit(page, 'the question on weights');
    await goOn();
    await count(page);
    await agree(['Ada']);
    await page.getByRole('button', { name: 'Change', exact: true }).click();
    await weights.selectOption('None: each row counts once');
    await page.getByLabel('Choice 1').selectOption('Vote');
    await goOn();
    await count(page);
    await agree(['Bob']);

    const change = page.getByRole('button', { name: 'Change', exact: true });
    await asks('offices.csv', 'Voter,Chair,Treasurer,Shares\nk,Ada,Eve,9\nm,Bob,Fay,3\ne,Bob,Fay,4\n', 'Does a column say how many votes each row has?');
    await weights.selectOption('Shares');
    await goOn();
    await page.getByLabel('Choice 1').selectOption('Chair');
    await goOn();
    await change.nth(1).waitFor();
    await change.first().click();
    await weights.waitFor();

    await asks('parts.csv', 'Voter,Vote,Share\nk,Ada,120/1000\nm,Bob,30/1000\n', 'Does a column say how many votes each row has?');
    await weights.selectOption('Share');
    await goOn();
    await page.getByText('Write each weight as a whole number').waitFor();
    await change.click();
    await weights.selectOption('None: each row counts once');

    await choose(page, put('failed.xlsx', workbook({ Votes: [['Voter', 'Vote'], ['a', 'Ada'], ['b', '#REF!']] })));
    await page.getByText('Read as: Workbook').waitFor();

    await asks('two.xlsx', workbook({ Chair: BOARD.Votes, Treasurer: [['Eve', 'Fay'], [2, 1], [2, 1]] }), 'Which sheet do you want to count?');
    await page.getByLabel('Sheet', { exact: true }).selectOption('Treasurer');
    await goOn();
    await page.getByText('1. Fay, 2. Eve').waitFor();
    await count(page);
    await agree(['Fay']);

    // The page asks whether "ward" is a candidate only when the count starts.
    await choose(page, put('wards.csv', 'ward,Ada,Bob\n9,5,3\n9,2,4\n8,5,4\n'));
    await page.getByLabel('Method', { exact: true }).selectOption('score');
    await pressCount(page);
    await page.getByRole('heading', { name: 'Who are the candidates?' }).waitFor();
    assert.equal(await page.getByRole('checkbox', { name: 'ward' }).isChecked(), false);
    await goOn();
    await page.getByRole('heading', { name: 'Elected: Ada' }).waitFor();
    await agree(['Ada']);
  });

  test('asks what a word or a number means', async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    const answer = async (label, value) => {
      await page.getByRole('form', { name: /^Which/ }).getByLabel(label, { exact: true }).selectOption(value);
      await page.getByRole('button', { name: 'Continue' }).click();
    };
    const shows = async (name) => {
      await page.getByRole('heading', { name }).waitFor();
      const report = JSON.parse((await saved(page, 'For programs (JSON)')).text);
      assert.deepEqual(await again(report.command), report);
    };
    await choose(page, put('hall.csv', 'Motion\nSell\nKeep\nKeep\n'));
    await page.getByText('More rules', { exact: true }).click();
    await page.getByLabel('What is being decided').selectOption('motion');
    await pressCount(page);
    await answer('Answer in favour', 'Sell');
    await shows('The motion is rejected');

    await choose(page, put('poll.csv', `Ada,Bob,Cyd\n${'3,1,1\n'.repeat(5)}1,1,3\n`));
    await answer('Best number', 'highest');
    await pressCount(page);
    await shows('Elected: Ada');
  });

  test('says what is wrong, and goes on with the next file', async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    const told = async (name, content, words) => {
      await choose(page, put(name, content));
      await page.getByRole('alert').filter({ hasText: words }).waitFor();
    };
    await told('broken.blt', '3 1\n1 1 9 0\n0\n"Ada"\n"Bob"\n"Cyd"\n"Board"\n', 'There is a mistake in the file');
    await told('picture.csv', Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex'), 'We do not recognise this as a file of ballots');
    await told('empty.csv', '', 'the file is empty');
    await told('large.csv', Buffer.alloc(50_000_001, 'Ada\n'), 'This file is too large for a browser');
    await choose(page, put('ranks.csv', FILES['ranks.csv'][0]));
    await page.getByRole('heading', { name: 'ranks.csv' }).waitFor();
    assert.equal(await page.getByRole('alert').count(), 0);
  });

  test('gives advice that names its own controls', async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    await choose(page, put('gaps.csv', 'Ada,Bob,Cyd\n1,2,3\n-,1,2\n'));
    await page.getByLabel('Method').selectOption('schulze');
    await page.getByText('More rules', { exact: true }).click();
    await page.getByLabel('Order drawn for ties').fill('Ada');
    await pressCount(page);
    await page.getByRole('alert').filter({ hasText: 'The tie-break order leaves out “Bob”, “Cyd”.' }).getByText('name every candidate once').waitFor();
    await page.getByText('To change that, choose “Are not compared with others”').waitFor();
    assert.doesNotMatch(await page.getByRole('main').innerText(), /--[a-z]/);
  });

  test('can be stopped, and then goes on', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url);
    await page.goto('/count');
    await choose(page, put('ranks.csv', FILES['ranks.csv'][0]));
    await page.getByRole('heading', { name: 'ranks.csv' }).waitFor();
    // A worker that never answers.
    await page.evaluate(() => (Worker.prototype.postMessage = () => undefined));
    await pressCount(page);
    await page.getByRole('button', { name: 'Stop' }).click();
    await page.getByRole('button', { name: 'Stop' }).waitFor({ state: 'hidden' });
    assert.equal(page.workers().length, 0);
    await page.reload();
    await choose(page, join(folder, 'ranks.csv'));
    await page.getByRole('heading', { name: 'ranks.csv' }).waitFor();
    await count(page);
    await context.close();
  });

  test('shows the result in words and the whole report, counts by other rules, and saves it', JOURNEY, async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    await choose(page, put('ward.blt', FILES['ward.blt'][0]));
    await count(page);
    await page.getByRole('heading', { name: 'Elected: Ada and Bob' }).waitFor();
    const report = page.frameLocator('iframe.report');
    await report.getByRole('heading', { name: 'Ward' }).waitFor();
    // The report includes its styles and chart colours.
    assert.equal(await report.locator('.figures').evaluate((one) => getComputedStyle(one).display), 'flex');
    assert.ok((await report.locator('.winners li').first().evaluate((one) => one.style.getPropertyValue('--c'))).startsWith('#'));
    await audit(page, 'counted');

    await page.getByText('Withdrawn candidates').click();
    await page.getByRole('checkbox', { name: 'Ada' }).check();
    await page.getByLabel('Number of seats').fill('1');
    await page.getByLabel('Method').selectOption('schulze');
    await count(page);
    await page.getByRole('heading', { name: 'Elected: Bob' }).waitFor();
    const [html, text, json] = [await saved(page, 'Save the report'), await saved(page, 'As text'), await saved(page, 'For programs (JSON)')];
    assert.deepEqual([html.name, text.name, json.name], ['ward.html', 'ward.txt', 'ward.json']);
    assert.ok(html.text.startsWith('<!doctype html>') && text.text.includes('withdrawn') && JSON.parse(json.text).method === 'schulze');
    assert.deepEqual(await again(JSON.parse(json.text).command), JSON.parse(json.text));

    await page.getByLabel('Method').selectOption('instant-runoff');
    await page.getByText('More rules').click();
    await page.getByLabel('The rules of').selectOption('Maine');
    await page.getByLabel('Consecutive ranks a ballot may skip').selectOption('Two');
    await page.getByLabel('Order drawn for ties').fill('Dan, Cyd, Bob, Ada');
    await count(page);
    const counted = JSON.parse((await saved(page, 'For programs (JSON)')).text);
    assert.match(counted.command, /--rules maine .*--skipped-ranks 2 .*--tie-order 'Dan,Cyd,Bob,Ada'/);
    assert.deepEqual(await again(counted.command), counted);
  });

  test('fits a phone with large letters, in both languages', async ({ browser }) => {
    for (const locale of ['en-GB', 'de-DE']) {
      const { context, page, faults } = await openWindow(browser, app.url, { locale, viewport: { width: 320, height: 640 } });
      await page.goto('/count');
      await page.evaluate(() => void (document.documentElement.style.fontSize = '36px'));
      await page.locator('input[type=file]').setInputFiles(put('ward.blt', FILES['ward.blt'][0]));
      await page.locator('#rules').waitFor();
      for (const fold of await page.locator('main summary').all()) await fold.click();
      await page.locator('form .button-primary').click();
      await page.locator('#outcome').waitFor();
      assert.deepEqual(await sticksOut(page), [], locale);
      assert.deepEqual(faults, []);
      await context.close();
    }
  });

  test('is open to everybody, and has an example', async () => {
    const page = await openPage(app.url);
    await page.goto('/count');
    await page.getByRole('heading', { level: 1, name: 'Count a file of ballots' }).waitFor();
    await page.getByRole('button', { name: 'Try it with an example' }).click();
    await page.getByRole('heading', { name: 'example.csv' }).waitFor();
    await count(page);
    await page.getByRole('heading', { name: 'Elected: Vienna' }).waitFor();
  });
});
