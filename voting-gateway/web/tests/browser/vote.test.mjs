import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { audit } from './audit.mjs';
import { closeWindows, JOURNEY, openPage, test } from './fixtures.mjs';
import { callWithToken, castVote, heading, openDetails, openElection, openWindow, PEOPLE, revealBallots, signIn, startApp, startSession, sticksOut, tabTo, tokenOf, toLastPage, toReview, voted } from './harness.mjs';
import { MIXED } from './samples.mjs';

let app, admin;
test.beforeAll(async () => {
  app = await startApp();
  admin = await tokenOf(app.url, PEOPLE.admin);
});
test.afterAll(closeWindows);
test.afterAll(() => app?.stop());

/** Records every ballot that a page sends. */
function countPuts(page) {
  const puts = [];
  page.on('request', (request) => request.method() === 'PUT' && puts.push(request.postData()));
  return puts;
}

const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const fresh = (title) => openElection(app.url, admin, { title, candidates: ['Ada', 'Bob'] });
const castButton = (page) => page.getByRole('button', { name: 'Cast my vote' });
const next = (page) => page.getByRole('button', { name: 'Continue' });
/** Technical terms that voters should not need to know. */
const JARGON = /\b(blocks?|quorum|genesis|gateway|seal(s|ed)?|view|keys?|hash|ledger)\b/i;
/** The maximum number of words from the ballot page to the confirmation. */
const WORDS_MAX = 220;

