// Trustees who come one at a time: keys on their devices, the short ceremony, and mixing in WebAssembly.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { auditWidths } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { button, openDetails, openWindow, runVoting } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';
import { officeAt } from './office.mjs';

const NAMES = ['Ann', 'Ben', 'Cyd'];
/** Ada leads at first, and Grace wins with Joan's voter. */
const RANKINGS = [['Ada'], ['Ada', 'Joan'], ['Grace', 'Ada'], ['Grace'], ['Joan', 'Grace']];
const PATIENCE_MS = 120_000;
const MIXER = /\/assets\/mixer/;
const STEP = '**/elections/*/trustees';
const COME_BACK = 'You have shuffled the ballots. Please come back once more to decrypt them.';
const AGREE = 'Use my key for this vote';
const COUNTED = 'The votes have been counted. There is nothing left to do.';
const DECRYPTED = new RegExp(`^(Your part of the decryption is recorded|${COUNTED})$`);

let app, browser, office, credentials;
const folder = temporaryFolder('mixing');
const keys = join(folder, 'voters');
const devices = {};

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser: chromium, demo }) => {
  browser = chromium;
  app = demo;
  office = await officeAt(app.url);
  await runVoting(app.url, ['voters', 'credentials', '--count', RANKINGS.length, '-o', keys]);
  const listed = JSON.parse(readFileSync(join(keys, 'public.json'), 'utf8'));
  credentials = listed.credentials ?? listed;
  for (const name of NAMES) devices[name] = await newDevice();
});
test.afterAll(closeWindows);

const shows = (page, text) => page.getByText(text).first().waitFor();
const fileOf = (name) => join(folder, `${name}.key`);
const secrecyOf = (id) => office.api('GET', `/elections/${id}/secrecy`);

/** A browser that keeps its storage between visits. It notes every click, and every request for the mixer. */
async function newDevice() {
  const { context, page } = await openWindow(browser, app.url);
  await page.close();
  context.setDefaultTimeout(PATIENCE_MS);
  const device = { context, presses: [], mixerRequests: 0, faults: [] };
  context.on('request', (request) => {
    if (MIXER.test(request.url())) device.mixerRequests += 1;
  });
  context.on('weberror', (error) => device.faults.push(String(error.error())));
  return device;
}

/** Opens a link, runs `during`, and closes the page. `prepare` runs before the page loads. */
async function visit(device, link, during, prepare) {
  const page = await device.context.newPage();
  await page.addInitScript(() => {
    window.presses = 0;
    addEventListener('click', ({ isTrusted }) => isTrusted && window.presses++, true);
  });
  await prepare?.(page);
  await page.goto(link);
  await during(page);
  device.presses.push(await page.evaluate(() => window.presses));
  await page.close();
}

async function draft(title, sealing, terms) {
  const times = { start_date: new Date(Date.now() - 60_000), end_date: new Date(Date.now() + 86_400_000) };
  const contests = [{ title: 'Chair', method: 'instant-runoff', options: ['Ada', 'Grace', 'Joan'].map((name) => ({ name })) }];
  const { id } = await office.api('POST', '/elections', { title, contests, timing: 'officer', ...times, sealing });
  await office.api('PUT', `/elections/${id}/secrecy`, terms);
  await office.api('POST', `/elections/${id}/credentials`, { credentials });
  return id;
}

/** Returns the paths of the invitations, by name. */
async function invitationsOf(id) {
  const { trustees } = (await office.api('GET', `/elections/${id}`)).sealing;
  return Object.fromEntries(trustees.map(({ name, link }) => [name, link?.slice(link.indexOf('/app/'))]));
}

/** Announces an election whose key is made, casts the rankings, and closes it. */
async function hold(id) {
  while ((await office.api('GET', `/elections/${id}`)).phase !== 'scheduled') await office.api('POST', `/elections/${id}/publish`);
  await office.api('POST', `/elections/${id}/open`);
  for (const [place, ranking] of RANKINGS.entries()) {
    const ranks = ranking.flatMap((name) => ['--rank', name]);
    await runVoting(app.url, ['vote', id, ...ranks, '--credential', join(keys, `000${place + 1}.key`), '--yes']);
  }
  await office.api('POST', `/elections/${id}/close`);
}

async function winnersOf(id) {
  await office.until(id, ({ phase }) => phase === 'tallied');
  await office.api('POST', `/elections/${id}/publish-result`);
  const { contests } = await office.api('GET', `/elections/${id}/results`);
  return contests[0].options.filter(({ elected }) => elected).map(({ name }) => name);
}

async function makeKey(page, name) {
  const saved = page.waitForEvent('download');
  await button(page, 'Make a key').click();
  await (await saved).saveAs(fileOf(name));
  await shows(page, `Thank you, ${name}.`);
}

