// What people do in a meeting's pages.
import { encode } from 'uqr';
import { button } from './harness.mjs';

export const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };

export const region = (page, name) => page.getByRole('region', { name, exact: true });
export const shows = (within, text) => within.getByText(text).filter({ visible: true }).first().waitFor();
/** Waits until a button takes presses. */
export const press = (within, name) => button(within, name).and(within.locator(':not([aria-disabled])')).click();

export async function confirm(page, name) {
  await button(page.getByRole('dialog'), name).click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
}

/** Makes a choice on a member's phone, and casts it. */
export async function cast(phone, choice) {
  await phone.getByLabel(choice, { exact: true }).check();
  await phone.getByRole('button', { name: /^Cast / }).click();
}

/** Returns a list that collects the text of whatever is clicked in the pages that a window loads from now on. */
export async function notePresses(context) {
  const presses = [];
  await context.exposeFunction('notePress', (text) => presses.push(text));
  await context.addInitScript(() =>
    addEventListener(
      'click',
      ({ isTrusted, target }) =>
        isTrusted && window.notePress((target.labels?.[0] ?? target.closest('a, button') ?? target).textContent.trim()),
      true,
    ),
  );
  return presses;
}

/** Unfolds the chair's form for a motion from the floor, unless it is open. */
export async function unfoldFloor(chair) {
  const summary = chair.locator('summary', { hasText: 'Motion from the floor' });
  if (!(await summary.evaluate(({ parentElement }) => parentElement.open))) await summary.click();
}

/** Records a written proxy in the form that is open. Both people have a `name` and an `email`. */
export async function recordProxy(page, member, holder) {
  for (const [label, { name, email }] of [
    ['Member who grants it', member],
    ['Member who holds it', holder],
  ]) {
    // The form empties itself after the previous proxy.
    await page.getByLabel(label).and(page.locator('[value=""]')).fill(email.split('@')[0]);
    await button(page, `${name} (${email})`).click();
  }
  await press(page, 'Record the proxy');
}

/** Returns the figures of the chart in a result, by their labels. */
export const barsIn = (within) =>
  within
    .locator('.bar-label')
    .evaluateAll((bars) =>
      Object.fromEntries(bars.map((bar) => [bar.firstChild.textContent, Number(bar.lastChild.textContent.replace(/\D/g, ''))])),
    );

/** Returns the QR code of a text, as rows of dark and light squares. */
export const pictureOf = (text) => encode(text, { border: 4 }).data;

/** Runs in a page, and gives it a camera that sees this picture. */
export function pointCameraAt(rows) {
  navigator.mediaDevices.getUserMedia = async () => {
    const canvas = Object.assign(document.createElement('canvas'), { width: rows.length * 6, height: rows.length * 6 });
    const context = canvas.getContext('2d');
    const paint = (isDark, x, y) => Object.assign(context, { fillStyle: isDark ? '#000' : '#fff' }).fillRect(x * 6, y * 6, 6, 6);
    setInterval(() => {
      for (const [y, row] of rows.entries()) for (const [x, isDark] of row.entries()) paint(isDark, x, y);
    }, 100);
    return canvas.captureStream();
  };
}
