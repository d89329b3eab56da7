// Sealed elections: voting, challenges, dishonest gateways, trustees, results and browser storage.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { auditWidths } from './audit.mjs';
import { openTab } from './desk.mjs';
import { closeWindows, openPage, test } from './fixtures.mjs';
import { button, castVote, chooseMethod, demoElection, goOn, inDialog, openDetails, openWindow, PEOPLE, pressAndConfirm, runVoting, startApp, startSession, testSeal, tokenOf, voted } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

let app, admin, shed;
const folder = temporaryFolder('sealed');

test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  app = await startApp();
  admin = await tokenOf(app.url, PEOPLE.admin);
  shed = await demoElection(app.url, 'Bicycle shed (sealed)');
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

const step = (page, name) => page.locator('.wizard-steps').getByRole('button', { name }).click();
const api = async (method, path, body) => {
  const headers = { 'content-type': 'application/json', authorization: `Bearer ${admin}` };
  const answer = await fetch(app.url + path, { method, headers, body: body === undefined ? undefined : JSON.stringify(body) });
  return { status: answer.status, body: await answer.json() };
};

/** Audits a page at a narrow and a wide width. */
async function inOrder(page, what) {
  await auditWidths(page, what, [1280, 390]);
  await page.setViewportSize({ width: 1280, height: 900 });
}

/** Records a page's requests. */
const noteRequests = (page) =>
  page.addInitScript(() => {
    window.sent = [];
    const send = window.fetch;
    window.fetch = async (...asked) => {
      const request = new Request(...asked);
      if (request.method !== 'GET') window.sent.push({ method: request.method, path: new URL(request.url).pathname, body: await request.clone().text() });
      return send(request);
    };
  });

async function toReview(page, id, choice) {
  await page.goto(`/app/elections/${id}/vote`);
  await page.getByLabel(choice).check();
  await goOn(page);
}
const ready = (page) => page.getByRole('button', { name: 'Cast my vote', disabled: false }).waitFor();
/** Challenges the prepared ballot instead of casting it. */
async function challenge(page) {
  await ready(page);
  await testSeal(page);
}
const codeIn = (place) => place.locator('[data-code]').getAttribute('data-code');

