/** Derives the state of a sealed election and its trustees. */
import { CEREMONY_STEPS } from 'voting-sdk/api/names';
import { partnerOf } from 'voting-sdk/api/partner';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import type { Election, Sealing, Trustee } from 'voting-sdk/api/types';

/** Whether people hold parts of the key. If only servers do, the pages mention neither trustees nor a ceremony. */
export const hasTrustees = ({ sealing }: Pick<Election, 'sealing'>): boolean =>
  !partnerOf(sealing) && (sealing?.trustees.some(({ name }) => name !== SERVER_TRUSTEE) ?? false);

type CeremonyStep = (typeof CEREMONY_STEPS)[number];

/** The step that the ceremony is at; null before it has begun and once it is done. */
export const stepOf = ({ ceremony }: Sealing): CeremonyStep | null => CEREMONY_STEPS.find((step) => step === ceremony) ?? null;

export type TrusteeState = 'awaited' | 'done' | 'out' | 'part' | 'decrypted' | 'missing';

const isCounted = (phase: string): boolean => phase === 'tallied' || phase === 'published';

/** Returns a trustee's current state. */
export function stateOf({ active, decrypted, number }: Trustee, sealing: Sealing, phase: string): TrusteeState {
  if (!active) return 'out';
  if (decrypted) return 'decrypted';
  if (stepOf(sealing)) return sealing.waits_for.includes(number) ? 'awaited' : 'done';
  // Once enough have decrypted, nobody waits for the others.
  return phase === 'closed' && !sealing.decrypted ? 'missing' : 'part';
}

export const namesOf = (sealing: Sealing, which: (trustee: Trustee) => boolean): string => sealing.trustees.filter(which).map(({ name }) => name).join(', ');

/** Returns the names of the trustees that the ceremony waits for. */
export const awaited = (sealing: Sealing): string => namesOf(sealing, ({ number }) => sealing.waits_for.includes(number));

/** Whether the election is sealed and not yet counted. */
export const isHidden = ({ sealing, phase }: Pick<Election, 'sealing' | 'phase'>): boolean => sealing !== undefined && !isCounted(phase);

/** Whether a closed sealed election has too few ballots for a result. Paper ballots may yet give it one. */
export const hasTooFew = ({ sealing, phase, voted, awaits_paper: awaitsPaper }: Pick<Election, 'sealing' | 'phase' | 'voted' | 'awaits_paper'>): boolean =>
  sealing !== undefined && phase === 'closed' && voted < sealing.min_ballots && !awaitsPaper && !sealing.decrypted;

/** Whether some trustees have not made their keys yet. A partner makes its key during the announcement. */
export const hasAwaited = (sealing: Sealing): boolean => !partnerOf(sealing) && sealing.trustees.some(({ awaited }) => awaited);

/** Whether the sums of so few ballots reveal much about each one. The gateway does not publish such a result automatically. */
export const areFewBallots = (ballots: number): boolean => ballots < 10;

const POLL_MS = 3_000;

/** Returns the poll interval while the election waits for trustees, tellers or a decision, and false otherwise. */
export function pollInterval(election: Election | undefined): number | false {
  if (election?.awaits_paper || election?.awaits) return POLL_MS;
  return election?.sealing && (election.phase === 'ready' || election.phase === 'closed' || hasAwaited(election.sealing)) && !hasTooFew(election) ? POLL_MS : false;
}
