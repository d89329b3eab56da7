/** Checks a selection against a contest's cells and bounds (docs/SPEC.md, section 30). */
import { checkSelection } from '../audit/selection.js';
import type { BallotSelection } from '../ballot/ballot.js';
import type { DefinedContest } from '../ballot/definition.js';
import { allBounds, type Bound, cells, holds, type RuledContest } from './cells.js';

/** Returns the first bound that marks or scores break. */
export function brokenBound(selection: BallotSelection, contest: RuledContest): Bound | undefined {
  if (selection === 'blank') return undefined;
  const values: number[] = [];
  if ('marks' in selection) for (const cell of selection.marks) values[cell] = 1;
  if ('scores' in selection) for (const [cell, points] of selection.scores) values[cell] = points;
  return allBounds(contest).find((bound) => !holds(bound, values));
}

/** Returns the ledger's code for what is wrong with a selection of cells, or null if it is valid. */
export const checkUnderRules = (selection: BallotSelection, contest: DefinedContest & RuledContest): string | null =>
  checkSelection(selection, cells(contest)) ?? (brokenBound(selection, contest) ? 'overvote' : null);
