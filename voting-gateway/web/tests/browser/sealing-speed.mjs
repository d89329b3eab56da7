// How long a browser takes to seal a ballot of five options, the start of its worker included: `npm run sealing-speed`.
import { openWindow, PEOPLE, signIn, startApp, startBrowser, toLastPage } from './harness.mjs';
import { officeAt } from './office.mjs';

const TIMES = 9;
const app = await startApp();
const browser = await startBrowser();
const office = await officeAt(app.url);

// By default the election is sealed, with the demonstration's trustees.
const id = await office.open(await office.draft('Sealed', { candidates: ['Ada', 'Bob', 'Cyd', 'Dee', 'Eve'] }, [{ email: PEOPLE.alice.email }]));

const { page } = await openWindow(browser, app.url);
await page.addInitScript(() => {
  window.sealed = [];
  window.Worker = class extends Worker {
    constructor(...given) {
      const begun = performance.now();
      super(...given);
      this.addEventListener('message', () => window.sealed.push(performance.now() - begun), { once: true });
    }
  };
});
await signIn(page, PEOPLE.alice);
const taken = [];
for (let time = 0; time < TIMES; time += 1) {
  await page.goto(`/app/elections/${id}/vote`);
  await page.getByLabel('Cyd').check();
  await toLastPage(page);
  taken.push((await page.evaluate(() => window.sealed))[0]);
}
taken.sort((a, b) => a - b);
const [least, median, most] = [0, TIMES >> 1, TIMES - 1].map((place) => Math.round(taken[place]));
console.log(`sealing five options and blank in ${browser.browserType().name()}: median ${median} ms, ${least} to ${most} ms, ${TIMES} times`);
await browser.close();
app.stop();
process.exit(0);
