/**
 * Reads and operates the page. Every async function waits until its element is shown, and an action also until it can be used.
 *
 * A string matches the whole of a name or label, but any part of a text. No style sheets are loaded.
 */
import { type ByRoleMatcher, fireEvent, queryAllByRole } from '@testing-library/dom';
import { userEvent } from '@testing-library/user-event';
import { expect, vi } from 'vitest';
import { queries } from '../../../src/app/queries';
import { eventually } from './wait';

type Name = string | RegExp;

/** For keys and gestures that have no function here. */
export const user = userEvent.setup({ delay: null, pointerEventsCheck: 0, skipHover: true });

const squeeze = (text: string | null): string => (text ?? '').replace(/\s+/g, ' ').trim();
export const textOf = (node: Node): string => squeeze(node.textContent);

export function isShown(element: HTMLElement): boolean {
  const { parentElement: parent, tagName } = element;
  if (element.hidden || element.style.display === 'none' || (tagName === 'DIALOG' && !element.hasAttribute('open'))) return false;
  if (parent?.tagName === 'DETAILS' && !parent.hasAttribute('open') && tagName !== 'SUMMARY') return false;
  return parent === null || isShown(parent);
}

/** Returns the text that is shown, with spaces between elements. */
export function shownText(within: HTMLElement = document.body): string {
  if (!isShown(within)) return '';
  return squeeze(
    [...within.childNodes]
      .map((node) => (node instanceof Element ? ` ${shownText(node as HTMLElement)} ` : node.textContent))
      .join(''),
  );
}

// These four do not wait, and include hidden elements. They serve to count, and to show that something is absent.

export const all = (selector: string, within = document.body): HTMLElement[] => [...within.querySelectorAll<HTMLElement>(selector)];

export const allByRole = (role: ByRoleMatcher, name?: Name, within = document.body): HTMLElement[] =>
  queryAllByRole(within, role, { name });

/** Returns the innermost elements that contain a text. */
export function allByText(text: Name, within = document.body): HTMLElement[] {
  if (typeof text === 'string' && !textOf(within).includes(text)) return [];
  const inner = [...within.children].flatMap((child) => allByText(text, child as HTMLElement));
  return inner.length === 0 && (typeof text === 'string' || text.test(textOf(within))) ? [within] : inner;
}

/** Testing Library's own query searches the whole page again for each field. */
export function allByLabel(name: Name, within = document.body): HTMLElement[] {
  const fits = (text: string): boolean => (typeof name === 'string' ? text === name : name.test(text));
  const labels = [...within.querySelectorAll('label')].filter((label) => fits(textOf(label)));
  const named = all('[aria-label], [aria-labelledby]', within).filter((element) => {
    const parts = element
      .getAttribute('aria-labelledby')
      ?.split(' ')
      .map((id) => document.getElementById(id)?.textContent);
    return fits(squeeze(parts?.join(' ') ?? element.getAttribute('aria-label')));
  });
  return [...new Set([...labels.flatMap((label) => label.control ?? []), ...named])];
}

/** Like `eventually`, but a failure quotes the page. */
const onPage = <T>(check: () => T | Promise<T>): Promise<T> =>
  eventually(check).catch((error: Error) => {
    throw new Error(`${error.message}\n${location.pathname} shows: ${shownText().slice(0, 3_000)}`);
  });

function isUsable(element: HTMLElement): boolean {
  const isCovered = document.querySelector('dialog[open]') !== null && element.closest('dialog') === null;
  return isShown(element) && !isCovered && element.closest('[disabled], [readonly], [aria-disabled=true], [inert]') === null;
}

const only = (what: string, query: () => HTMLElement[], fits = isShown): Promise<HTMLElement> =>
  onPage(() => {
    const found = query().filter(fits);
    if (found.length !== 1) throw new Error(`expected one ${what}, but found ${found.length}`);
    return found[0] as HTMLElement;
  });

export const find = (role: ByRoleMatcher, name?: Name, within?: HTMLElement): Promise<HTMLElement> =>
  only(`${role} ${name ?? ''}`, () => allByRole(role, name, within));

