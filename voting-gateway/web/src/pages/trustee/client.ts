/** The page's handle to the worker that holds a trustee's key. */
import { useEffect, useState } from 'react';
import { fetchBytes } from '../../api/client';
import { presentProof } from '../../api/pass';
import type { Schemas } from 'voting-sdk/api/types';
import { runInWorker } from '../verify/messages';
import type { AuditRequest, Progress } from 'voting-sdk/audit/everything';
import type { TrustRoot } from 'voting-sdk/ballot/finality';
import { saveFile } from '../../ui/saveFile';
import { fingerprintOf } from '../../services/sealing';
import { keepKey, keptKey } from './device';
import type { CeremonyStatus, LoadedKey, NamedBallots, SumsSummary, Task } from './tasks';

/** Saves a key file as a download, named after the key's fingerprint. */
export async function saveKeyFile(content: BlobPart, publicKey: string): Promise<void> {
  saveFile(new Blob([content], { type: 'text/plain' }), `trustee-${await fingerprintOf(publicKey)}.key`);
}

export class KeeperClient {
  private worker: Worker | null = null;
  private last: Promise<unknown> = Promise.resolve();

  make = (): Promise<LoadedKey> => this.do<LoadedKey>({ do: 'make' });
  load = (file: File): Promise<LoadedKey> => this.withFile(file, (bytes) => this.do<LoadedKey>({ do: 'load', file: bytes }));
  compare = (file: File): Promise<'same' | 'other' | 'none'> => this.withFile(file, (bytes) => this.do({ do: 'compare', file: bytes }));
  check = (file: File): Promise<number | null> => this.withFile(file, (bytes) => this.do({ do: 'check', file: bytes }));
  attend = (id: string, { definition, record }: Schemas['CeremonyModel'], trusted: TrustRoot): Promise<CeremonyStatus> =>
    this.do({ do: 'attend', id, definition, record, trusted });
  verify = (request: AuditRequest, onProgress: (progress: Progress) => void): Promise<SumsSummary> => this.do({ do: 'verify', request }, onProgress);
  name = (request: AuditRequest): Promise<NamedBallots> => this.do({ do: 'name', request });
  decrypt = (id: string): Promise<string> => this.do({ do: 'decrypt', id });

  /** Lets the page's further requests show that they are a trustee's. */
  identify = async (id: string): Promise<void> => {
    const proof = await this.do<string | null>({ do: 'prove', id });
    if (proof) presentProof(proof);
  };

  /** Saves the key file as a download. */
  save = (publicKey: string): Promise<void> => this.withSecret({ do: 'file' }, (bytes) => saveKeyFile(bytes, publicKey));

  /** Keeps the key on this device. Returns false if the browser refuses. */
  keep = (publicKey: string, title?: string): Promise<boolean> =>
    this.withSecret({ do: 'file' }, async (bytes) => keepKey({ publicKey, file: new TextDecoder().decode(bytes), title }));

  /** Loads a key that is on this device. */
  recall = (publicKey: string): Promise<LoadedKey> => this.do({ do: 'load', file: new TextEncoder().encode(keptKey(publicKey)?.file) });

  lendKey = <Answer>(use: (key: Uint8Array) => Promise<Answer>): Promise<Answer> => this.withSecret({ do: 'lend' }, use);

  /** Forgets the key. */
  end = (): void => {
    this.worker?.terminate();
    this.worker = null;
    this.last = Promise.resolve();
  };

  /** Queues a task. Tasks run in order, because they share one key. */
  private do<Answer>(task: Task, onProgress: (progress: Progress) => void = () => undefined): Promise<Answer> {
    this.worker ??= new Worker(new URL('./keeper.ts', import.meta.url), { type: 'module' });
    const { worker } = this;
    const answer = this.last.catch(() => undefined).then(() => runInWorker<Answer>(worker, task, fetchBytes, onProgress));
    this.last = answer;
    return answer;
  }

  /** Passes the secret bytes that a task returns to `use`, and zeroes them afterwards. */
  private async withSecret<Answer>(task: Task, use: (bytes: Uint8Array<ArrayBuffer>) => Promise<Answer>): Promise<Answer> {
    const bytes = await this.do<Uint8Array<ArrayBuffer>>(task);
    try {
      return await use(bytes);
    } finally {
      bytes.fill(0);
    }
  }

  /** Passes a file's bytes to `use`, and zeroes them afterwards. */
  private async withFile<Answer>(file: File, use: (bytes: Uint8Array) => Promise<Answer>): Promise<Answer> {
    const bytes = new Uint8Array(await file.slice(0, 2_048).arrayBuffer());
    try {
      return await use(bytes);
    } finally {
      bytes.fill(0);
    }
  }
}

/** Returns a handle that lives as long as the component. On `pagehide` it forgets the key and calls `onEnd`. */
export function useKeeper(onEnd: () => void): KeeperClient {
  const [keeper] = useState(() => new KeeperClient());
  useEffect(() => {
    const leave = (): void => {
      keeper.end();
      onEnd();
    };
    addEventListener('pagehide', leave);
    return () => {
      removeEventListener('pagehide', leave);
      keeper.end();
    };
  }, [keeper, onEnd]);
  return keeper;
}
