/** The two ways to do a trustee's work after the close. Only an election with secret rankings loads WebAssembly. */
import { networkProblem, problemOf } from 'voting-sdk/api/problem';
import type { AuditRequest } from 'voting-sdk/audit/everything';
import { require } from 'voting-sdk/audit/fault';
import { fetchBytes } from '../../api/client';
import { gateway } from '../../services/gateway';
import { runInWorker } from '../verify/messages';
import { requireKnownNetwork } from '../verify/verification';
import type { KeeperClient } from './client';
import type { Counted } from './comparison';
import type { Engine, OnProgress, Review } from './duty';
import type { MixerTask } from './mixer';
import program from './program/mixer_bg.wasm?url';
import type { CeremonyStatus } from './tasks';

export const engineFor = (status: CeremonyStatus, keeper: KeeperClient): Engine =>
  status.isMixed ? mixing(status, keeper) : summing(status, keeper);

/** Verifies an election that is already counted, and names its ballots as {@link Engine.verify} did before. */
export async function countedIn(status: CeremonyStatus, keeper: KeeperClient): Promise<Counted> {
  if (status.isMixed) {
    const engine = mixing(status, keeper);
    return engine.verify(() => undefined).finally(engine.release);
  }
  await keeper.identify(status.definition.id);
  const counted = await keeper.name(await requestFor(status, 'tallied'));
  requireKnownNetwork(counted.genesis);
  return counted;
}

async function requestFor({ chain, definition, statutes }: CeremonyStatus, phase: string): Promise<AuditRequest> {
  return { id: definition.id, chain, definition, statutes, phase, trusted: await gateway.trustRoot(definition.id) };
}

function summing(status: CeremonyStatus, keeper: KeeperClient): Engine {
  const { id } = status.definition;
  return {
    async verify(onProgress) {
      await keeper.identify(id);
      const review = await keeper.verify(await requestFor(status, 'closed'), onProgress);
      requireKnownNetwork(review.genesis);
      return review;
    },
    steps: async () => ({ entries: [await keeper.decrypt(id)], decrypts: true }),
    release: () => undefined,
  };
}

/** The genesis in `status` is the one that this browser has pinned. */
function mixing({ definition, statutes, genesis, charter }: CeremonyStatus, keeper: KeeperClient): Engine {
  let worker: Worker | undefined;
  const run = <Answer>(task: MixerTask, onProgress: OnProgress): Promise<Answer> =>
    worker ? runInWorker(worker, task, fetchBytes, onProgress) : Promise.reject(new Error('stopped'));
  return {
    async verify(onProgress) {
      worker = new Worker(new URL('./mixer.ts', import.meta.url), { type: 'module' });
      await keeper.identify(definition.id);
      const [program, bundle] = await Promise.all([fetchProgram(), fetchBytes(`/elections/${definition.id}/bundle?short=true`)]);
      require(bundle !== null, 'ledger', 'no_bundle');
      const review = await run<Review>({ do: 'verify', program, bundle, genesis, charter }, onProgress);
      // Everyone weighs 1 where ballots are mixed, unless they are counted by head.
      return statutes.questions.some(({ by_head }) => by_head) ? review : { ...review, weight: review.ballots };
    },
    steps: (onProgress) => keeper.lendKey((key) => run({ do: 'steps', key }, onProgress)),
    release() {
      worker?.terminate();
      worker = undefined;
    },
  };
}

async function fetchProgram(): Promise<ArrayBuffer> {
  try {
    const response = await fetch(program);
    if (!response.ok) throw problemOf(response, null);
    return await response.arrayBuffer();
  } catch (error) {
    throw networkProblem(error);
  }
}
