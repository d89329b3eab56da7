import { type ReactNode, useLayoutEffect, useRef } from 'react';

/** Below this, the back of a hall could not read it anyway. */
const PERCENT_MIN = 40;
const PERCENT_STEP = 5;

/** A box whose text shrinks until it fits, because nobody can scroll a projector. */
export function Fitted({ className, children }: { className: string; children: ReactNode }) {
  const outer = useRef<HTMLDivElement>(null);
  const inner = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [box, content] = [outer.current, inner.current];
    if (!box || !content) return;
    const shrink = (): void => {
      for (let percent = 100; percent >= PERCENT_MIN; percent -= PERCENT_STEP) {
        content.style.fontSize = `${percent}%`;
        if (content.offsetHeight <= box.clientHeight) return;
      }
    };
    shrink();
    const changes = new MutationObserver(shrink);
    changes.observe(content, { childList: true, characterData: true, subtree: true });
    // The box changes with the window and the attendance below it, and the text when its font arrives.
    const sizes = new ResizeObserver(shrink);
    sizes.observe(box);
    document.fonts.addEventListener('loadingdone', shrink);
    return () => {
      changes.disconnect();
      sizes.disconnect();
      document.fonts.removeEventListener('loadingdone', shrink);
    };
  }, []);
  return (
    <div ref={outer} className={`fitted ${className}`}>
      <div ref={inner}>{children}</div>
    </div>
  );
}
