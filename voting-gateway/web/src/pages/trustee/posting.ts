/** Sends a trustee's signed entries, and waits out whatever is in their way. */
import { type Problem, problemFrom } from 'voting-sdk/api/problem';

/** How long to wait before asking the gateway again. */
export const PAUSE_MS = 3_000;

/** Why an entry has to wait: another trustee is mixing, or the gateway does not answer. */
export type Delay = 'busy' | 'unreachable';

export interface Line {
  post(entry: string): Promise<void>;
  /** Rejects if the page has stopped the work. */
  pause(ms: number): Promise<void>;
}

/** Codes for a step that is no longer due: its response was lost, the key is also in use elsewhere, or others were faster. */
const OVERTAKEN = new Set([
  'already_decrypted',
  'ceremony_phase',
  'ceremony_twice',
  'mix_complete',
  'mix_order',
  'mix_stale',
  'mix_twice',
  'sealed_decryption_twice',
]);

/** Whether waiting may cure a problem. */
export const willPass = (problem: Problem): boolean => problem.isTransient && problem.code !== 'client_fault';

/** How many milliseconds to wait before repeating a request that has failed. */
export const pauseAfter = ({ retryAfter }: Problem): number => (retryAfter ? retryAfter * 1_000 : PAUSE_MS);

/** Sends an entry until it is recorded. Returns false if it has been overtaken, so that the trustee must look again. */
export async function deliver(line: Line, entry: string, onDelay: (delay: Delay) => void): Promise<boolean> {
  for (;;) {
    try {
      await line.post(entry);
      return true;
    } catch (error) {
      const problem = problemFrom(error);
      if (problem.code === 'duplicate_ballot') return true;
      if (OVERTAKEN.has(problem.code)) return false;
      // The same entry is offered again, so waiting for another trustee costs no second mix unless theirs succeeds.
      if (problem.code === 'mix_busy' || problem.code === 'mix_block_full') onDelay('busy');
      else if (willPass(problem)) onDelay('unreachable');
      else throw error;
      await line.pause(pauseAfter(problem));
    }
  }
}

/** A line that stops working once `signal` aborts. */
export function lineOf(post: Line['post'], signal: AbortSignal): Line {
  const check = (): void => {
    if (signal.aborted) throw new Error('stopped');
  };
  return {
    post: async (entry) => {
      check();
      await post(entry);
    },
    pause: (ms) => new Promise((resolve) => setTimeout(resolve, ms)).then(check),
  };
}
