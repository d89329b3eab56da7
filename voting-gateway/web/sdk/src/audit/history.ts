/** What a verification says about the things that fail no check (docs/SPEC.md, 25.2). */
import type { ElectionReplay } from './election.js';
import type { MeetingReplay } from './meeting.js';
import { VoteReplay } from './vote.js';
import type { Breach, Incident } from './watch.js';

export interface History {
  /** In order. A meeting has those of its votes too, and a vote those of its meeting. */
  breaches?: Breach[];
  /** Late voters, withdrawals and restores in order, and then the lots. A vote has them in its own summary. */
  incidents?: Incident[];
}

interface Counted {
  contests: readonly { decidedByLot: readonly number[] }[];
}

export function historyOf(replay: MeetingReplay | VoteReplay, report: Counted | null): History {
  const isVote = replay instanceof VoteReplay;
  const watched = isVote ? [replay.meeting, replay] : [replay, ...replay.votes.values()];
  const breaches = watched.flatMap(({ watch }) => watch.breaches).sort((one, other) => one.height - other.height);
  return { ...(breaches.length > 0 && { breaches }), ...(!isVote && incidentsOf(replay, report)) };
}

export function incidentsOf(replay: MeetingReplay | VoteReplay, report: Counted | null): Pick<History, 'incidents'> {
  const incidents = [...replay.watch.incidents, ...lotsOf(replay, report)];
  return incidents.length > 0 ? { incidents } : {};
}

function lotsOf({ defined }: ElectionReplay, report: Counted | null): Incident[] {
  return defined.contests.flatMap(({ title, options }, at): Incident[] => {
    const tied = report?.contests[at]?.decidedByLot ?? [];
    return tied.length > 0 ? [{ kind: 'lot', title, names: tied.map((option) => options[option]?.name).join(', ') }] : [];
  });
}
