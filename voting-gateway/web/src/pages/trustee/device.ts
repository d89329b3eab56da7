/** What a trustee's device remembers: the keys that were left on it, what they may be used for, and the ballots that it has helped to decrypt. */
import { useSyncExternalStore } from 'react';
import { scopedName } from '../../basePath';
import { browserStorage } from '../../storage';

/** Keys are filed under their public halves, so that every election that names one finds it. */
const KEYS = `${scopedName('voting.trustee.key')}:`;

export interface KeptKey {
  publicKey: string;
  /** The text of its key file. */
  file: string;
  /** The election that it was first kept for, if any. */
  title?: string;
}

const listeners = new Set<() => void>();

function changed(): void {
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  addEventListener('storage', listener);
  return () => {
    listeners.delete(listener);
    removeEventListener('storage', listener);
  };
}

/** Whether this browser would keep a key beyond the page. */
export const canKeepKeys = (): boolean => browserStorage.works();

export function keptKey(publicKey: string): KeptKey | null {
  const kept = browserStorage.getJson<Partial<KeptKey>>(KEYS + publicKey);
  if (typeof kept?.file !== 'string') return null;
  return { publicKey, file: kept.file, title: typeof kept.title === 'string' ? kept.title : undefined };
}

/** Returns false if the browser refuses. */
export function keepKey({ publicKey, file, title }: KeptKey): boolean {
  browserStorage.set(KEYS + publicKey, JSON.stringify({ file, title: keptKey(publicKey)?.title ?? title }));
  const isKept = canKeepKeys();
  if (!isKept) browserStorage.remove(KEYS + publicKey);
  changed();
  return isKept;
}

export function removeKey(publicKey: string): void {
  browserStorage.remove(KEYS + publicKey);
  changed();
}

function listKeys(): string {
  const names = browserStorage.allKeys().filter((name) => name.startsWith(KEYS));
  const keys = names.map((name) => name.slice(KEYS.length)).filter(keptKey);
  return keys.sort().join();
}

/** Returns the public halves of the keys on this device. */
export const useKeptKeys = (): string[] => useSyncExternalStore(subscribe, listKeys).split(',').filter(Boolean);

/** A set of ballots that this device has helped to decrypt. */
export interface Decrypted {
  ballotsHash: string;
  ballots: number;
  at: string;
}

/** The sets of one election's ballots that this device has helped to decrypt. It holds no secret, and outlasts the key. */
export interface History {
  list(): Decrypted[];
  add(decrypted: Decrypted): void;
}

export function historyOf(election: string): History {
  const name = `voting.trustee.decrypted.${election}`;
  const list = (): Decrypted[] => {
    const stored = browserStorage.getJson<Decrypted[]>(name);
    return Array.isArray(stored) ? stored : [];
  };
  return { list, add: (decrypted) => browserStorage.set(name, JSON.stringify([...list(), decrypted])) };
}

/** Whether the trustee has agreed, on this device, to use their key for an election. `what` is what they were shown of it. */
export function agreementTo(election: string, what: string): { isGiven(): boolean; give(): void } {
  const name = `voting.trustee.agreed.${election}`;
  return { isGiven: () => browserStorage.get(name) === what, give: () => browserStorage.set(name, what) };
}