/** Returns the page's browser storage as text. */
const kept = (page) =>
  page.evaluate(async () => {
    const database = await new Promise((resolve, reject) => {
      const request = indexedDB.open('voting-ballots');
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
    const all = (store) =>
      new Promise((resolve) => {
        const request = database.transaction(store).objectStore(store).getAll();
        request.onsuccess = () => resolve(request.result);
      });
    const pending = (await all('pending')).map(({ bytes, ...rest }) => ({ bytes: [...bytes], rest: Object.keys(rest) }));
    database.close();
    return { pending, local: Object.values({ ...localStorage }).join(' '), session: Object.values({ ...sessionStorage }).join(' ') };
  });

test.describe('voting', () => {
  test('alice reads who decrypts, tests the seal of a ballot, and votes with another', async () => {
    const page = await openPage(app.url);
    await noteRequests(page);
    const sent = async (which) => (await page.evaluate(() => window.sent)).filter(which).map(({ body }) => JSON.parse(body));
    const puts = () => sent(({ method }) => method === 'PUT');
    await startSession(page, PEOPLE.alice, `/app/elections/${shed}`);
    await openDetails(page);
    await page.getByRole('heading', { name: 'Secret, guarded by trustees' }).waitFor();
    await page.getByText('Until voting closes, nobody can see how the vote is going').waitFor();
    await page.getByText('3 of 5 trustees decrypt the totals').waitFor();
    const { sealing } = (await api('GET', `/elections/${shed}`)).body;
    for (const { name, fingerprint } of sealing.trustees) {
      await page.getByText(name, { exact: true }).waitFor();
      await page.getByText(fingerprint.match(/.{4}/g).join(' ')).waitFor();
    }
    await inOrder(page, 'page of a sealed election');

    await toReview(page, shed, /^Later/);
    await ready(page);
    // Read the code before the page can know that this ballot will be challenged.
    const voided = await codeIn(page.locator('main'));
    assert.match(voided, /^([0-9A-Z]{4}-){7}[0-9A-Z]{4}$/);
    await openDetails(page);
    await page.getByText(/\d of 4 authorities have certified/).waitFor();
    await inOrder(page, 'last page of a sealed election');
    await button(page, 'Check that this device is honest').click();
    await page.getByRole('heading', { name: 'Open this ballot instead of casting it?' }).waitFor();
    assert.equal(await inDialog(page, 'Go back').evaluate((one) => one === document.activeElement), true, 'the focus is on the way back');
    const requests = [];
    page.on('request', (request) => requests.push(request.url()));
    await inOrder(page, 'question before the test');
    await inDialog(page, 'Open this ballot').click();
    await page.getByRole('heading', { level: 1, name: 'You have not voted yet' }).waitFor();
    await page.getByText('The ballot said what you chose').waitFor();
    await page.getByRole('region', { name: 'This ballot contained:' }).getByText('Later').waitFor();
    assert.equal(await codeIn(page.locator('main')), voided);
    assert.deepEqual(requests.filter((url) => !url.includes('/assets/')), [], 'the server hears nothing of a test');
    await inOrder(page, 'outcome of a test');

    await button(page, 'Vote now').click();
    await ready(page);
    const code = await codeIn(page.locator('main'));
    assert.notEqual(code, voided);
    let letGo;
    const held = new Promise((resolve) => (letGo = resolve));
    await page.route('**/votes/*', async (route) => {
      await held;
      await route.continue();
    });
    await button(page, 'Cast my vote').click();
    await openDetails(page);
    await page.getByText('Signed').waitFor();
    const { pending, local, session } = await kept(page);
    assert.deepEqual(pending.map(({ rest }) => rest), [['madeAt']]);
    assert.deepEqual(pending[0].bytes.slice(84, 89), [1, 0, 0, 0, 4], 'one selection, and it is sealed');
    assert.doesNotMatch(local + session, /Later|marks|opening|randomness/);
    letGo();
    await voted(page);
    await page.getByText('This browser has checked the proof').waitFor();
    assert.equal(await codeIn(page.locator('main')), code);
    assert.deepEqual((await puts()).map((put) => Object.keys(put)), [['ballot']], 'nothing is said in clear');
    assert.equal(await page.locator('main').getByText('Later').count(), 0);
  });

  test('a gateway that shows another key, another trustee, or proves nothing gets no ballot', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url);
    await startSession(page, PEOPLE.bob);
    let sent = 0;
    page.on('request', (request) => {
      if (request.method() === 'PUT' || request.url().endsWith('/key')) sent += 1;
    });
    const other = await (await fetch(`${app.url}/elections/${await demoElection(app.url, 'Board election')}/proof`)).json();
    const real = (await (await fetch(`${app.url}/elections/${shed}/proof`)).json()).proof;
    const broken = Buffer.from(real, 'base64');
    broken[20] ^= 1; // in the context
    const G = 'e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76';
    const shows = (change) => async (route) => {
      const answer = await route.fetch();
      const election = await answer.json();
      change(election, election.sealing);
      await route.fulfill({ response: answer, json: election });
    };
    const lies = [
      ['**/elections/*', shows((_, sealing) => (sealing.key = G)), 'are not the ones the authorities certified'],
      ['**/elections/*', shows((_, sealing) => (sealing.trustees[0].name = 'Simulated trustee 6')), 'are not the ones the authorities certified'],
      ['**/elections/*', shows((_, sealing) => (sealing.trustees[0].key = sealing.trustees[1].key)), 'are not the ones the authorities certified'],
      ['**/elections/*', shows((_, sealing) => (sealing.threshold = 1)), 'are not the ones the authorities certified'],
      ['**/elections/*', shows((election) => (election.contests[0].options[0].name = 'Yes!')), 'are not the ones the authorities certified'],
      ['**/elections/*', shows((_, sealing) => delete sealing.key), 'has not been created yet'],
      ['**/elections/*/proof*', (route) => route.fulfill({ json: other }), 'are not the ones the authorities certified'],
      ['**/elections/*/proof*', (route) => route.fulfill({ json: { ...other, proof: broken.toString('base64') } }), 'There is no proof'],
      ['**/elections/*/proof*', (route) => route.fulfill({ json: { ...other, proof: 'AAAA' } }), 'There is no proof'],
    ];
    for (const [where, lie, said] of lies) {
      await page.route(where, lie);
      await toReview(page, shed, /^Yes/);
      await page.getByRole('alert').getByText(said).waitFor({ state: 'attached' });
      assert.equal(await button(page, 'Cast my vote').count(), 0);
      await page.unroute(where);
    }
    assert.equal(sent, 0);
    await inOrder(page, 'refusal to vote');
    await toReview(page, shed, /^Yes/);
    await castVote(page);
    await voted(page);
    await context.close();
  });

  test('a test needs no connection, and what is not what was chosen is called so', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url);
    await startSession(page, PEOPLE.carol);
    await toReview(page, shed, /^No/);
    await ready(page);
    await context.setOffline(true);
    await challenge(page);
    await page.getByText('The ballot said what you chose').waitFor();
    await context.setOffline(false);

    // Simulate a dishonest page: swap the displayed choice on its way to the sealing worker.
    await page.evaluate(() => {
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (task) {
        post.call(this, task.do === 'seal' ? { ...task, selections: [{ marks: [0] }] } : task);
      };
    });
    await button(page, 'Vote now').click();
    await challenge(page);
    await page.getByText('The ballot did not say what you chose').waitFor();
    await page.getByRole('region', { name: 'It contained:' }).getByText('Yes').waitFor();
    assert.equal(await button(page, 'Vote now').count(), 0);
    await inOrder(page, 'a seal that does not hold');
    await context.close();
  });
});

