/** The little that every ballot must know of a question's own rules. The rest loads with `pages/ruled/`. */
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';

/** Whether the rules change how a ballot is filled in. */
export const hasOwnBallot = (of: { rules?: unknown }): boolean => Boolean(rulesOf(of).ballot ?? rulesOf(of).total_points);

/** Whether a ballot marks more than its options: no votes, or lists. */
export const hasCells = (of: { rules?: unknown }): boolean => /yes-no|strike-outs/.test(rulesOf(of).ballot ?? '');