test.describe('three trustees who are never online together', () => {
  let id, links, second;

  test('make the key in at most three visits each, with at most one press per visit', async () => {
    const sealing = { threshold: 3, min_ballots: 3, trustees: NAMES.map((name) => ({ name })) };
    id = await draft('Board', sealing, { short_ceremony: true });
    links = await invitationsOf(id);
    for (const name of NAMES) {
      await visit(devices[name], links[name], async (page) => {
        await shows(page, 'each needs up to 3 short visits before voting opens');
        await makeKey(page, name);
        await shows(page, 'Your key is on this device');
        if (name === 'Ann') await auditWidths(page, 'a key that stays on the device');
      });
    }
    await office.api('POST', `/elections/${id}/publish`);
    for (let { due } = await secrecyOf(id); due.length > 0; { due } = await secrecyOf(id)) {
      const [{ trustee }] = due;
      const name = NAMES[trustee - 1];
      await visit(devices[name], links[name], async (page) => {
        if (devices[name].presses.length === 1) await button(page, `Take part as trustee ${trustee}`).click();
        await shows(page, /^(That is all for now|You have done your part|The key is ready)/);
        if (name === 'Ann') await auditWidths(page, 'a ceremony that waits for others');
      });
    }
    // The presses of each visit. Cyd deals last, and so can check at once.
    assert.deepEqual(
      NAMES.map((name) => devices[name].presses),
      [
        [1, 1, 0],
        [1, 1, 0],
        [1, 1],
      ],
    );
    for (const name of NAMES) assert.equal(devices[name].mixerRequests, 0, 'the ceremony needs no WebAssembly');
  });

  test('mix and decrypt without a press, and are told when to come back', async () => {
    await hold(id);
    for (const name of NAMES) devices[name].presses = [];
    await visit(devices.Ann, links.Ann, async (page) => {
      await shows(page, COME_BACK);
      await shows(page, '2 more trustees must shuffle');
      await shows(page, '5 ballots count');
      await auditWidths(page, 'a trustee who must come back');
    });
    await visit(devices.Ben, links.Ben, (page) => shows(page, 'One more trustee must shuffle'));
    for (const name of ['Cyd', 'Ann', 'Ben']) await visit(devices[name], links[name], (page) => shows(page, DECRYPTED));
    assert.deepEqual(
      NAMES.map((name) => devices[name].presses),
      [[0, 0], [0, 0], [0]],
    );
    for (const name of NAMES) assert.ok(devices[name].mixerRequests > 0);
    assert.deepEqual(await winnersOf(id), ['Grace']);
  });

  test('are the only ones who fetch the mixer, for their turn and to check the result', async () => {
    const reader = await newDevice();
    for (const path of ['', '/result', '/minutes']) {
      await visit(reader, `/app/elections/${id}${path}`, (page) => page.locator('main').getByText('Board').first().waitFor());
    }
    await visit(reader, `/app/elections/${id}/board`, async (page) => {
      await openDetails(page);
      await button(page, 'Verify everything').click();
      await page.getByText('All checks passed', { exact: true }).waitFor();
    });
    await visit(reader, '/app/trustee', (page) => button(page, 'Make a key').waitFor());
    await visit(reader, `/app/trustee/${id}`, (page) => shows(page, 'Load your key file'));
    assert.equal(reader.mixerRequests, 0);
    await visit(devices.Ann, links.Ann, (page) => shows(page, 'This browser has checked that the result comes from'));
  });

  test('serve a later vote with the keys on their devices, but not from a bundle that was changed', async () => {
    const secondId = await draft('Treasurer', { min_ballots: 3, trustees: [{ name: 'Ann' }] }, { key_of: id });
    second = { id: secondId, link: `/app/trustee/${secondId}` };
    await hold(second.id);
    const lie = (page) =>
      page.route('**/bundle*', async (route) => {
        const response = await route.fetch();
        const body = await response.body();
        body[body.length >> 1] ^= 1;
        await route.fulfill({ response, body });
      });
    const refuses = async (page) => {
      await shows(page, 'It comes from an earlier ceremony');
      await shows(page, 'Use your key for “Treasurer”?');
      await auditWidths(page, 'a new election under a shared key');
      await button(page, AGREE).click();
      await shows(page, 'A check has failed');
    };
    await visit(devices.Ann, second.link, refuses, lie);
    assert.deepEqual((await secrecyOf(second.id)).mixes[0].mixers, []);
  });

  test('wait for each other, and resume a mix after a lost connection and a reload', async () => {
    let isBusy = true;
    let isConnected = true;
    const recorded = [];
    const gateway = (page) =>
      page.route(STEP, async (route) => {
        if (isBusy) return route.fulfill({ status: 409, json: { code: 'mix_busy' } });
        if (!isConnected) return route.abort();
        const response = await route.fetch();
        recorded.push(response.status());
        // The connection breaks between the beginning of the mix and its only part.
        isConnected = recorded.length > 1;
        await route.fulfill({ response });
      });
    const resumes = async (page) => {
      await shows(page, 'Another trustee is shuffling right now');
      isBusy = false;
      await shows(page, 'The server is not answering');
      // Leaving first ensures that it is a new page that sends the part.
      await page.goto('/app/trustee');
      isConnected = true;
      await page.goto(second.link);
      await shows(page, COME_BACK);
    };
    await visit(devices.Ann, second.link, resumes, gateway);
    assert.deepEqual(recorded, [201, 201], 'the mix is not begun again');
  });

  test('show how far they are, and go on by themselves while their pages are open', async () => {
    const annHasLeft = visit(devices.Ann, second.link, (page) => shows(page, DECRYPTED));
    let release;
    const released = new Promise((resolve) => {
      release = resolve;
    });
    const slowly = (page) => page.route(STEP, (route) => released.then(() => route.continue()));
    const works = async (page) => {
      await button(page, AGREE).click();
      await page.getByRole('progressbar', { name: 'Sending your part' }).waitFor();
      await auditWidths(page, 'a mix in progress');
      release();
      await shows(page, COME_BACK);
    };
    await visit(devices.Ben, second.link, works, slowly);

    // Cyd has only the file, and a browser that stores nothing.
    const borrowed = await newDevice();
    await borrowed.context.addInitScript(() => {
      Object.defineProperty(self, 'localStorage', { get: () => undefined.refused });
    });
    await visit(borrowed, second.link, async (page) => {
      await shows(page, 'you will need your key file on every visit');
      await page.getByLabel('Your key file', { exact: true }).setInputFiles(fileOf('Cyd'));
      await button(page, AGREE).click();
      await shows(page, DECRYPTED);
    });
    assert.deepEqual(borrowed.faults, []);
    await annHasLeft;
  });

  test('stop and ask before they decrypt a second set of ballots', async () => {
    const name = `voting.trustee.decrypted.${second.id}`;
    const remembered = (page) => page.evaluate((name) => JSON.parse(localStorage.getItem(name)), name);
    await visit(devices.Ann, '/app/trustee', async (page) => assert.equal((await remembered(page))[0].ballots, 5));
    await visit(devices.Ben, '/app/trustee', async (page) => {
      assert.equal(await remembered(page), null, 'mixing is not decrypting');
      const earlier = JSON.stringify([{ ballotsHash: 'other', ballots: 4, at: new Date() }]);
      await page.evaluate(([name, earlier]) => localStorage.setItem(name, earlier), [name, earlier]);
    });
    await visit(devices.Ben, second.link, async (page) => {
      await shows(page, 'this device helped to decrypt 4 ballots');
      await auditWidths(page, 'a second set of ballots');
      assert.deepEqual((await secrecyOf(second.id)).due, [{ trustee: 2, duty: 'decrypt' }]);
      await page.getByLabel('We have agreed to accept').check();
      await button(page, 'Continue').click();
      await shows(page, COUNTED);
    });
    assert.deepEqual(await winnersOf(second.id), ['Grace']);
  });

  test('check that the result comes from the ballots that they decrypted', async () => {
    await visit(devices.Ann, second.link, async (page) => {
      await shows(page, 'This browser has checked that the result comes from');
      const earlier = JSON.stringify([{ ballotsHash: 'other', ballots: 5, at: new Date() }]);
      await page.evaluate(([name, text]) => localStorage.setItem(name, text), [`voting.trustee.decrypted.${second.id}`, earlier]);
      await page.reload();
      await shows(page, 'The result of “Treasurer” is not the one that you helped to decrypt');
      await auditWidths(page, 'another result');
    });
  });

  test('can remove their keys from their devices', async () => {
    const secret = readFileSync(fileOf('Ann'), 'utf8').trim();
    const isKept = (page) => page.evaluate((secret) => JSON.stringify({ ...localStorage }).includes(secret), secret);
    await visit(devices.Ann, '/app/trustee', async (page) => {
      await page.getByRole('region', { name: 'Keys on this device' }).getByText('Board').waitFor();
      assert.equal(await isKept(page), true);
      await button(page, 'Remove from this device').click();
      await auditWidths(page, 'removing a key');
      await button(page, 'Remove the key').click();
      await shows(page, 'The key has been removed');
      assert.equal(await isKept(page), false);
    });
    await visit(devices.Ann, second.link, (page) => shows(page, 'Load your key file'));
    for (const name of NAMES) assert.deepEqual(devices[name].faults, []);
  });
});

test.describe('the server among the trustees', () => {
  test('is shown as what it is', async () => {
    const sealing = { threshold: 2, min_ballots: 3, trustees: [{ name: 'Dee' }, { name: 'The voting server' }] };
    const id = await draft('Secretary', sealing, { short_ceremony: true });
    await visit(await newDevice(), (await invitationsOf(id)).Dee, async (page) => {
      await shows(page, 'The voting server is not a person');
      await makeKey(page, 'Dee');
      await office.api('POST', `/elections/${id}/publish`);
      await shows(page, 'Not a person: whoever operates this server holds this key');
      await button(page, 'Take part as trustee 1').click();
      await shows(page, 'The key is ready');
    });
  });
});
