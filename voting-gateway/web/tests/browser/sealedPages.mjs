// Fixtures for screenshots of sealed elections: one in its ceremony, one partly decrypted, and their trustees' keys.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { demoElection, openDetails, runVoting, testSeal, toLastPage } from './harness.mjs';

const NAMES = ['Rosa Lindqvist', 'Tomás Herrera', 'Mei Tanaka'];
const CHOICES = ['Yes, this year', 'Yes, this year', 'Not before 2031', 'No'];

/** Creates both elections. `post` calls the API as an administrator. */
export async function sealedElections(url, post) {
  const folder = mkdtempSync(join(tmpdir(), 'voting-pictures-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const keyOf = (place) => join(folder, `${place}.key`);
  const trustees = [];
  for (const [place, name] of NAMES.entries()) {
    const { public_key: key } = JSON.parse(await runVoting(url, ['trustee', 'keygen', keyOf(place), '--output', 'json']));
    trustees.push({ name, key });
  }
  await runVoting(url, ['voters', 'credentials', '--count', String(CHOICES.length), '-o', join(folder, 'voters')]);
  const listed = JSON.parse(readFileSync(join(folder, 'voters/public.json'), 'utf8'));
  const day = 86_400_000;
  const make = async (title) => {
    const times = { start_date: new Date(Date.now() - day).toISOString(), end_date: new Date(Date.now() + day).toISOString() };
    const contests = [{ title: 'Shall we rebuild the library?', method: 'plurality', options: ['Yes, this year', 'Not before 2031', 'No'].map((name) => ({ name })) }];
    const { id } = await post('/elections', { title, contests, timing: 'officer', ...times, sealing: { threshold: 2, min_ballots: 3, trustees } });
    await post(`/elections/${id}/credentials`, { credentials: listed.credentials ?? listed });
    await post(`/elections/${id}/publish`);
    return id;
  };
  const beginning = await make('The library (ceremony)');
  const closed = await make('The library');
  await Promise.all(NAMES.map((_, place) => runVoting(url, ['trustee', 'ceremony', closed, '--key', keyOf(place), '--yes'])));
  await post(`/elections/${closed}/publish`);
  await post(`/elections/${closed}/open`);
  for (const [place, choice] of CHOICES.entries()) {
    const credential = join(folder, `voters/${String(place + 1).padStart(4, '0')}.key`);
    await runVoting(url, ['vote', closed, '--choice', choice, '--credential', credential, '--yes']);
  }
  await post(`/elections/${closed}/close`);
  await runVoting(url, ['trustee', 'decrypt', closed, '--key', keyOf(0), '--yes']);
  return { beginning, closed, keyOf };
}

/** Takes the screenshots that start signed out. */
export async function sealedPages(page, url, { beginning, closed, keyOf }, shot) {
  const button = (name) => page.getByRole('button', { name, exact: true });
  const load = (place) => page.getByLabel('Your key file', { exact: true }).setInputFiles(keyOf(place));
  await page.goto('/app/trustee');
  await button('Make a key').waitFor();
  await shot('80-trustee-key');
  await page.getByLabel('Keep my key on this device').uncheck();
  await button('Make a key').click();
  const saved = page.waitForEvent('download');
  await button('Save the key file').click();
  const copy = await (await saved).path();
  await page.getByLabel('The copy of the key file', { exact: true }).waitFor();
  await shot('81-trustee-backup');
  await page.getByLabel('The copy of the key file', { exact: true }).setInputFiles(copy);
  await page.getByText('The copy is intact').waitFor();
  await shot('82-trustee-handed-over');
  await page.goto(`/app/trustee/${beginning}`);
  await page.getByText('Load your key file').waitFor();
  await shot('83-trustee-load');
  await load(1);
  await page.getByText('You are trustee 2').waitFor();
  await shot('84-trustee-before-ceremony');
  await button('Take part as trustee 2').click();
  await page.getByText('That is all for now.').waitFor();
  await shot('85-trustee-ceremony');
  // The page finds the key on the device and decrypts. Its part is held up, so that the election stays closed for the next pictures.
  await page.route('**/elections/*/trustees', () => undefined);
  await page.goto(`/app/trustee/${closed}`);
  await page.getByText('Sending your part').waitFor({ timeout: 60_000 });
  await shot('86-trustee-decrypt');
  await button('Remove from this device').click();
  await shot('87-trustee-remove');
  await button('Remove the key').click();
  await page.goto(`/app/elections/${closed}/board`);
  await openDetails(page);
  await page.unroute('**/elections/*/trustees');
  await button('Verify everything').waitFor();
  await shot('88-sealed-board');
  await button('Verify everything').click();
  await page.getByText('All checks passed so far').waitFor({ timeout: 60_000 });
  await shot('89-sealed-verified');
  await page.route('**/tile/entries/**', async (route) => {
    const answer = await route.fetch();
    const bytes = await answer.body();
    bytes[500] ^= 1;
    await route.fulfill({ response: answer, body: bytes });
  });
  await button('Verify again').click();
  await page.getByText('A check has failed').waitFor({ timeout: 60_000 });
  await shot('90-sealed-lie');
  await page.unroute('**/tile/entries/**');
  await page.goto(`/app/elections/${await demoElection(url, 'Bicycle shed (sealed)')}`);
  await openDetails(page);
  await page.getByText('For the trustees').waitFor();
  await shot('91-sealed-election');
}

/** Takes a voter's screenshots in one window, which holds the certified key. */
export async function sealTestPages(page, url, shot) {
  const shed = await demoElection(url, 'Bicycle shed (sealed)');
  await page.goto(`/app/elections/${shed}/vote`);
  await page.getByLabel(/^Later/).check();
  await toLastPage(page);
  await testSeal(page);
  await page.getByText('The ballot said what you chose').waitFor();
  await shot('92-sealed-test');
  await page.goto(await page.locator('a[href*="/app/check-seal#"]').getAttribute('href'));
  await page.getByText('This is what the ballot contained').waitFor({ timeout: 60_000 });
  await shot('93-sealed-second-device');
}