test.describe('voting', () => {
  test('takes three taps from the list to the last page, one more to cast, and few words', JOURNEY, async () => {
    const page = await openPage(app.url, PHONE);
    const puts = countPuts(page);
    await page.addInitScript(() => (navigator.share = async (shared) => void (window.shared = shared)));
    await signIn(page, PEOPLE.alice);
    let words = 0;
    const read = async (what) => {
      const text = await page.locator('body').innerText();
      assert.doesNotMatch(text, JARGON, what);
      words += text.split(/\s+/).filter((word) => /\p{L}/u.test(word)).length;
      assert.deepEqual(await sticksOut(page), [], what);
      await audit(page, what);
    };
    await page.getByRole('link', { name: 'Vote in Board election' }).tap();
    await heading(page, 'Who shall chair the board?');
    await read('the question');
    await page.getByLabel(/^Grace Hopper/).tap();
    await next(page).tap();
    await heading(page, 'Check your vote');
    await page.getByText('Grace Hopper').waitFor();
    await read('the last page');
    await castButton(page).tap();
    await voted(page);
    await page.getByText('There is nothing more to do.').waitFor();
    await page.getByText('This browser has checked the proof').waitFor();
    await page.getByText('anyone with the code can see how you voted').waitFor();
    await read('the receipt');
    console.log(`${words} words from the question to the end`);
    assert.ok(words <= WORDS_MAX, `${words} words`);
    assert.equal(puts.length, 1);

    const code = await page.locator('main [data-code]').getAttribute('data-code');
    assert.match(code, /^([0-9A-Z]{4}-){7}[0-9A-Z]{4}$/);
    assert.equal(await page.locator('main').getByText('Grace').count(), 0);
    await page.getByRole('button', { name: 'Share' }).tap();
    assert.equal((await page.evaluate(() => window.shared)).url, `${app.url}/app/check?ballot=${code}`);
    await page.emulateMedia({ media: 'print' });
    assert.equal(await page.getByRole('button', { name: 'Share' }).isVisible(), false, 'paper has the proof alone');
    assert.equal(await page.getByRole('article', { name: 'Proof that you have voted' }).isVisible(), true);
    await page.emulateMedia({ media: 'screen' });
    await openDetails(page);
    const saved = page.waitForEvent('download');
    await page.getByRole('link', { name: 'A proof for other programs' }).click();
    const proof = readFileSync(await (await saved).path(), 'utf8');
    assert.match(proof, /^c2sp\.org\/tlog-proof@v1\nindex \d+\n/);
    const [receipt] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download the receipt as a file' }).click()]);
    assert.equal(JSON.parse(readFileSync(await receipt.path(), 'utf8')).code, code);

    await page.getByRole('link', { name: 'Check it on the public list' }).click();
    await page.getByRole('heading', { name: 'This ballot is recorded' }).waitFor();
    await page.goto('/app/results');
    await page.getByRole('link', { name: 'Result of Board election' }).click();
    await page.getByRole('cell', { name: '100.0%' }).waitFor();
  });

  test('casts nothing by accident: double clicks and a held Enter end before the last button', async () => {
    const id = await fresh('By accident');
    const page = await openPage(app.url, PHONE);
    const puts = countPuts(page);
    await startSession(page, PEOPLE.bob);
    // Click rapidly. If the next page's button were active immediately, it would receive the remaining clicks.
    const hasty = () =>
      page.evaluate(() => {
        const press = () => [...document.querySelectorAll('main button')].find((one) => /Continue|Cast my vote/.test(one.textContent))?.click();
        return new Promise((resolve) => {
          const start = performance.now();
          const again = () => (press(), performance.now() - start < 300 ? requestAnimationFrame(again) : resolve());
          again();
        });
      });
    await page.goto(`/app/elections/${id}/vote`);
    await page.getByLabel('Ada', { exact: true }).check();
    await hasty();
    await heading(page, 'Check your vote');
    assert.equal(await page.evaluate(() => document.activeElement.tagName), 'H1', 'the focus is not on a button');
    for (let times = 0; times < 5; times += 1) await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    await toLastPage(page);
    assert.equal(puts.length, 0);
    await page.goBack();
    assert.equal(await page.getByLabel('Ada', { exact: true }).isChecked(), true);
    await toLastPage(page);
    await castButton(page).dblclick();
    await voted(page);
    assert.equal(puts.length, 1);
  });

  test('continues after a choice that is made as soon as the question appears', async ({ browser }) => {
    const id = await fresh('Now');
    const { context, page } = await openWindow(browser, app.url, PHONE);
    await startSession(page, PEOPLE.bob);
    // The observer runs before React's deferred effects, as a tap on a busy phone can.
    await page.addInitScript(() => {
      new MutationObserver((_, observer) => {
        const option = document.querySelector('main input[type=radio]');
        if (!option) return;
        observer.disconnect();
        // However slow this machine is, the page has only just loaded.
        performance.now = () => 0;
        option.click();
        requestAnimationFrame(() => option.form.requestSubmit());
      }).observe(document, { childList: true, subtree: true });
    });
    await page.goto(`/app/elections/${id}/vote`);
    await heading(page, 'Check your vote');
    assert.match(await page.locator('main').innerText(), /Ada/);
    await context.close();
  });

  test('leaves no message of one election over the ballot of the next', async () => {
    const [first, second] = [await fresh('First of two'), await fresh('Second of two')];
    const page = await openPage(app.url, PHONE);
    await startSession(page, PEOPLE.carol);
    await toReview(page, first, 'Ada');
    await castVote(page);
    await voted(page);
    await page.getByRole('link', { name: 'All elections', exact: true }).click();
    await page.getByRole('link', { name: 'Vote in Second of two' }).click();
    await heading(page, 'Second of two');
    assert.equal(await page.locator('.toast').count(), 0);
    await page.waitForFunction(() => document.querySelector('.frame > [role=status]').textContent === '');
    assert.ok(second);
  });

  test('signs nothing but what it shows: a gateway that exchanges two names gets no ballot', async ({ browser }) => {
    const id = await fresh('Exchanged');
    const { context, page } = await openWindow(browser, app.url);
    const puts = countPuts(page);
    await page.route(`**/elections/${id}`, async (route) => {
      const answer = await route.fetch();
      const election = await answer.json();
      election.contests[0].options.reverse();
      await route.fulfill({ response: answer, json: election });
    });
    await startSession(page, PEOPLE.alice, `/app/elections/${id}/vote`);
    await page.getByLabel('Ada', { exact: true }).check();
    await next(page).click();
    await page.getByText('The election has changed.').waitFor();
    assert.equal(await castButton(page).count(), 0);
    assert.equal(puts.length, 0);
    await context.close();
  });

  test('works with the keyboard alone', async () => {
    const id = await fresh('By keyboard');
    const page = await openPage(app.url);
    await page.goto('/app/login');
    await tabTo(page, 'Email');
    await page.keyboard.type(PEOPLE.carol.email);
    await tabTo(page, 'Password');
    await page.keyboard.type(PEOPLE.carol.password);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'Elections' }).waitFor();
    assert.equal(await page.evaluate(() => document.activeElement?.tagName), 'H1', 'the heading has the focus');
    await tabTo(page, 'Vote in By keyboard');
    await page.keyboard.press('Enter');
    await heading(page, 'By keyboard');
    await tabTo(page, 'Ada');
    await page.keyboard.press('Space');
    await page.keyboard.press('ArrowDown');
    await tabTo(page, 'Continue');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Cast my vote', disabled: false }).waitFor();
    await page.getByText('Bob').waitFor();
    await tabTo(page, 'Cast my vote');
    await page.keyboard.press('Enter');
    await voted(page);
    assert.ok(id);
  });

  test('ranks sixty names that stay where they are, and keeps the choice through a reload, until one signs out', async () => {
    const names = [...Array(60).keys()].map((number) => `Candidate ${number + 1}`);
    names[41] = 'Zoë Müller';
    const contests = [{ title: 'Who should sit on the council?', method: 'scottish-stv', seats: 9, options: names.map((name) => ({ name })) }];
    const id = await openElection(app.url, admin, { title: 'Council', contests });
    const page = await openPage(app.url, PHONE);
    await startSession(page, PEOPLE.alice, `/app/elections/${id}/vote`);
    const option = (name) => page.locator('.options .option', { hasText: new RegExp(`${name}$`) });
    const circle = (name) => option(name).locator('.rank-number').textContent();
    const placeOf = (name) => option(name).evaluate((one) => one.getBoundingClientRect().top + scrollY);
    assert.equal(await circle('Candidate 3'), '', 'empty until it is chosen');
    const before = await placeOf('Candidate 5');
    await option('Candidate 3').tap();
    await option('Candidate 1').tap();
    assert.equal(await placeOf('Candidate 5'), before, 'names stay where they are');
    await option('Candidate 5').dblclick();
    assert.deepEqual([await circle('Candidate 3'), await circle('Candidate 1'), await circle('Candidate 5')], ['1', '2', '3'], 'a double tap is one');
    await page.getByLabel('Search for a name').fill('zoe mu');
    await page.keyboard.press('Enter');
    assert.equal(await page.locator('.options .option:visible').count(), 1);
    await option('Zoë Müller').tap();
    await page.getByLabel('Search for a name').fill('');
    await page.getByText('4 of 60 ranked.').waitFor();
    assert.deepEqual(await sticksOut(page), []);
    await audit(page, 'a ranking');
    await page.getByRole('button', { name: 'Move Zoë Müller up' }).click();

    await page.reload();
    await page.getByText('4 of 60 ranked.').waitFor();
    assert.deepEqual(await page.locator('.ranked .option-name').allTextContents(), ['Candidate 3', 'Candidate 1', 'Zoë Müller', 'Candidate 5']);
    await toLastPage(page);
    await page.reload();
    await toLastPage(page);
    await page.getByText('3. Zoë Müller').waitFor();
    await page.locator('.menu > summary').click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await heading(page, 'Sign in');
    assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage)), [], 'the next person at this phone sees nothing');
  });

  test('shows each voter the names in an order drawn for them, which stays, and counts who is chosen', async ({ browser }) => {
    const names = ['علی\u200cرضا', 'ශ්\u200dරී', '👩\u200d🔬', 'Dan', 'Eva', 'Finn', 'Gerd', 'Hana', 'Ida', 'Jan'];
    const contest = { title: 'Who leads?', method: 'approval', order: 'drawn', options: names.map((name) => ({ name })) };
    const id = await openElection(app.url, admin, { title: 'Drawn', results: 'public', contests: [contest, { ...contest, title: 'Who follows?', order: 'listed' }] });
    const orders = [];
    for (const [person, chosen] of [[PEOPLE.alice, ['Ida', names[0]]], [PEOPLE.bob, ['Ida', 'Dan']]]) {
      const { context, page } = await openWindow(browser, app.url, PHONE);
      await startSession(page, person);
      const seenIn = async (tab) => {
        await tab.goto(`/app/elections/${id}/vote`);
        await tab.getByText('The names are in random order.').waitFor();
        return tab.locator('.option-name').allTextContents();
      };
      const order = await seenIn(page);
      assert.deepEqual(order.toSorted(), names.toSorted());
      assert.deepEqual(await seenIn(page), order, 'the page is loaded again');
      const later = await context.newPage();
      assert.deepEqual(await seenIn(later), order, 'the voter comes back');
      await later.close();
      for (const name of chosen) await page.getByLabel(name, { exact: true }).check();
      await next(page).click();
      await heading(page, 'Who follows?');
      assert.deepEqual(await page.locator('.option-name').allTextContents(), names, 'this one is not drawn');
      assert.equal(await page.getByText('in random order').count(), 0);
      await page.getByLabel('Ida', { exact: true }).check();
      await toLastPage(page);
      assert.deepEqual(await page.locator('.review-contest').first().locator('.review-line').allTextContents(), order.filter((name) => chosen.includes(name)));
      await castVote(page);
      await voted(page);
      orders.push(order.join());
      await context.close();
    }
    assert.notEqual(orders[0], orders[1]);
    const { contests } = await callWithToken(app.url, admin, 'GET', `/elections/${id}/results`);
    const marked = contests[0].options.filter(({ votes }) => votes > 0);
    assert.deepEqual(marked.map(({ name, votes }) => [name, votes]), [['Ida', 2], [names[0], 1], ['Dan', 1]]);
  });

  test('asks one question a page, warns of an empty answer, and leads back to each', async () => {
    const id = await openElection(app.url, admin, MIXED);
    const page = await openPage(app.url, PHONE);
    await startSession(page, PEOPLE.bob, `/app/elections/${id}/vote`);
    await page.getByText('Question 1 of 3').waitFor();
    await page.getByLabel('Yes').check();
    await next(page).click();
    await heading(page, 'Who audits the accounts?');
    for (const name of ['Ada', 'Ben']) await page.getByLabel(name, { exact: true }).check();
    await page.getByLabel('Cleo').click();
    assert.equal(await page.getByLabel('Cleo').isChecked(), false);
    await page.getByText('You can choose at most 2').first().waitFor();
    await page.locator('.menu > summary').click();
    await page.getByText('Deutsch').click();
    await page.locator('html[lang=de]').waitFor();
    assert.equal(await page.getByLabel('Ben', { exact: true }).isChecked(), true);
    await page.getByText('English').click();
    await page.locator('html[lang=en]').waitFor();
    await page.locator('.menu > summary').click();
    await toLastPage(page);
    await page.getByText('You have not answered this question.').waitFor();
    assert.deepEqual(await sticksOut(page), []);
    await audit(page, 'an empty answer');
    await page.getByRole('button', { name: 'Change: Shall the fee rise' }).click();
    await page.getByLabel('No', { exact: true }).check();
    await next(page).click();
    // The other answers need not be given again.
    await heading(page, 'Check your vote');
    assert.deepEqual(await page.locator('.review-line').allTextContents(), ['No', 'Ada', 'Ben']);
  });
});

