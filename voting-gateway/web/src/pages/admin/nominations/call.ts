/** A call for nominations as its form holds it. */
import type { Election, Schemas } from 'voting-sdk/api/types';
import type { NominationCall, NominationRules } from '../../nominations/service';
import { atWall, exactly, type Moment, utcOf } from '../moment';
import { nounOf } from '../nouns';
import { toWall } from '../zones';

export type CalledPost = Schemas['CalledPost'];

export interface CallDraft {
  deadline: Moment;
  /** Null if it is the same. */
  supportDeadline: Moment | null;
  message: string;
  posts: CalledPost[];
  motions: boolean;
  rules: NominationRules;
  /** Null if motions have the same rules. */
  motionRules: NominationRules | null;
}

/** A question that can have nominated candidates. */
export interface Question {
  post: CalledPost;
  title: string;
  isMarked: boolean;
}

export const isSamePost = (one: CalledPost, other: CalledPost): boolean =>
  one.vote === other.vote && one.question === other.question;

export const questionsOf = (ballots: readonly Election[]): Question[] =>
  ballots.flatMap(({ id, meeting, contests }) =>
    contests.flatMap((contest, question) => {
      const isForPeople = !contest.motion && (contest.nominated || ['candidate', 'option'].includes(nounOf(contest)));
      return isForPeople
        ? [{ post: { vote: meeting && id, question }, title: contest.title, isMarked: contest.nominated === true }]
        : [];
    }),
  );

const DAY = 86_400_000;

/** Suggests a fortnight, or else a time before voting or the meeting begins. */
function usualDeadline(opens: string | undefined, zone: string, now: number): Moment {
  const left = opens === undefined ? Number.NaN : Date.parse(opens) - now;
  const days = left > 2 * DAY ? Math.min(14, Math.floor(left / DAY) - 1) : 14;
  return atWall(`${toWall(new Date(now + days * DAY), zone).slice(0, 10)}T20:00`);
}

export function newCall(ballots: readonly Election[], opens: string | undefined, zone: string, now: number): CallDraft {
  const questions = questionsOf(ballots);
  const marked = questions.filter(({ isMarked }) => isMarked);
  const keepsPlace = ballots.some(({ contests }) => contests.some(({ motion, nominated }) => motion && nominated));
  // Without a mark, a meeting is more likely to want motions, and an election candidates.
  const isMeeting = ballots.every(({ meeting }) => meeting);
  const posts = (marked.length > 0 || keepsPlace || isMeeting ? marked : questions).map(({ post }) => post);
  const motions = keepsPlace || posts.length === 0;
  return {
    deadline: usualDeadline(opens, zone, now),
    supportDeadline: null,
    message: '',
    posts,
    motions,
    rules: {},
    motionRules: null,
  };
}

export const callFrom = (call: NominationCall): CallDraft => ({
  deadline: exactly(call.deadline),
  supportDeadline: call.support_deadline && call.support_deadline !== call.deadline ? exactly(call.support_deadline) : null,
  message: call.message ?? '',
  posts: call.posts ?? [],
  motions: call.motions ?? false,
  rules: call.rules ?? {},
  motionRules: call.motion_rules ?? null,
});

export const callToApi = (draft: CallDraft, zone: string): NominationCall => ({
  deadline: utcOf(draft.deadline, zone) ?? '',
  support_deadline: (draft.supportDeadline && utcOf(draft.supportDeadline, zone)) ?? undefined,
  message: draft.message.trim() || undefined,
  posts: draft.posts,
  motions: draft.motions,
  rules: draft.rules,
  motion_rules: (draft.motions && draft.posts.length > 0 && draft.motionRules) || undefined,
});

export type CallIssue = 'subject' | 'deadline' | 'supportDeadline';

/** Returns what the form can tell by itself. A deadline that has passed may stay as it is. */
export function callIssues(draft: CallDraft, zone: string, now: number): CallIssue[] {
  const timeOf = (moment: Moment): number => Date.parse(utcOf(moment, zone) ?? '');
  const deadline = timeOf(draft.deadline);
  const found: [CallIssue, boolean][] = [
    ['subject', draft.posts.length === 0 && !draft.motions],
    ['deadline', draft.deadline.typed !== null && !(deadline > now)],
    ['supportDeadline', draft.supportDeadline !== null && !(timeOf(draft.supportDeadline) >= deadline)],
  ];
  return found.filter(([, isFound]) => isFound).map(([issue]) => issue);
}
