/** The page's handle to the verifying worker. */
import { fetchBytes } from '../../api/client';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { COUNTER_PATH, runInWorker } from './messages';
import type { Progress, AuditSummary, CopySummary } from 'voting-sdk/audit/everything';
import { Fault } from 'voting-sdk/audit/fault';
import type { ChallengedBallot } from 'voting-sdk/audit/challenged';
import { isKnownNetwork } from '../../services/network';
import { gateway } from '../../services/gateway';
import type { Task } from './verifier';

/** Throws a `Fault` if this browser has pinned another network. */
export function requireKnownNetwork(genesis: string): void {
  if (!isKnownNetwork(genesis)) throw new Fault('board', 'other_network');
}

/** It comes from this server even for a partner's copy. */
async function fetchCounter(): Promise<Uint8Array<ArrayBuffer> | null> {
  const response = await fetch(new URL('./program/recounter_bg.wasm', import.meta.url));
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : null;
}

/** Another organisation's election, as this server has it as their partner. */
export interface PartnerCopy {
  /** The organisation that holds the election. */
  home: string;
  /** The digest of its genesis, which this server has pinned. */
  genesis: string;
  /** This server's organisation, if it has pinned the roll and has found no key that conflicts with it. */
  rollCheckedBy?: string;
  /** What stands on a meeting's items, as this server has worked it out. */
  outcomes?: Schemas['QuestionOutcome'][];
  /** Answers the verifier's requests from the copy. */
  fetchBytes: typeof fetchBytes;
}

/** Its methods throw a `Fault` if a check fails, or a `Problem` if the verification cannot run. */
export class Verification {
  private worker: Worker | null = null;

  /** Verifies an election. The ledger must match the definition that the page shows. */
  async everything(election: Election, onProgress: (progress: Progress) => void): Promise<AuditSummary> {
    const { id, chain, phase } = election;
    return this.run({ do: 'verify', request: { id, chain, phase, definition: election, trusted: await gateway.trustRoot(id) } }, onProgress);
  }

  /** Verifies a partner's copy. The genesis is not this server's, so the browser neither pins it nor compares it with its pin. */
  copy(election: Election, copy: PartnerCopy, onProgress: (progress: Progress) => void): Promise<CopySummary> {
    const { id, chain, phase } = election;
    return this.work({ do: 'copy', request: { id, chain, phase, definition: election, genesis: copy.genesis } }, copy.fetchBytes, onProgress);
  }

  /** Recomputes the selections of a challenged ballot. */
  async opened(id: string, code: string, onProgress: (progress: Progress) => void): Promise<ChallengedBallot> {
    return this.run({ do: 'opened', request: { id, code, trusted: await gateway.trustRoot(id) } }, onProgress);
  }

  cancel(): void {
    this.worker?.terminate();
    this.worker = null;
  }

  private async run<Answer extends { genesis: string }>(task: Task, onProgress: (progress: Progress) => void): Promise<Answer> {
    const answer = await this.work<Answer>(task, fetchBytes, onProgress);
    requireKnownNetwork(answer.genesis);
    return answer;
  }

  private async work<Answer>(task: Task, source: typeof fetchBytes, onProgress: (progress: Progress) => void): Promise<Answer> {
    this.cancel();
    this.worker = new Worker(new URL('./verifier.ts', import.meta.url), { type: 'module' });
    try {
      return await runInWorker<Answer>(this.worker, task, (path) => (path === COUNTER_PATH ? fetchCounter() : source(path)), onProgress);
    } finally {
      this.cancel();
    }
  }
}