test.describe('lost connections', () => {
  test('offline before, during and after: unsent, then recorded, and one ballot', async ({ browser }) => {
    const id = await fresh('Lost answer');
    const { context, page } = await openWindow(browser, app.url);
    const puts = countPuts(page);
    await revealBallots(page);
    await startSession(page, PEOPLE.alice);
    await toReview(page, id, 'Ada');
    // First failure: the request is never sent.
    await context.setOffline(true);
    await page.getByText('You are offline.').waitFor();
    await castButton(page).click();
    await page.getByText('Your vote has not been sent yet').waitFor();
    // Second failure: the gateway records the ballot, but its response is lost.
    await page.route('**/votes/*', async (route) => {
      await route.fetch().catch(() => undefined);
      // The page may have cancelled the request, or the test may have moved on.
      await route.abort().catch(() => undefined);
    });
    await context.setOffline(false);
    await page.waitForFunction(() => !document.querySelector('.outcome button[aria-disabled]'));
    await page.unroute('**/votes/*');
    // A reload resumes the pending ballot.
    await page.reload();
    await voted(page);
    assert.ok(new Set(puts).size === 1, 'every time the same bytes');
    await context.close();
  });

  test('two windows with different choices: the second is refused', async () => {
    const id = await fresh('Two windows');
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.bob);
    const other = await page.context().newPage();
    await other.goto('/app/elections');
    await toReview(page, id, 'Ada');
    await toReview(other, id, 'Bob');
    await castButton(page).click();
    await voted(page);
    await castButton(other).click();
    await other.getByText('This ballot was not recorded').waitFor();
    await other.getByText(/^A vote was cast in your name on .*, and that one counts/).waitFor();
  });

  test('pages and parts of them that did not load come by themselves when the network is back', async ({ browser }) => {
    const id = await fresh('Tunnel');
    const { context, page } = await openWindow(browser, app.url, PHONE);
    await signIn(page, PEOPLE.carol);
    await page.getByText('Tunnel').first().waitFor();
    await context.setOffline(true);
    await page.getByRole('link', { name: 'Vote in Tunnel' }).click();
    await heading(page, 'This page did not load');
    await audit(page, 'a page that did not load');
    await context.setOffline(false);
    await page.getByLabel('Ada', { exact: true }).check();
    // The code that builds the ballot loads with the review page.
    await context.setOffline(true);
    await next(page).click();
    await page.getByRole('alert').getByText('You are offline.').waitFor();
    await context.setOffline(false);
    await castVote(page);
    await voted(page);
    assert.ok(id);
    await context.close();
  });

  test('the ballot is prepared by itself even if the first request after going online still fails', async ({ browser }) => {
    const id = await fresh('Not quite back');
    const { context, page } = await openWindow(browser, app.url, PHONE);
    await startSession(page, PEOPLE.bob, `/app/elections/${id}/vote`);
    await page.getByLabel('Ada', { exact: true }).check();
    const proof = `**/elections/${id}/proof*`;
    await page.route(proof, (route) => route.abort());
    await next(page).click();
    await page.getByRole('button', { name: 'Try again' }).waitFor();
    await Promise.all([page.waitForEvent('requestfailed', (request) => request.url().includes('/proof')), page.evaluate(() => dispatchEvent(new Event('online')))]);
    await page.unroute(proof);
    await castVote(page);
    await voted(page);
    await context.close();
  });

  test('whoever loads the ballot in a tunnel is still signed in behind it, with their choice', async ({ browser }) => {
    const id = await fresh('Behind the tunnel');
    const { context, page } = await openWindow(browser, app.url, PHONE);
    await startSession(page, PEOPLE.alice, `/app/elections/${id}/vote`);
    await page.getByLabel('Bob', { exact: true }).check();
    await page.route('**/auth/refresh', (route) => route.abort());
    await page.reload();
    await heading(page, 'Sign in');
    await page.unroute('**/auth/refresh');
    // The page detects automatically that it is online again.
    await heading(page, 'Behind the tunnel');
    assert.equal(await page.getByLabel('Bob', { exact: true }).isChecked(), true);
    await context.close();
  });

  test('a list that could not be had is asked for again', async ({ browser }) => {
    const { context, page } = await openWindow(browser, app.url, PHONE);
    const list = ({ pathname }) => pathname === '/elections';
    await page.route(list, (route) => route.abort());
    await page.goto('/app/elections');
    await page.getByText('The voting service cannot be reached.').waitFor();
    await page.unroute(list);
    await context.setOffline(true);
    await context.setOffline(false);
    await page.getByText('Board election').first().waitFor();
    await context.close();
  });
});

