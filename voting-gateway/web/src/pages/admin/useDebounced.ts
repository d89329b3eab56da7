import { useEffect, useState } from 'react';

/** The pause in typing after which the gateway is asked. */
const DEBOUNCE_MS = 300;

/** Returns the text once it has stopped changing. An empty one needs no pause. */
export function useDebounced(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), text === '' ? 0 : DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}
