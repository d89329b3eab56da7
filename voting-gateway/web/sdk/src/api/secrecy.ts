/** The three levels of secrecy (docs/SPEC.md, 21.7). */
import { formOf } from '../ballot/form.js';
import type { Election, Sealing, Trustee } from './types.js';

/** The name of the trustee whose key the server's operator holds. */
export const SERVER_TRUSTEE = 'The voting server';

/** `secret`: the server's operator can decrypt alone. `guarded`: decrypting takes at least one other trustee. */
export type SecrecyLevel = 'open' | 'secret' | 'guarded';

/** What the level depends on. The API's `Election` and a decoded definition both have it. */
interface Held {
  sealing?: (Pick<Sealing, 'threshold'> & { trustees: readonly Pick<Trustee, 'name'>[] }) | null;
}

/** Derives the level from the trustees, whom ballots are bound to, so that a gateway cannot claim a higher one. */
export function secrecyLevel({ sealing }: Held): SecrecyLevel {
  if (!sealing) return 'open';
  return sealing.threshold === 1 && sealing.trustees.some(({ name }) => name === SERVER_TRUSTEE) ? 'secret' : 'guarded';
}

/**
 * Returns the lowest threshold at which any two sets that can decrypt share a person, or 1 for the server alone. It is the default.
 * Two sets of t among n trustees share at least 2t − n, and must share two where one of them may be the server.
 */
export function safeThreshold(trustees: readonly Pick<Trustee, 'name'>[]): number {
  const servers = Number(trustees.some(({ name }) => name === SERVER_TRUSTEE));
  return Math.min(Math.floor((trustees.length + servers) / 2) + 1, Math.max(1, trustees.length));
}

/**
 * Whether trustees guard the election, but so few are needed that the server's operator could have two sets of them decrypt
 * different sums, and read votes from the difference. Say so wherever you state the level.
 */
export const hasWeakThreshold = ({ sealing }: Held): boolean =>
  !!sealing && secrecyLevel({ sealing }) === 'guarded' && sealing.threshold < safeThreshold(sealing.trustees);

/** Whether the election has secret rankings. They are shuffled and then decrypted one by one. */
export const isMixed = ({ sealing, contests }: Pick<Election, 'sealing' | 'contests'>): boolean =>
  sealing !== undefined && contests.some(({ method }) => formOf(method) === 'ranking');
