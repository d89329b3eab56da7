// Carol uses the web application of this version in Chromium; prints what it has stored then. Called by `write`.
import { openBrowser, storedBy } from '../browser.mjs';

const [url, secondsAgo] = process.argv.slice(2);
const elections = await (await fetch(`${url}/elections`)).json();
const { browser, page } = await openBrowser(url, secondsAgo);
const press = (name, within = page) => within.getByRole('button', { name, disabled: false }).click();

async function review(title, choice) {
  await page.goto(`/app/elections/${elections.find((one) => one.title.startsWith(title)).id}/vote`);
  await page.getByLabel(choice).check();
  await press('Review');
  await page.getByText('and not cast yet').first().waitFor();
}

async function cast(outcome) {
  await press(/Cast my vote|Go on to the decision/);
  await press('Cast my vote', page.getByRole('dialog'));
  await page.getByText(outcome).first().waitFor();
}

await page.goto('/app/login');
await page.getByLabel('E-mail address').fill('carol@example.com');
await page.getByLabel('Password').fill('carolpass');
await press('Sign in');
await page.waitForURL('**/app/elections');

await review('Board election', /^Grace Hopper/);
await cast('This browser has verified the proof');
await review('Evening', 'Monday');
await review('Bicycle shed', 'Keep the money');
await page.route('**/votes/*', (route) => route.abort());
await cast('We don’t know yet whether it was recorded');

console.log(JSON.stringify(await storedBy(page), null, 1));
await browser.close();
