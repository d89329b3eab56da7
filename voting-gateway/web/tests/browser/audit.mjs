// Runs axe on a page in several themes, and fails on any violation.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { sticksOut } from './harness.mjs';
import { inTurn } from './sweep.mjs';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const WCAG = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
const otherThemes = inTurn(['dark', 'contrast']);
/** The rules that depend on the theme. */
const OF_A_THEME = ['color-contrast', 'link-in-text-block', 'target-size'];

/** Audits a page by the rules of WCAG 2.2 AA, and by others on request. */
export async function audit(page, what, ...others) {
  // Injecting through the debugger lets the page's content security policy stay enabled.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(AXE);
  const shown = await page.evaluate(() => document.documentElement.dataset.theme);
  for (const [at, theme] of (shown ? ['light', ...otherThemes()] : [undefined]).entries()) {
    const runOnly = at === 0 ? { type: 'tag', values: [...WCAG, ...others] } : { type: 'rule', values: OF_A_THEME };
    const violations = await page.evaluate(violationsIn, { theme, runOnly });
    const found = violations.map(({ id, nodes }) => `${id}: ${nodes.join(' | ')}`);
    assert.deepEqual(found, [], `${what}, ${theme}: ${found.join('\n')}`);
  }
  if (shown) await page.evaluate((theme) => void (document.documentElement.dataset.theme = theme), shown);
}

/** Checks that a page fits its window, and audits it. */
export async function auditLayout(page, what) {
  assert.deepEqual(await sticksOut(page), [], what);
  await audit(page, what);
}

/** Checks that a page fits each of these widths, and audits it at the last, which the window keeps. */
export async function auditWidths(page, what, widths = [390, 1280]) {
  for (const width of widths) {
    await page.setViewportSize({ width, height: 900 });
    await page.waitForFunction((wanted) => innerWidth === wanted, width);
    assert.deepEqual(await sticksOut(page), [], `${what} at ${width}`);
  }
  await audit(page, what);
}

/** Audits a page, and checks that it would fit a small phone too. */
export async function auditWithPhone(page, what) {
  await audit(page, what);
  const size = page.viewportSize();
  await page.setViewportSize({ width: 360, height: 740 });
  assert.deepEqual(await sticksOut(page), [], what);
  await page.setViewportSize(size);
}

/** Runs in the page, with colour transitions completed. */
async function violationsIn({ theme, runOnly }) {
  if (theme) document.documentElement.dataset.theme = theme;
  const still = new CSSStyleSheet();
  still.replaceSync('*, ::before, ::after { transition: none !important; animation-duration: 0s !important; animation-delay: 0s !important }');
  // axe takes whatever happens to be scrolled behind a sticky bar for too small a target.
  still.insertRule('.wizard-foot { position: static !important }');
  document.adoptedStyleSheets.push(still);
  const { violations } = await window.axe.run(document, { runOnly, resultTypes: ['violations'] });
  document.adoptedStyleSheets.pop();
  return violations.map(({ id, nodes }) => ({ id, nodes: nodes.map((node) => node.html.slice(0, 160)) }));
}