export const field = (label: Name, within?: HTMLElement) =>
  only(`field “${label}”`, () => allByLabel(label, within)) as Promise<HTMLInputElement>;

/** Waits for the page's main heading. */
export const heading = (name: string): Promise<HTMLElement> =>
  only(`heading “${name}”`, () => all('h1').filter((h1) => textOf(h1) === name));

/** Waits for a text, within an element or within any that a selector matches. */
export const sees = (text: Name, within: HTMLElement | string = document.body): Promise<HTMLElement> =>
  onPage(() => {
    const found = (typeof within === 'string' ? all(within) : [within]).flatMap((part) => allByText(text, part)).find(isShown);
    if (!found) throw new Error(`expected the text “${text}”`);
    return found;
  });

/** Waits until a query finds nothing. */
export const gone = (query: () => HTMLElement[]): Promise<void> => onPage(() => expect(query().map(textOf)).toEqual([]));

export const dialogCloses = (): Promise<void> => gone(() => all('dialog[open]'));

/** Waits for a path. A pattern may also match the query. */
export const arrivesAt = (path: Name): Promise<void> =>
  onPage(() =>
    typeof path === 'string' ? expect(location.pathname).toBe(path) : expect(location.pathname + location.search).toMatch(path),
  );

/** Waits until the page has a heading, and nothing is loading. */
export async function settled(): Promise<void> {
  const isLoaded = (): boolean => all('h1').length > 0 && all('[aria-busy=true]').length === 0 && queries.isFetching() === 0;
  await onPage(async () => {
    // Code and texts load on demand, and what they render may load more.
    const before = isLoaded() && document.body.textContent;
    await vi.dynamicImportSettled();
    if (!isLoaded() || document.body.textContent !== before) throw new Error('the page is still loading');
  });
}

const click = async (role: ByRoleMatcher, name: Name, within?: HTMLElement): Promise<void> =>
  user.click(await only(`usable ${role} “${name}”`, () => allByRole(role, name, within), isUsable));

export const press = (button: Name, within?: HTMLElement): Promise<void> => click('button', button, within);

export const follow = (link: Name, within?: HTMLElement): Promise<void> => click('link', link, within);

/** Presses a button of the open dialog. */
export const answer = async (button: Name): Promise<void> =>
  user.click(
    await only(
      `usable button “${button}” in a dialog`,
      () => all('dialog[open]').flatMap((dialog) => allByRole('button', button, dialog)),
      isUsable,
    ),
  );

/** Opens or closes a folded section. */
export const toggle = async (summary: Name): Promise<void> => user.click(await sees(summary, 'summary'));

export const toggleMenu = async (): Promise<void> =>
  user.click(await only('menu', () => all('.header-end .menu > summary'), isUsable));

const usableField = (label: Name, within?: HTMLElement) =>
  only(`usable field “${label}”`, () => allByLabel(label, within), isUsable) as Promise<HTMLInputElement>;

/** Replaces a field's text at once. Typing would render the page for every key. */
export async function fill(label: Name, value: string, within?: HTMLElement): Promise<void> {
  const input = await usableField(label, within);
  input.focus();
  fireEvent.input(input, { target: { value } });
}

/** Ticks a checkbox or a radio button. */
export async function tick(label: Name, within?: HTMLElement): Promise<void> {
  const box = await usableField(label, within);
  if (!box.checked) await user.click(box);
  expect(box.checked, `“${label}” is ticked`).toBe(true);
}

export async function untick(label: Name): Promise<void> {
  const box = await usableField(label);
  expect(box.checked, `“${label}” was ticked`).toBe(true);
  await user.click(box);
}

/** Selects an option by its text or value. */
export const choose = async (label: Name, option: string, within?: HTMLElement): Promise<void> =>
  user.selectOptions(await usableField(label, within), option);

export const upload = async (label: Name, name: string, content: BlobPart): Promise<void> =>
  user.upload(await usableField(label), new File([content], name));