test.describe('the times of an election', () => {
  test('whoever waits for the opening sees it, and hears of it', async () => {
    const post = (path, body = {}) => callWithToken(app.url, admin, 'POST', path, body);
    const times = { start_date: new Date(Date.now() + 3_600_000).toISOString(), end_date: new Date(Date.now() + 7_200_000).toISOString() };
    const { id } = await post('/elections', { title: 'At the meeting', candidates: ['Ada', 'Bob'], secrecy: 'open', timing: 'officer', ...times });
    await post(`/elections/${id}/voters`, { voters: [{ email: PEOPLE.alice.email }] });
    await post(`/elections/${id}/publish`);
    const page = await openPage(app.url, PHONE);
    await startSession(page, PEOPLE.alice, `/app/elections/${id}/vote`);
    await page.getByText('Voting is not open yet').waitFor();
    await audit(page, 'before the opening');
    const told = page.locator('.frame > [role=status]', { hasText: 'You can vote now' }).waitFor({ state: 'attached' });
    await post(`/elections/${id}/open`);
    await told;
    await page.getByRole('link', { name: 'Vote', exact: true }).tap();
    await heading(page, 'At the meeting');
  });

  test('a ballot that comes too late is told so, with the time', async ({ browser }) => {
    const end = Date.now() + 10_000;
    const id = await openElection(app.url, admin, { title: 'Too late', candidates: ['Ada', 'Bob'], end_date: new Date(end).toISOString() });
    const { context, page } = await openWindow(browser, app.url, PHONE);
    await startSession(page, PEOPLE.bob);
    await toReview(page, id, 'Ada');
    const closed = await fetch(`${app.url}/elections/${id}/close`, { method: 'POST', headers: { authorization: `Bearer ${admin}`, 'content-type': 'application/json' }, body: '{}' });
    assert.ok(closed.ok || closed.status === 409, 'it may have closed by itself');
    await page.waitForFunction((time) => Date.now() > time, end);
    await castButton(page).click();
    await page.getByText(/^Voting ended at \d\d:\d\d\.$/).waitFor();
    await page.getByText('Your ballot arrived too late and does not count.').waitFor();
    await audit(page, 'too late');
    await context.close();
  });
});
