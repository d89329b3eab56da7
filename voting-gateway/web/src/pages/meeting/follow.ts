/** Follows a meeting by long polling. It knows nothing of React. */
import { problemFrom } from 'voting-sdk/api/problem';
import type { Meeting } from './api';

/** A hall cannot wait for a long backoff. The jitter spreads its phones over this time. */
const RETRY_MS_MIN = 500;
const RETRY_MS_MAX = 2_500;

export interface Follower {
  /** Fetches the meeting: when it has changed after that height, or at once without one. */
  poll(after: number | undefined, signal: AbortSignal): Promise<Meeting>;
  onAnswer(meeting: Meeting): void;
  onFailure(): void;
  /** The server may have been restored from a backup: it answers after a break, or from an earlier height, or lacks the meeting. */
  onDoubt?(): void;
}

function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    signal.addEventListener('abort', () => {
      clearTimeout(timer);
      resolve();
    });
  });
}

/** Polls until `signal` aborts. After a failure it asks without waiting, so that it notices at once when the server is back. */
export async function follow(follower: Follower, from: number | undefined, signal: AbortSignal): Promise<void> {
  let after = from;
  while (!signal.aborted) {
    const meeting = await follower.poll(after, signal).catch((error: unknown) => {
      if (problemFrom(error).status === 404) follower.onDoubt?.();
      return undefined;
    });
    if (signal.aborted) return;
    if (meeting && (after === undefined || meeting.height < after)) follower.onDoubt?.();
    after = meeting?.height;
    if (meeting) follower.onAnswer(meeting);
    else {
      follower.onFailure();
      await pause(RETRY_MS_MIN + Math.random() * (RETRY_MS_MAX - RETRY_MS_MIN), signal);
    }
  }
}
