/** What a verification says about audiences and paper (docs/SPEC.md, section 22). */
import type { ElectionReplay } from './election.js';
import type { Paper } from './paper.js';

export interface AudienceSummary {
  contest: number;
  name: string;
  voters: number;
  /** How many of them have a counted online ballot. */
  answered: number;
  /** Whether they are so few that the question is not decrypted. */
  isWithheld: boolean;
}

export interface PaperSummary {
  /** The voters whom the office has marked as having voted on paper. */
  marked: number;
  isSettled: boolean;
  /** The paper ballots that count. Final from the settlement on, like the next two. */
  counted: number;
  /** Online ballots that gave way to paper. */
  replaced: number;
  /** Paper ballots that gave way to an online one. */
  setAside: number;
  /** The contests whose paper ballots are counted. `tellers` is null until two agree. */
  contests: { contest: number; ballots: number; tellers: [string, string] | null }[];
  /** The contests whose few online ballots stay sealed while the paper is counted. Omitted if there are none, like the next. */
  unopened?: { contest: number; ballots: number }[];
  /** The contests whose paper ballots are in no result, because too few voted online. */
  uncounted?: { contest: number; ballots: number }[];
  /** Present if the whole tally is the tellers', and nothing is decrypted. */
  isAlone?: true;
}

export function statutesSummary(replay: ElectionReplay): { audiences?: AudienceSummary[]; paper?: PaperSummary } {
  const { terms, paper } = replay;
  const audiences = terms.questions.flatMap(({ audience }, contest): AudienceSummary[] => {
    const name = terms.audiences[audience ?? -1];
    if (name === undefined) return [];
    const [voters, answered] = [Number(replay.audiences.sizes[audience ?? -1]?.voters), Number(replay.turnoutOf(contest).voters)];
    return [{ contest, name, voters, answered, isWithheld: replay.isWithheld(contest) }];
  });
  return {
    ...(audiences.length > 0 && { audiences }),
    ...(paper && { paper: { ...paperSummary(paper), ...besideFewOnline(replay, paper) } }),
  };
}

function paperSummary({ marks, counted, twice, contests }: Paper): PaperSummary {
  const setAside = marks.size - counted.length;
  return {
    marked: marks.size,
    isSettled: contests !== null,
    counted: counted.length,
    replaced: twice.size - setAside,
    setAside,
    contests: (contests ?? []).flatMap(({ turnout, agreed, awaitsFigures }, contest) =>
      agreed || awaitsFigures ? { contest, ballots: Number(turnout.voters), tellers: agreed?.tellers ?? null } : [],
    ),
  };
}

function besideFewOnline(replay: ElectionReplay, paper: Paper): Pick<PaperSummary, 'unopened' | 'uncounted' | 'isAlone'> {
  const contests = paper.contests ?? [];
  const unopened = contests.flatMap((_, contest) => {
    const online = replay.unopenedIn(contest);
    return online ? { contest, ballots: Number(online.voters) } : [];
  });
  const uncounted = replay.strandedPaper.map((contest) => ({ contest, ballots: Number(contests[contest]?.turnout.voters) }));
  return {
    ...(unopened.length > 0 && { unopened }),
    ...(uncounted.length > 0 && { uncounted }),
    ...(paper.countsAlone && replay.decryptsNothing && { isAlone: true }),
  };
}
