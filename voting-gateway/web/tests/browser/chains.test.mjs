// Elections on added chains: voting, receipts, audits, live updates and the network page.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { audit } from './audit.mjs';
import { openPage, test } from './fixtures.mjs';
import { call, callWithToken, castVote, demoElection, heading, openElection, PEOPLE, signIn, startApp, startSession, sticksOut, tokenOf, verifyEverything, voted } from './harness.mjs';

let app, admin;
/** The demonstration's sealed election, and a new open one on each chain, by number. */
let sealed;
const open = [];

test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  app = await startApp('--chains', '3');
  admin = await tokenOf(app.url, PEOPLE.admin);
  sealed = await demoElection(app.url, 'Bicycle shed (sealed)');
  // The demonstration's fourth election and its meeting are in the way. Without them, each chain has one election.
  const { meetings } = await call(app.url, 'GET', '/meetings');
  await call(app.url, 'POST', `/elections/${meetings[0].id}/cancel`, { reason: 'Not needed' }, PEOPLE.admin);
  await call(app.url, 'POST', `/elections/${await demoElection(app.url, 'Summer outing (secret)')}/cancel`, { reason: 'Not needed' }, PEOPLE.admin);
  for (const number of [0, 1, 2]) open.push(await openElection(app.url, admin, { title: `Treasurer ${number}`, candidates: ['Ada', 'Bob'] }));
});
test.afterAll(() => app?.stop());

const listChains = async () => (await call(app.url, 'GET', '/network/chains')).chains;

/** Computes an election's chain as the specification does. */
function chainOf(id) {
  const [bytes, tag] = [Buffer.from(id, 'hex'), 'voting/election-chain/v1'];
  const mask = createHash('sha256').update(Buffer.of(tag.length)).update(tag).update(bytes.subarray(0, 10)).digest();
  const number = Buffer.from(bytes.subarray(10).map((byte, at) => byte ^ mask[at])).readUIntBE(0, 6);
  return number < 256 ? number : 0;
}

/** Records the queries with which a page asks for epochs. */
function noteEpochQueries(page) {
  const queries = new Set();
  page.on('request', (request) => {
    const { pathname, search } = new URL(request.url());
    if (pathname === '/network/epochs') queries.add(search);
  });
  return queries;
}

/** Votes on the current page, and returns the ballot's code once the browser has verified the receipt. */
async function vote(page, choice) {
  await page.getByLabel(choice).check();
  await castVote(page);
  await voted(page);
  await page.getByText('This browser has checked').waitFor();
  return page.locator('main [data-code]').getAttribute('data-code');
}

