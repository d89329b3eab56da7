/** The interface of the live client. */
import type { Listener } from './channel';
import type { Timers } from './connection';

/** `since` is when it became live; in other states, when it was last live or first needed. Times are Unix milliseconds. */
export type LiveStatus = { state: 'connecting' | 'live' | 'waiting' | 'stopped'; since: number; retryAt?: number };

export interface LiveClient {
  /** Subscribes to a channel, and returns a function that unsubscribes. */
  subscribe(channel: string, on: Listener): () => void;
  status(): LiveStatus;
  onStatus(fn: (status: LiveStatus) => void): () => void;
}

export interface LiveOptions {
  url: string;
  /** Returns a fresh access token, or null if signed out. Rejects if the refresh fails. */
  token(): Promise<string | null>;
  /** Called when the gateway rejects this token's session. The client stays stopped until `restart`. */
  onSessionEnded(token: string | null): void;
  socket?: (url: string) => WebSocket;
  now?: () => number;
  random?: () => number;
  timers?: Timers;
}
