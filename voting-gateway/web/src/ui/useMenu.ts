import { type RefObject, useEffect, useRef } from 'react';
import { useLocation } from 'wouter';

/** Closes a menu on navigation, on Esc and on a click outside it. */
export function useMenu(): RefObject<HTMLDetailsElement | null> {
  const menu = useRef<HTMLDetailsElement>(null);
  const [location] = useLocation();
  // biome-ignore lint/correctness/useExhaustiveDependencies: it runs for each new address.
  useEffect(() => {
    if (menu.current) menu.current.open = false;
  }, [location]);
  useEffect(() => {
    const outside = (event: PointerEvent): void => {
      if (menu.current?.open && !menu.current.contains(event.target as Node)) menu.current.open = false;
    };
    const closeOnEscape = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || !menu.current?.open || menu.current.querySelector('dialog[open]')) return;
      menu.current.open = false;
      menu.current.querySelector('summary')?.focus();
    };
    addEventListener('pointerdown', outside);
    addEventListener('keydown', closeOnEscape);
    return () => {
      removeEventListener('pointerdown', outside);
      removeEventListener('keydown', closeOnEscape);
    };
  }, []);
  return menu;
}
