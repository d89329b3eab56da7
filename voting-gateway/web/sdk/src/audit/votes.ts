/** What a verification says about attendance, proxies and the votes of a meeting (docs/SPEC.md, section 23). */
import { questionOf } from '../ballot/statutes.js';
import { isYesNo } from '../bylaws/cells.js';
import { motionAmendedBy, motionAsAmendedIn } from './amended.js';
import type { Headcount } from './audiences.js';
import type { Count, Counter } from './counter.js';
import type { ElectionReplay } from './election.js';
import { laterVoteOn } from './following.js';
import { type History, incidentsOf } from './history.js';
import { type Certified, type CountSummary, countSummary } from './outcomes.js';
import type { Ruling } from './proceeding.js';
import { countByProxy } from './proxies.js';
import { reportOf } from './result.js';
import type { Sums } from './selection.js';
import { type PaperSummary, statutesSummary } from './summary.js';
import type { Meeting, VoteReplay } from './vote.js';
import type { Watches } from './watch.js';

export type Members = Record<keyof Headcount, number>;

export interface AttendanceSummary {
  /** The arrivals, departures and changes of proxies that members have signed themselves. */
  signed: number;
  /** Those that rest on the word of the office. */
  unsigned: number;
  /** The counted ballots that were cast by proxy. */
  byProxy: number;
}

export interface ContestOutcome {
  contest: number;
  title: string;
  isMotion: boolean;
  /** Present if every member had one vote, whatever their weight. */
  isByHead?: true;
  isWithheld: boolean;
  /** `against` are the no votes, if the ballot has yes and no. */
  options: { name: string; votes: number; against?: number; seats: number }[];
  blank: number;
  /** Whether the seats were recounted, which takes a counter. Otherwise they are all 0. */
  isDecided: boolean;
  /** The chair's word, if a casting vote stands. It does not change the count. */
  castingVote?: Ruling;
  /** The title of the last vote that has put the question again, as a repeat or a run-off. This count is then not the outcome. */
  laterVote?: string;
}

export interface VoteSummary extends Pick<History, 'incidents'> {
  id: string;
  title: string;
  phase: string;
  isSecret: boolean;
  isPrepared: boolean;
  /** The motion's title, if the vote is on an amendment to it. */
  amends?: string;
  /** The motion's title, if the vote is on its amended wording. */
  asAmended?: string;
  /** Present if the chair has declared it decided without a ballot. */
  isDeclared?: true;
  /** Null until the vote is called. `ahead` are those who had voted ahead and did not attend. */
  call: Record<'present' | 'represented' | 'ahead' | 'counted' | 'needed', Members> | null;
  voted: number;
  byProxy: number;
  paper?: PaperSummary;
  count: CountSummary;
  /** Null until the authorities have certified the count. */
  result: ContestOutcome[] | null;
}

const numbers = ({ voters, weight }: Headcount): Members => ({ voters: Number(voters), weight: Number(weight) });

/** `replay` is the meeting itself, or one of its votes. */
export function attendanceSummary(meeting: Meeting, replay: ElectionReplay): { attendance?: AttendanceSummary } {
  if (!meeting.terms.quorum && !meeting.terms.proxies) return {};
  return { attendance: { ...meeting.attendance.steps, byProxy: countByProxy(replay) } };
}

export function voteSummary(vote: VoteReplay, watches: Watches, certified: Certified | null, counter: Counter | null): VoteSummary {
  const { id, phase, isPrepared, call, defined } = vote;
  const { paper } = statutesSummary(vote);
  const [amends, asAmended] = [motionAmendedBy(vote.meeting, id), motionAsAmendedIn(vote)];
  return {
    id,
    title: defined.title,
    phase,
    isSecret: defined.sealing !== undefined,
    isPrepared,
    ...(amends && { amends }),
    ...(asAmended && { asAmended }),
    ...(!certified && vote.meeting.proceedings.decisionOn(id) && { isDeclared: true }),
    call: call && {
      present: numbers(call.present),
      represented: numbers(call.represented),
      ahead: numbers(call.ahead),
      counted: numbers(call.quorum.counted),
      needed: numbers(call.quorum.needed),
    },
    voted: vote.voted.length,
    byProxy: countByProxy(vote),
    ...(paper && { paper }),
    ...incidentsOf(vote, watches, certified?.counts ? reportOf(vote, certified.tally, certified.counts) : null),
    count: countSummary(vote, certified, counter),
    result: certified?.tally.map((sums, at) => outcomeOf(vote, sums, at, certified.counts?.[at])) ?? null,
  };
}

/** `count` is null for a contest without a result, and missing without a counter. */
function outcomeOf(vote: VoteReplay, sums: Sums, at: number, count: Count | null | undefined): ContestOutcome {
  const { title = '', options = [] } = vote.defined.contests[at] ?? {};
  const hasNoVotes = isYesNo(vote.terms.bylaws?.[at] ?? {});
  // No other decision can stand on a vote that was counted.
  const castingVote = vote.meeting.proceedings.decisionOn(vote.id, at)?.ruling;
  const laterVote = laterVoteOn(vote, at);
  return {
    contest: at,
    title,
    isMotion: questionOf(vote.terms, at).motion,
    ...(questionOf(vote.terms, at).by_head && { isByHead: true }),
    isWithheld: count === null || (sums.isWithheld ?? false),
    options: options.map(({ name }, option) => ({
      name,
      votes: Number(sums.options[option]),
      ...(hasNoVotes && { against: Number(sums.options[options.length + option]) }),
      seats: count?.seats[option] ?? 0,
    })),
    blank: Number(sums.blank),
    isDecided: count !== undefined,
    ...(castingVote && { castingVote }),
    ...(laterVote !== undefined && { laterVote }),
  };
}
