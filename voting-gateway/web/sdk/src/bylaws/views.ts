/** Which ballots a condition is about, and in which unit (docs/SPEC.md, section 30). */
import type { Base, Bylaws, Condition } from './types.js';

/** Some of a contest's ballots, in one unit. Each view is added up apart from the contest's own sums. */
export interface View {
  among: string | undefined;
  isByHead: boolean;
  /** Whether the votes are needed, and not only who voted. */
  hasSums: boolean;
}

/** Whether a condition is measured for each option, which drops out if it fails. Otherwise the whole contest fails. */
export const isPerOption = ({ measure }: Condition): boolean => measure === 'votes' || measure === 'above-default';

/** Whether it depends on what the ballots say. */
export const needsBallots = ({ measure }: Condition): boolean => measure !== 'turnout' && measure !== 'attendance';

/** Returns what the fraction is a fraction of, or null if the bar is a number. */
export function baseOf({ measure, needs, of }: Condition): Base | null {
  if (!needs.includes('/')) return null;
  return of ?? (measure === 'votes' ? 'cast' : measure === 'above-default' ? 'for-and-against' : 'entitled');
}

/** `isByHead` is about the contest, here and below. */
export const countsHeads = (condition: Condition, isByHead: boolean): boolean =>
  condition.by ? condition.by === 'heads' : isByHead || !needsBallots(condition);

/** Returns the view that has a condition's figure, or null if the contest's own figures do. Every view knows how many heads voted. */
export function viewOf(condition: Condition, isByHead: boolean): View | null {
  const hasSums = needsBallots(condition);
  const view = { among: condition.among, isByHead: countsHeads(condition, isByHead) && (hasSums || isByHead), hasSums };
  return view.among !== undefined || view.isByHead !== isByHead ? view : null;
}

export const areAlike = (one: View, other: View): boolean => one.among === other.among && one.isByHead === other.isByHead;

/** Returns the views that the conditions need, in the order in which they first do. */
export function viewsOf({ conditions = [] }: Bylaws, isByHead: boolean): View[] {
  const views: View[] = [];
  for (const view of conditions.flatMap((condition) => viewOf(condition, isByHead) ?? [])) {
    const known = views.find((other) => areAlike(other, view));
    if (known) known.hasSums ||= view.hasSums;
    else views.push(view);
  }
  return views;
}
