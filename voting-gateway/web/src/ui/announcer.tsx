/** The application's ARIA live region. It queues messages for screen readers. */
import { useEffect, useState } from 'react';

/** Time that a screen reader needs to notice a message before the next replaces it. */
const MESSAGE_GAP_MS = 900;
/** A message is cleared after this, so that reading through the page does not repeat it. */
const CLEAR_AFTER_MS = 3_000;

let queue: { message: string; topic?: string }[] = [];
let speak: (() => void) | null = null;

/** A message with a `topic` replaces any on that topic that is still waiting. */
export function announce(message: string, topic?: string): void {
  queue = [...queue.filter((waiting) => !topic || waiting.topic !== topic), { message, topic }];
  speak?.();
}

export function Announcer() {
  const [message, setMessage] = useState('');
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | null = null;
    let old: ReturnType<typeof setTimeout> | undefined;
    const next = (): void => {
      timer = null;
      const first = queue.shift();
      if (first === undefined) {
        old = setTimeout(() => setMessage(''), CLEAR_AFTER_MS - MESSAGE_GAP_MS);
        return;
      }
      setMessage(first.message);
      timer = setTimeout(next, MESSAGE_GAP_MS);
    };
    speak = () => {
      clearTimeout(old);
      if (timer === null) next();
    };
    speak();
    return () => {
      speak = null;
      clearTimeout(old);
      if (timer !== null) clearTimeout(timer);
    };
  }, []);
  return (
    <div role="status" className="visually-hidden">
      {message}
    </div>
  );
}
