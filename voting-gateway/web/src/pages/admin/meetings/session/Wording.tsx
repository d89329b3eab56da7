import type { ReactNode } from 'react';

/** The text before the meeting. It scrolls within a few lines, so that the buttons stay in view. */
export function Wording({ children }: { children: ReactNode }) {
  if (!children) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <div className="session-wording" tabIndex={0}>
      {children}
    </div>
  );
}
