/** The little that every ballot must know of a question's own rules. The SDK's module for them loads only with `pages/ruled/`. */
import type { Bylaws } from 'voting-sdk/bylaws/types';

export const ownRulesOf = ({ rules }: { rules?: unknown }): Bylaws => (rules ?? {}) as Bylaws;

/** Whether the rules change how a ballot is filled in. */
export const hasOwnBallot = (of: { rules?: unknown }): boolean => Boolean(ownRulesOf(of).ballot ?? ownRulesOf(of).total_points);

/** Whether a ballot marks more than its options: no votes, or lists. */
export const hasCells = (of: { rules?: unknown }): boolean => /yes-no|strike-outs/.test(ownRulesOf(of).ballot ?? '');