test.describe('a network with three chains', () => {
  test('gives a new election to the chain with the fewest running ones, lowest number first', async () => {
    const demonstrations = await Promise.all(['Board election', 'Evening for the weekly meeting'].map((title) => demoElection(app.url, title)));
    assert.deepEqual([...demonstrations, sealed].map(chainOf), [0, 1, 2]);
    assert.deepEqual(open.map(chainOf), [0, 1, 2]);
    const chains = await listChains();
    for (const id of [sealed, ...open]) assert.equal((await call(app.url, 'GET', `/elections/${id}`)).chain, chains[chainOf(id)].chain);
  });

  test('takes open ballots on two chains in one visit, and their receipts hold', async () => {
    const page = await openPage(app.url);
    const queries = noteEpochQueries(page);
    await signIn(page, PEOPLE.alice);
    let code;
    for (const id of [open[0], open[1]]) {
      // Navigate without a reload, so that the page keeps what it has cached of the other chain.
      await page.evaluate((path) => history.pushState(null, '', path), `/app/elections/${id}/vote`);
      code = await vote(page, /^Ada$/);
    }
    assert.deepEqual([...queries], [], 'each proof has brought the handovers of its own chain');
    await page.reload();
    await page.getByText('This browser has checked').waitFor();

    await page.goto(`/app/check?ballot=${code}`);
    await heading(page, 'This ballot is recorded');
    await page.getByText('Treasurer 1').waitFor();
    const receipt = await call(app.url, 'GET', `/ballots/${code}/receipt`);
    const upload = async (election) => {
      const proof = Buffer.from(receipt.proof, 'base64');
      proof.write(election, 'hex');
      const buffer = Buffer.from(JSON.stringify({ ...receipt, election_id: election, proof: proof.toString('base64') }));
      await page.goto('/app/check');
      await page.getByText('Open a saved receipt instead').click();
      await page.getByLabel('Open a saved receipt instead').setInputFiles({ name: 'receipt.json', mimeType: 'application/json', buffer });
    };
    await upload(open[1]);
    await heading(page, 'This ballot is recorded');
    await upload(open[2]);
    await heading(page, 'This receipt is not valid');
    const onMissingChain = Buffer.from(open[1], 'hex');
    onMissingChain[15] ^= 8;
    await upload(onMissingChain.toString('hex'));
    await page.getByRole('alert').getByText('This election was not found.').waitFor();
  });

  test('takes a sealed ballot on an added chain, where the audit and the trustee’s page hold', async () => {
    const page = await openPage(app.url);
    const queries = noteEpochQueries(page);
    await startSession(page, PEOPLE.bob, `/app/elections/${sealed}/vote`);
    await vote(page, /^Later/);
    await verifyEverything(page, sealed);
    await page.getByText('All checks passed so far').waitFor({ timeout: 60_000 });
    await page.goto(`/app/trustee/${sealed}`);
    // The title comes from the ceremony that the page has verified.
    await heading(page, /Bicycle shed/);
    assert.deepEqual([...queries], ['?chain=2']);
  });

  test('updates the list of elections from every chain, and audits a finished election', async () => {
    const ids = [];
    for (const number of [0, 1, 2]) ids.push(await openElection(app.url, admin, { title: `Moving ${number}`, candidates: ['Ada', 'Bob'], results: 'public' }));
    assert.deepEqual(ids.map(chainOf), [0, 1, 2]);
    const page = await openPage(app.url);
    await startSession(page, PEOPLE.carol);
    const list = await page.context().newPage();
    await list.goto('/app/elections');
    const item = (number) => list.getByRole('listitem').filter({ hasText: `Moving ${number}` });
    // Chains have different heights, so change between them in both directions.
    for (const number of [2, 0, 1]) {
      await item(number).waitFor();
      await page.goto(`/app/elections/${ids[number]}/vote`);
      await vote(page, /^Bob$/);
      await item(number).getByText('1 of 3 have voted').waitFor({ timeout: 5_000 });
    }
    await callWithToken(app.url, admin, 'POST', `/elections/${ids[1]}/close`, {});
    await item(1).getByText('Final result').waitFor({ timeout: 15_000 });
    await verifyEverything(page, ids[1]);
    await page.getByText('All checks passed', { exact: true }).waitFor({ timeout: 60_000 });
  });

  test('shows the table of chains, and what keeps a chain from recording', async () => {
    const page = await openPage(app.url);
    await page.goto('/app/network');
    const table = page.getByRole('region', { name: 'Chains' });
    const row = (number) => table.locator(`tr[data-chain="${number}"]`);
    const chains = await listChains();
    assert.deepEqual(chains.map(({ number }) => number), [0, 1, 2]);
    for (const { number, chain, elections, running } of chains) {
      await row(number).getByText('Records').waitFor({ timeout: 20_000 });
      await row(number).getByText(chain.slice(0, 8)).waitFor();
      const figures = await Promise.all(['Quorum', 'Elections', 'Running'].map((label) => row(number).locator(`[data-label=${label}]`).innerText()));
      assert.deepEqual(figures.map(Number), [3, elections, running]);
    }
    await audit(page, 'the table of chains');

    const troubled = [chains[0], { ...chains[1], alive: 2, waiting: undefined }, { ...chains[2], alive: 4, undecided_since: new Date().toISOString() }];
    await page.route('**/network/chains', (route) => route.fulfill({ json: { chains: troubled } }));
    await row(1).getByText('No quorum').waitFor();
    await row(2).getByText('Stalled').waitFor();
    await row(2).getByText(/^since \d/).waitFor();
    assert.equal(await row(1).locator('[data-label=Waiting]').innerText(), '–');
    await page.setViewportSize({ width: 390, height: 900 });
    assert.deepEqual(await sticksOut(page), []);
    await audit(page, 'chains that record nothing');
  });
});
