// Voting in a browser that lacks something: an old one, one in Lockdown Mode, or one inside an app.
import assert from 'node:assert/strict';
import { audit } from './audit.mjs';
import { closeWindows, test } from './fixtures.mjs';
import { openWindow, PEOPLE, signIn, sticksOut, voteFor } from './harness.mjs';
import { officeAt } from './office.mjs';
import { IS_FULL_SWEEP } from './sweep.mjs';

const PHONE = { viewport: { width: 390, height: 844 } };

const REFUSE = `() => { throw new DOMException('The operation is insecure.', 'SecurityError'); }`;
const without = (...paths) => paths.map((path) => `try { delete ${path}; } catch {}`).join('');
const refused = (...names) => names.map((name) => `Object.defineProperty(self, '${name}', { get: ${REFUSE} });`).join('');

/** Scripts that take a feature away, in a page or a worker. */
const OLD = {
  'AbortSignal.any and timeout': without('AbortSignal.any', 'AbortSignal.timeout'),
  BroadcastChannel: without('self.BroadcastChannel'),
  locks: without('Navigator.prototype.locks'),
  'newer JavaScript': without(
    ...['at', 'findLast', 'findLastIndex', 'toReversed', 'toSorted'].map((name) => `Array.prototype.${name}`),
    ...['structuredClone', 'reportError', 'WeakRef', 'FinalizationRegistry'].map((name) => `self.${name}`),
    'String.prototype.at',
    'Object.getPrototypeOf(Uint8Array.prototype).at',
    'Object.hasOwn',
    'DataView.prototype.setBigUint64',
    'Uint8Array.fromHex',
    'Uint8Array.prototype.toHex',
    'Intl.ListFormat',
    'Crypto.prototype.randomUUID',
  ),
  Ed25519: `SubtleCrypto.prototype.generateKey = SubtleCrypto.prototype.importKey = async ${REFUSE};`,
  'module workers': `if (self.document) self.Worker = class extends Worker {
    constructor(url, options) { if (options?.type) throw new TypeError('no modules'); super(url); }
  };`,
  dialogs: without(
    ...['show', 'showModal', 'close', 'open'].map((name) => `HTMLDialogElement.prototype.${name}`),
    'self.HTMLDialogElement',
  ),
  'gaps in flex containers': 'if (self.CSS) CSS.supports = () => false;',
  // Safari before 15.4 does not let a content security policy's 'self' cover them.
  WebSockets: `self.WebSocket = class { constructor() { (${REFUSE})(); } };`,
};
const LOCKED = {
  IndexedDB: `Object.defineProperty(self, 'indexedDB', { value: undefined });`,
  'web storage': refused('localStorage', 'sessionStorage'),
  WebAssembly: without('self.WebAssembly'),
  // This is what a browser refuses together with cookies.
  cookies: `${refused('indexedDB', 'localStorage', 'sessionStorage', 'BroadcastChannel')} LockManager.prototype.request = async ${REFUSE};`,
};
const OF_2020 = Object.values(OLD).join('\n');
const EVERYTHING = OF_2020 + LOCKED.WebAssembly + LOCKED.IndexedDB + LOCKED['web storage'];

let app, browser, office, sealed, open;
test.beforeAll(async ({ browser: chromium, demo }) => {
  browser = chromium;
  app = demo;
  office = await officeAt(app.url);
  const voters = [PEOPLE.alice.email, ...Array.from({ length: 20 }, (_, number) => `member${number}@example.org`)];
  const prepare = async (secrecy) => {
    const roll = voters.map((email) => ({ email }));
    const id = await office.open(await office.draft('Board', { secrecy }, roll));
    const { [PEOPLE.alice.email]: _, ...links } = await office.links(id);
    return { id, links: Object.values(links) };
  };
  [sealed, open] = [await prepare('sealed'), await prepare('open')];
});
test.afterAll(closeWindows);

/** Opens a phone whose pages and workers run `script` first. */
async function phoneWith(script) {
  const phone = await openWindow(browser, app.url, PHONE);
  await phone.context.addInitScript(script);
  await phone.context.route('**/assets/{worker,verifier}-*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `${script}\n${await response.text()}` });
  });
  return phone;
}

async function vote({ page, faults }) {
  await voteFor(page, 'Ada');
  await page.getByText('This browser has checked the proof.').waitFor({ state: 'attached' });
  assert.deepEqual(faults, []);
}

// The next test removes all features at once. A full sweep also removes each of the newer ones alone.
for (const [feature, script] of Object.entries(IS_FULL_SWEEP ? { ...OLD, ...LOCKED } : LOCKED)) {
  test(`a sealed ballot is cast without ${feature}`, async () => {
    const phone = await phoneWith(script);
    await phone.page.goto(sealed.links.pop());
    await vote(phone);
    await phone.context.close();
  });
}

test('a browser that lacks everything at once votes, and says that it keeps nothing', async () => {
  for (const { links } of [open, sealed]) {
    const phone = await phoneWith(EVERYTHING);
    const { page } = phone;
    const link = links.pop();
    await page.goto(link);
    await page.getByText('Keep this page open until you have voted').waitFor();
    await page.getByLabel('Bob', { exact: true }).check();
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('button', { name: 'Cast my vote', disabled: false }).waitFor();
    // The first key is lost with the page.
    await page.goto(link);
    await vote(phone);
    await page.getByText('This browser cannot keep your receipt').waitFor();
    assert.deepEqual(await sticksOut(page), []);
    await phone.context.close();
  }
});

test('an account votes without cookies', async () => {
  const phone = await phoneWith(LOCKED.cookies);
  await phone.context.route('**/auth/**', async (route) => {
    await route.fulfill({ response: await route.fetch() });
    await phone.context.clearCookies();
  });
  await signIn(phone.page, PEOPLE.alice, `/app/elections/${open.id}/vote`);
  await phone.page.getByText('Keep this page open until you have voted').waitFor();
  await audit(phone.page, 'a ballot without storage');
  await vote(phone);
  await phone.context.close();
});

test('a browser of 2020 keeps options apart, shows dialogs, and warns of nothing', async () => {
  const { context, page, faults } = await phoneWith(OF_2020);
  await page.goto(open.links.pop());
  await page.waitForFunction(() => {
    const options = document.querySelector('.options');
    return options && getComputedStyle(options).rowGap === 'normal' && getComputedStyle(options.firstChild).marginBottom === '8px';
  });
  await page.keyboard.press('?');
  await page.getByRole('dialog').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  assert.equal(await page.getByText('Keep this page open until').count(), 0);
  assert.deepEqual(faults, []);
  await context.close();
});

test('only a failure of the network says to check the connection', async () => {
  const broken = await phoneWith(`Request.prototype.clone = undefined;`);
  await broken.page.goto('/app/elections');
  await broken.page.getByText('Something went wrong in this browser.').waitFor();
  await broken.context.close();

  const cutOff = await openWindow(browser, app.url, PHONE);
  await cutOff.context.route(`${app.url}/elections`, (route) => route.abort());
  await cutOff.page.goto('/app/elections');
  await cutOff.page.getByText('Check your connection.').waitFor();
  await cutOff.context.close();
});
