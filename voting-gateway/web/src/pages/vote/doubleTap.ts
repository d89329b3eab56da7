import { useEffect, useState } from 'react';

/** A press this soon after a page appears is the second half of a double tap on the previous page. */
export const DOUBLE_TAP_MS = 500;

/** Whether something has been there for longer than a double tap. */
export function useIsSeen(isThere: boolean): boolean {
  const [isSeen, setSeen] = useState(false);
  useEffect(() => {
    if (!isThere) return setSeen(false);
    const timer = setTimeout(() => setSeen(true), DOUBLE_TAP_MS);
    return () => clearTimeout(timer);
  }, [isThere]);
  return isSeen;
}