test.describe('results', () => {
  test('nobody sees how it stands before the close, and the list says that ballots are sealed', async () => {
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.alice);
    let asked = 0;
    page.on('request', (request) => (asked += /\/results$/.test(request.url()) ? 1 : 0));
    await page.goto(`/app/elections/${shed}/result`);
    await page.getByText('Nobody knows the result yet').waitFor();
    assert.equal(await page.locator('main table, main .bars, main [role=img]').count(), 0);
    assert.doesNotMatch(await page.locator('main').innerText(), /Build it|Yes|Later|votes? counted/);
    assert.equal(asked, 0, 'there is nothing to ask for');
    await inOrder(page, 'result of a sealed election that is open');
    await page.goto(`/app/elections/${shed}/board`);
    await page.getByText('2 ballots').waitFor();
    await openDetails(page);
    await page.getByText('These ballots are sealed').waitFor();
    await page.getByRole('link', { name: 'Export to verify offline' }).waitFor();
    await inOrder(page, 'list of sealed ballots');
  });

  test('an administrator closes, trustees decrypt, and the result appears and is published', async () => {
    const page = await openPage(app.url);
    const office = await openPage(app.url);
    await startSession(page, PEOPLE.alice, `/app/elections/${shed}/result`);
    await startSession(office, PEOPLE.admin, `/app/admin/${shed}`);
    await office.getByRole('heading', { name: 'Secret, guarded by trustees' }).waitFor();
    await inOrder(office, 'overview of a sealed election');
    await button(office, 'Close voting').click();
    await office.getByRole('dialog').getByText('trustees decrypt the result after this').waitFor();
    await office.getByRole('dialog').getByText('Few people have voted').waitFor();
    await inDialog(office, 'Close voting').click();
    await office.locator('.chip', { hasText: 'Counted' }).waitFor({ timeout: 60_000 });
    // With two voters, the sums reveal each one's choice to the other. So the result needs explicit publication.
    assert.equal((await api('GET', `/elections/${shed}/results`)).body.code, undefined, 'the administrator does');
    await office.getByText('is not published automatically').waitFor();
    await button(office, 'Publish the result').click();
    await office.getByRole('dialog').getByText('Only 2 people voted').waitFor();
    await inOrder(office, 'a result that tells how people voted');
    await inDialog(office, 'Publish the result').click();
    await office.locator('.chip', { hasText: 'Final result' }).waitFor();
    assert.equal(await office.getByText('Has decrypted').count(), 3);
    await openTab(office, 'Voters');
    const saved = office.waitForEvent('download');
    await button(office, 'Save the list of who voted').click();
    const [head, ...voters] = readFileSync(await (await saved).path(), 'utf8').trim().split('\r\n');
    assert.equal(head, 'Name,Number or address,Has voted');
    assert.deepEqual([voters.length, voters.filter((line) => line.endsWith(',Yes')).length], [3, 2]);
    await page.getByText('Final and verified').waitFor({ timeout: 60_000 });
    await openDetails(page);
    await page.getByText('The result was decrypted by Simulated trustee').waitFor();
    const { contests } = (await api('GET', `/elections/${shed}/results`)).body;
    const votes = Object.fromEntries(contests[0].options.map(({ name, votes }) => [name, votes]));
    assert.deepEqual(votes, { Later: 1, Yes: 1, No: 0 });
    await inOrder(page, 'result of a sealed election');
  });
});

