/**
 * The worker that verifies, mixes and decrypts an election with secret rankings. Terminating it erases the key and the permutation.
 *
 * Its content security policy forbids all connections, so the page passes it the WebAssembly module and the bundle.
 */
import { Problem } from 'voting-sdk/api/problem';
import { Fault } from 'voting-sdk/audit/fault';
import { perform } from '../verify/messages';
import type { Review, Steps } from './duty';
import init, { ClosedElection, Refusal } from './program/mixer';

export type MixerTask =
  | { do: 'verify'; program: ArrayBuffer; bundle: Uint8Array; genesis: string; charter: Uint8Array }
  | { do: 'steps'; key: Uint8Array };

let election: ClosedElection | null = null;

const seed = (): Uint8Array => crypto.getRandomValues(new Uint8Array(32));
const listener = { progress: (done: number, of: number): void => postMessage({ type: 'progress', progress: { done, of } }) };

async function work(task: MixerTask): Promise<Review | Steps> {
  if (task.do === 'steps') {
    if (!election) throw new Error('nothing was verified');
    const { entries, decrypts } = election.steps(task.key, seed(), listener);
    return { entries, decrypts };
  }
  await init({ module_or_path: task.program }).catch((error: unknown) => {
    throw new Problem({ code: 'no_webassembly', status: 422, detail: String(error) });
  });
  election = new ClosedElection(task.bundle, task.genesis, task.charter, seed(), listener);
  const { ballots, tests, ballotsHash, isRestored } = election;
  // Objects that live in WebAssembly cannot be posted to the page.
  const strikes = election.strikes.map(({ voters, ballots: taken, reason }) => ({ voters, ballots: taken, reason }));
  return { ballots, tests, ballotsHash, isRestored, strikes };
}

addEventListener('message', ({ data }: MessageEvent<MixerTask>) => {
  void perform(() =>
    work(data).catch((error: unknown) => {
      if (!(error instanceof Refusal)) throw error;
      throw new Fault(data.do === 'verify' ? 'ledger' : 'decryption', error.code, { detail: error.detail });
    }),
  );
});
