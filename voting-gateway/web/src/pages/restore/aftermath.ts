/** What a restore from a backup means for a meeting. */
import { isOver } from 'voting-sdk/api/phases';
import type { Restore } from 'voting-sdk/api/types';
import type { Meeting, MeetingVote } from '../meeting/api';

/** A restore this long before a meeting opens is no news to the hall. */
const RECENT_MS = 3_600_000;

export interface Aftermath {
  /** Whether confirmed ballots may be missing. */
  isLossy: boolean;
  /** Whether the meeting has yet to move on: it is not over, and no vote has been called since. */
  isFresh: boolean;
  /** Whether it happened during the meeting, or just before. */
  concernsHall: boolean;
  /** The called votes that were open in the backup, and still are. They may have been closed in the part that was lost. */
  open: MeetingVote[];
  /** Those that have been closed since. */
  closed: MeetingVote[];
}

/** Restores with no call between them count as one. */
export function aftermathOf({ phase, opened_at: opened, votes }: Meeting, restores: readonly Restore[], now: number): Aftermath {
  const isAfter = (time: string | undefined, { restored_at: at }: Restore): boolean =>
    time !== undefined && Date.parse(time) > Date.parse(at);
  const fresh = restores.filter((restore) => !votes.some(({ called_at: called }) => isAfter(called, restore)));
  const wasOpen = (vote: MeetingVote, restore: Restore): boolean =>
    vote.called_at !== undefined &&
    !isAfter(vote.called_at, restore) &&
    (vote.phase === 'open' || isAfter(vote.closed_at, restore));
  const isLossy = ({ lost_from: from }: Restore): boolean => from !== undefined;
  const since = (opened === undefined ? now : Date.parse(opened)) - RECENT_MS;
  return {
    isLossy: (fresh.length > 0 ? fresh : restores).some(isLossy),
    isFresh: fresh.length > 0 && !isOver(phase),
    concernsHall: fresh.some(({ restored_at: at }) => Date.parse(at) > since),
    open: votes.filter((vote) => vote.phase === 'open' && restores.some((restore) => wasOpen(vote, restore))),
    closed: votes.filter(
      (vote) =>
        !['open', 'cancelled'].includes(vote.phase) && restores.some((restore) => isLossy(restore) && wasOpen(vote, restore)),
    ),
  };
}
