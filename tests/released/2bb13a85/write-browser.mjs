// Fay follows two voting links in Chromium; prints what the web application has stored then. Called by `write`.
import { openBrowser, storedBy } from '../browser.mjs';

const [cast, unsent, secondsAgo] = process.argv.slice(2);
const { browser, page } = await openBrowser(cast, secondsAgo);

async function vote(link) {
  await page.goto(link);
  await page.getByLabel('Ada').check();
  for (const name of ['Continue', 'Cast my vote']) await page.getByRole('button', { name, disabled: false }).click();
}

await vote(cast);
await page.getByRole('heading', { level: 1, name: 'You have voted' }).waitFor();
await page.route('**/votes/*', (route) => route.abort());
await Promise.all([page.waitForRequest('**/votes/*'), vote(unsent)]);

console.log(JSON.stringify(await storedBy(page), null, 1));
await browser.close();
