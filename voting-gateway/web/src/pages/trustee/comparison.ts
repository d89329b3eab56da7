/**
 * Compares an election with what this device has decrypted of it.
 *
 * A server can close an election twice, from a copy of its disk, and ask other trustees the second time. Those who decrypted the
 * first ballots are the only ones who can tell.
 */
import type { Election } from 'voting-sdk/api/types';
import type { Decrypted } from './device';
import type { Review } from './duty';

export type Alarm = { kind: 'reopened'; before: Decrypted } | { kind: 'otherResult'; before: Decrypted; ballots: number };

/** `pending`: there is no result yet, or it is held back. */
export type Comparison = Alarm | { kind: 'same' | 'pending' };

export type Counted = Pick<Review, 'ballots' | 'ballotsHash'>;

const BEFORE_CLOSE = new Set(['draft', 'ready', 'scheduled', 'open']);

export const isAlarm = (comparison: Comparison | undefined): comparison is Alarm =>
  comparison !== undefined && 'before' in comparison;

/** `verify` names the ballots in the verified bundle. The gateway's word can raise the alarm, but never allay it. */
export async function compare(
  { phase, voted }: Pick<Election, 'phase' | 'voted'>,
  history: Decrypted[],
  verify: () => Promise<Counted>,
): Promise<Comparison> {
  const [before] = history;
  if (!before) return { kind: 'pending' };
  if (BEFORE_CLOSE.has(phase)) return { kind: 'reopened', before };
  if (phase !== 'tallied' && phase !== 'published') return { kind: 'pending' };
  if (history.every(({ ballots }) => ballots !== voted)) return { kind: 'otherResult', before, ballots: voted };
  try {
    const { ballots, ballotsHash } = await verify();
    return history.some((one) => one.ballotsHash === ballotsHash) ? { kind: 'same' } : { kind: 'otherResult', before, ballots };
  } catch (error) {
    // A result that is held back has no public bundle.
    if (phase === 'tallied') return { kind: 'pending' };
    throw error;
  }
}
