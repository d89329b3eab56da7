/** Lets a notice anywhere on the checklist keep that page from saying that everything is ready. */
import { createContext, useContext, useLayoutEffect } from 'react';

/** Takes 1 when such a notice appears, and -1 when it goes. */
export const ObjectionsContext = createContext<((change: number) => void) | null>(null);

/** Goes inside a notice which says that something needs correcting. */
export function Objection(): null {
  const count = useContext(ObjectionsContext);
  useLayoutEffect(() => {
    count?.(1);
    return () => count?.(-1);
  }, [count]);
  return null;
}