test.describe('administration', () => {
  const keys = [];
  test('an election is set up with trustees, who make its key; one stays away and is left out; it is announced', async () => {
    for (const name of ['ann', 'ben', 'cyd']) {
      const file = join(folder, `${name}.key`);
      const { public_key: key, fingerprint } = JSON.parse(await runVoting(app.url, ['trustee', 'keygen', file, '--output', 'json']));
      keys.push({ name, file, key, fingerprint });
    }
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.admin, '/app/admin/new');
    await page.getByLabel('Title').fill('Sealed assembly');
    await button(page, 'Continue').click();
    await page.getByLabel('The question').fill('Who chairs?');
    await page.getByLabel('Candidate 1', { exact: true }).fill('Ada');
    await page.getByLabel('Candidate 2', { exact: true }).fill('Grace');
    await chooseMethod(page, 'schulze');
    await step(page, 'Rules');
    await page.getByRole('heading', { level: 1, name: 'Rules' }).waitFor();
    await page.getByText('could dictate a rare order').waitFor();
    assert.equal(await page.getByRole('radio', { name: 'Secret There is nothing' }).isChecked(), true, 'a ranking does not make the vote open');
    await inOrder(page, 'rules of a ranked election');
    await step(page, 'Questions');
    await chooseMethod(page, 'plurality');
    await step(page, 'Dates');
    await page.getByLabel(/^By hand/).check();
    await step(page, 'Voters');
    await page.waitForURL(/\/app\/admin\/[0-9a-f]+\/edit\?step=voters/);
    const id = new URL(page.url()).pathname.split('/')[3];
    await page.getByLabel('A list of voters').fill('email\nalice@example.com\nbob@example.com\ncarol@example.com');
    await button(page, 'Add 3 voters').click();
    await page.getByText('Voters 1 to 3 of 3').waitFor();
    await step(page, 'Rules');
    assert.equal(await page.getByRole('radio', { name: 'Secret There is nothing' }).isChecked(), true, 'secret, unless one says otherwise');
    await page.getByLabel(/^Secret, guarded by trustees/).check();
    await page.getByText('This election office’s trustees will do it: Simulated trustee 1, ').waitFor();
    assert.equal(await page.getByLabel(/^Name of trustee/).count(), 0, 'there is nothing to fill in');
    await inOrder(page, "rules with the office's trustees");
    await button(page, 'Ask other people').click();
    await page.getByText('You get a link for each of them').waitFor();
    assert.equal(await page.getByLabel('Name of trustee 1').evaluate((field) => field === document.activeElement && field.value === ''), true);
    await step(page, 'Checklist');
    await page.getByRole('button', { name: /^Fix it in Rules: Name at least one trustee/ }).waitFor();
    await step(page, 'Rules');
    await page.getByText('More settings for trustees').click();
    for (const [place, { name, key }] of keys.entries()) {
      if (place > 0) await button(page, 'Add a trustee').click();
      await page.getByLabel(`Name of trustee ${place + 1}`).fill(name);
      await page.getByLabel(`Public key of trustee ${place + 1}`).fill(key);
    }
    assert.equal(await page.getByLabel('Trustees needed to decrypt').getAttribute('placeholder'), '2');
    await inOrder(page, 'rules of a sealed election');
    await button(page, 'Save and continue').click();
    await page.getByText('Everything is ready').waitFor();
    await page.getByText('2 of 3 trustees decrypt').waitFor();
    const { short_ceremony: isShort, visits } = (await api('GET', `/elections/${id}/secrecy`)).body;
    assert.equal(isShort, true);
    await page.getByText(`up to ${visits} visits to their page before the election`).waitFor();
    await inOrder(page, 'checklist of a sealed election');
    await pressAndConfirm(page, 'Start the key ceremony');

    await page.getByText('Step 1 of 2').waitFor();
    await page.getByText('Waiting for ann, ben, cyd.').waitFor();
    assert.equal(await button(page, 'Announce the election').getAttribute('aria-disabled'), 'true');
    const forTrustees = `/app/trustee/${id}#pass=${(await api('GET', `/elections/${id}/visibility`)).body.pass}`;
    assert.equal(await page.getByRole('link', { name: forTrustees }).getAttribute('href'), forTrustees, 'to be passed on');
    await inOrder(page, 'ceremony');
    const attends = ({ file }, ...more) => runVoting(app.url, ['trustee', 'ceremony', id, '--key', file, '--yes', ...more]);
    await attends(keys[0], '--once');
    await attends(keys[1], '--once');
    await page.getByText('Waiting for cyd.').waitFor();
    await page.getByRole('button', { name: 'Leave out the missing trustees: cyd' }).click();
    await page.getByRole('dialog').getByText('That leaves 2 trustees, with 2 needed to decrypt.').waitFor();
    await inDialog(page, 'Leave out').click();
    await page.getByText('Step 2 of 2').waitFor();
    await Promise.all([attends(keys[0]), attends(keys[1])]);
    await page.getByText('The key is ready.').waitFor();
    await page.getByText('Left out').first().waitFor();
    await inOrder(page, 'ceremony that is done');
    await pressAndConfirm(page, 'Announce the election');
    await page.locator('.chip', { hasText: 'Announced' }).waitFor();
    await pressAndConfirm(page, 'Open voting');
    await page.locator('.chip', { hasText: 'Open' }).waitFor();
    const election = (await api('GET', `/elections/${id}`)).body;
    assert.deepEqual(election.sealing.trustees.map(({ active }) => active), [true, true, false]);
    assert.deepEqual([election.sealing.threshold, election.sealing.min_ballots], [2, 3]);
    await pressAndConfirm(page, 'Close voting');
    await page.getByText('Nobody has voted, so there will be no result.').waitFor();
    await inOrder(page, 'too few ballots');

    // Trustees load their key files and get the same result from the ballots. An excluded trustee sees a notice.
    const trustee = await openPage(app.url);
    const load = (file) => trustee.getByLabel('Your key file', { exact: true }).setInputFiles(file);
    await trustee.goto(forTrustees);
    await load(keys[0].file);
    await trustee.getByText('Only 0 ballots count. With fewer than 3, the totals would reveal too much').waitFor({ timeout: 60_000 });
    assert.equal(await trustee.getByRole('progressbar').count(), 0);
    await inOrder(trustee, 'a trustee with too few ballots');
    await trustee.goto('/app/elections');
    await trustee.goto(`/app/trustee/${id}`);
    await button(trustee, 'Use another key').click();
    await load(keys[2].file);
    await trustee.getByText('The ceremony is continuing without you').waitFor();
    assert.equal(await trustee.getByRole('region', { name: 'Decrypt the totals' }).count(), 0);
    await inOrder(trustee, 'a trustee who was left out');
  });

  test('a draft takes the key of an earlier election, and is published without a ceremony', async () => {
    const { id } = (await api('POST', '/elections', { title: 'Second motion', secrecy: 'secret', candidates: ['Yes', 'No'] })).body;
    await api('POST', `/elections/${id}/voters`, { voters: Object.values(PEOPLE).map(({ email }) => ({ email })) });
    const isShared = async () => (await api('GET', `/elections/${id}/secrecy`)).body.shared_key;
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.admin, `/app/admin/${id}/edit?step=rules`);
    await page.getByLabel(/^Secret, guarded by trustees/).check();
    const share = async () => {
      await page.getByText('Use the key of an earlier election').click();
      await page.getByText('can read the ballots of every election that shares the key').waitFor();
      await page.getByLabel('Earlier election').selectOption(shed);
      await button(page, 'Use this key').click();
      await page.getByText('This election uses the key of an earlier one').waitFor();
    };
    await share();
    assert.equal(await isShared(), true);
    await inOrder(page, 'rules with a shared key');
    await page.getByRole('button', { name: 'Make a new key instead', disabled: false }).click();
    await page.getByText('Use the key of an earlier election').waitFor();
    await page.getByText('Suggest a time that suits them all').waitFor();
    assert.equal(await isShared(), false);
    await share();
    await step(page, 'Basics');
    await page.getByLabel('Title').fill('Third motion');
    await step(page, 'Checklist');
    await page.getByText('The trustees have nothing to do before the election.').waitFor();
    await pressAndConfirm(page, 'Announce the election');
    await page.locator('.chip', { hasText: 'Announced' }).waitFor();
    await page.getByText(/steps done$/).click();
    await page.getByText('It is the key of an earlier election.').waitFor();
    const [first, second] = await Promise.all([shed, id].map(async (one) => (await api('GET', `/elections/${one}`)).body.sealing.key));
    assert.equal(second, first);
  });
});
