/** Tests whether online ballots that stay sealed could have changed what the paper decides (docs/SPEC.md, section 22.6). */
import { questionOf } from '../ballot/statutes.js';
import { seatsOf } from './decide.js';
import { decisionsOf } from './decisions.js';
import type { ElectionReplay } from './election.js';
import type { Report } from './report.js';
import type { Sums } from './selection.js';

/** Withholds each contest where they could. `tally` includes the paper. A contest that is not counted again stays as it is. */
export function withheldIfDecisive(replay: ElectionReplay, tally: readonly Sums[], report: Report | null): Sums[] {
  const checked = [...tally];
  for (const [at, sums] of tally.entries()) {
    // A contest without a result elects nobody, which matters to the later ones.
    if (areDecisive(replay, checked, at, report)) checked[at] = { ...sums, isWithheld: true };
  }
  return checked;
}

function areDecisive(replay: ElectionReplay, tally: readonly Sums[], at: number, report: Report | null): boolean {
  const [unopened, contest, sums] = [replay.unopenedIn(at), replay.rules?.contests[at], tally[at]];
  if (!unopened || !contest || !sums) return false;
  // A motion is rejected whether Against wins or nobody does.
  const compared = questionOf(replay.terms, at).motion ? [0] : [...contest.options.keys()];
  const seats = (trial: Sums): string => {
    const decision = decisionsOf(replay, [...tally.slice(0, at), trial], { report })[at];
    return decision ? compared.map((option) => seatsOf(decision, option)).join() : '';
  };
  const most = unopened.weight * BigInt(Math.max(contest.max_score, 1));
  const allFor = (one: number | null): Sums => ({
    ...sums,
    options: sums.options.map((votes, option) => (option === one ? votes + most : votes)),
    invalid: (sums.invalid ?? 0n) - unopened.weight,
  });
  // The cells for no and for lists follow those of the options.
  const standing = [...sums.options.keys()].filter((option) => !contest.withdrawn.includes(option));
  const counted = seats(sums);
  return [null, ...standing].some((one) => seats(allFor(one)) !== counted);
}
