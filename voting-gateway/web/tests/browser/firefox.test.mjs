// The way from a link to a verified receipt, in Firefox.
import assert from 'node:assert/strict';
import { startFirefox } from './firefox.mjs';
import { test } from './fixtures.mjs';
import { officeAt } from './office.mjs';

let app, firefox, office;
test.beforeAll(async ({ demo }) => {
  app = demo;
  firefox = await startFirefox();
  office = await officeAt(app.url);
});
test.afterAll(() => firefox?.close());

const VOTERS = Array.from({ length: 6 }, (_, number) => ({ email: `member${number}@example.org` }));

for (const secrecy of ['open', 'sealed']) {
  test(`Firefox casts a ballot that is ${secrecy}`, async () => {
    const id = await office.open(await office.draft('Board', { secrecy }, VOTERS));
    const page = await firefox.newPage();
    page.setDefaultTimeout(90_000);
    const faults = [];
    page.on('pageerror', (error) => faults.push(String(error)));
    const find = (path) => page.waitForSelector(`xpath///${path}`);
    const press = async (name) => (await find(`button[not(@aria-disabled="true")][.="${name}"]`)).click();

    await page.goto(app.url + (await office.links(id))[VOTERS[0].email]);
    await (await find('label[contains(., "Ada")]')).click();
    await press('Continue');
    await press('Cast my vote');
    await find('h1[.="You have voted"]');
    await find('*[contains(text(), "This browser has checked the proof.")]');
    assert.equal((await office.api('GET', `/elections/${id}`)).voted, 1);
    assert.deepEqual(faults, []);
    await page.close();
  });
}
