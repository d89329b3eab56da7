/** Voting in a sealed election, with the encryption in a worker. */
import type { Booth } from 'voting-sdk/vote/booth';
import type { SealingThread } from 'voting-sdk/vote/sealed/sealer';
import type { Answer } from 'voting-sdk/vote/sealed/task';
import { SealedVoting } from 'voting-sdk/vote/sealed/voting';

function startWorker(): SealingThread {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
  return {
    ask: (task) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<Answer>) => resolve(data);
        worker.onerror = (event) => {
          event.preventDefault();
          // A script that did not load gives no message. This one is worded as browsers word that for a page.
          if (event.message) resolve({ failed: event.message });
          else reject(new Error('the worker’s module script failed to load'));
        };
        worker.postMessage(task);
      }),
    end: () => worker.terminate(),
  };
}

export const sealedVoting = (booth: Booth): SealedVoting => new SealedVoting(booth, startWorker);
