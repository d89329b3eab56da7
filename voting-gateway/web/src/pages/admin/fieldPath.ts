/** A field of the wizard has the API's path as its id, such as `contests[0].text`, so that any error can lead to it. */
import { useSearch } from 'wouter';

export const contestField = (place: number, name: string): string => `contests[${place}].${name}`;

/** Returns the element of a path, or else that of the nearest part that has one. */
function elementOf(path: string): HTMLElement | null {
  const parent = path.replace(/(\.[^.[]+|\[\d+\])$/, '');
  return document.getElementById(path) ?? (parent === path ? null : elementOf(parent));
}

/** Unfolds, shows and focuses a field. */
export function focusField(path: string, block: ScrollLogicalPosition = 'center'): void {
  const element = elementOf(path);
  if (element === null) return;
  for (let around = element.closest('details'); around; around = around.parentElement?.closest('details') ?? null)
    around.open = true;
  const inputs = 'input, select, textarea, button';
  (element.matches(inputs) ? element : element.querySelector<HTMLElement>(inputs))?.focus({ preventScroll: true });
  element.scrollIntoView({ block });
}

/** Returns the field that the page's address names. */
export const useWantedField = (): string | null => new URLSearchParams(useSearch()).get('field');
