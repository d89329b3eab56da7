/**
 * Sends what a member or a nominee does, one thing at a time, and keeps trying until the gateway has answered.
 *
 * The gateway treats a repetition as the first request, so trying again is always safe.
 */
import { createContext, useContext, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { problemFrom } from 'voting-sdk/api/problem';
import { type Access, useAccess, useRefresh } from './service';

/** The pauses between attempts. The last one repeats, and keeps well within a member's limit of requests. */
const PAUSES_MS = [1_000, 2_000, 5_000];

/** `unsent`: the device was offline at every attempt. `unknown`: an attempt may have arrived. */
type Doubt = 'unsent' | 'unknown';

/** `what` names the step for its sender. */
export type SendingState =
  | { at: 'idle' }
  | { at: 'sending' | Doubt | 'arrived'; what: string }
  | { at: 'refused'; what: string; error: unknown; mayHaveArrived: boolean };

export interface Sending {
  state: SendingState;
  /** Whether nothing else can be sent yet. */
  isBusy: boolean;
  /** `onSent` runs once the page has the nominations as they are afterwards. */
  send: <Answer>(what: string, request: (access: Access) => Promise<Answer>, onSent: (answer: Answer) => void) => void;
  dismiss: () => void;
}

export const SendingContext = createContext<Sending | null>(null);

export function useSending(): Sending {
  const sending = useContext(SendingContext);
  if (sending === null) throw new Error('only the members’ pages for nominations can send');
  return sending;
}

export const isInDoubt = ({ at }: SendingState): boolean => at === 'unsent' || at === 'unknown';

/** Waits for the next attempt, or until the network is back. */
function pause(attempt: number): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      removeEventListener('online', end);
      resolve();
    };
    const timer = setTimeout(end, PAUSES_MS[Math.min(attempt, PAUSES_MS.length - 1)]);
    addEventListener('online', end);
  });
}

/** It belongs to the whole page, because the nomination that was acted on may vanish from it. */
export function useSender(): Sending {
  const access = useAccess();
  const refresh = useRefresh();
  const [state, setState] = useState<SendingState>({ at: 'idle' });
  // The page ends when the person changes, and nothing may be sent in the next one's name.
  const isHere = useRef(true);
  useEffect(() => {
    isHere.current = true;
    return () => {
      isHere.current = false;
    };
  }, []);

  async function deliver<Answer>(what: string, request: () => Promise<Answer>): Promise<Answer | undefined> {
    let mayHaveArrived = false;
    for (let attempt = 0; isHere.current; attempt++) {
      const wasOnline = navigator.onLine;
      try {
        return await request();
      } catch (error) {
        const { isUnanswered, status } = problemFrom(error);
        if (!isUnanswered && status < 500) {
          setState({ at: 'refused', what, error, mayHaveArrived });
          // A refusal often means that the page was out of date.
          void refresh();
          return undefined;
        }
        mayHaveArrived ||= wasOnline || navigator.onLine;
        setState({ at: mayHaveArrived ? 'unknown' : 'unsent', what });
      }
      await pause(attempt);
    }
    return undefined;
  }

  const isBusy = state.at !== 'idle' && state.at !== 'refused';
  const send: Sending['send'] = async (what, request, onSent) => {
    if (isBusy) return;
    setState({ at: 'sending', what });
    const answer = await deliver(what, () => request(access));
    if (answer === undefined || !isHere.current) return;
    // The question before leaving must be gone when `onSent` leaves.
    flushSync(() => setState({ at: 'arrived', what }));
    await refresh();
    if (!isHere.current) return;
    setState({ at: 'idle' });
    onSent(answer);
  };
  return { state, isBusy, send, dismiss: () => setState({ at: 'idle' }) };
}
