import { useLayoutEffect, useRef, type RefObject } from 'react';

/**
 * Returns a function that focuses an element by its `data-focus` after the next render. Moving or removing a row would otherwise
 * lose the focus.
 */
export function useRefocus(root: RefObject<HTMLElement | null>): (name: string) => void {
  const wanted = useRef<string | null>(null);
  useLayoutEffect(() => {
    if (wanted.current === null) return;
    root.current?.querySelector<HTMLElement>(`[data-focus="${wanted.current}"]`)?.focus();
    wanted.current = null;
  });
  return (name) => {
    wanted.current = name;
  };
}
