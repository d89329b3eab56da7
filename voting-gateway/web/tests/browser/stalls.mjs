// Tells a stalled browser from a faulty page. A click waits for two frames, so either can leave it waiting for its element
// to be "visible, enabled and stable". Only the second attempt is traced, and a rare failure does not happen there.
import { setTimeout as pause } from 'node:timers/promises';

const PATIENCE_MS = 5_000;

const endsInTime = (work) => Promise.race([work.then(() => true), pause(PATIENCE_MS, false, { ref: false })]);

async function stateOf(page) {
  if (!(await endsInTime(page.evaluate(() => undefined)))) return 'runs no scripts';
  if (!(await endsInTime(page.evaluate(() => new Promise(requestAnimationFrame))))) return 'runs scripts, but draws no frames';
  return 'runs scripts and draws frames';
}

async function describe(page) {
  const state = await stateOf(page).catch((error) => `cannot be reached: ${error.message}`);
  const text = await page.innerText('main', { timeout: PATIENCE_MS }).catch(() => '');
  return `${page.url()} ${state}\n${text.replace(/\s+/g, ' ')}`;
}

/** Adds to a failed test's report whether each open window still works, and what it shows. */
export async function reportStalls(browser, info) {
  const pages = browser.contexts().flatMap((context) => context.pages());
  for (const body of await Promise.all(pages.map(describe))) await info.attach('window after the failure', { body });
}
