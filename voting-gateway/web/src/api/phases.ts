/** The phases of an election. The OpenAPI description has them as plain strings, so they are listed here. */

/** In chronological order, which is also their order in canonical bytes. */
export const PHASES = ['draft', 'ready', 'scheduled', 'open', 'closed', 'tallied', 'published', 'cancelled'] as const;
export type Phase = (typeof PHASES)[number];

/** Returns a phase's position in `PHASES`, or -1 if it is unknown. */
export const phaseIndex = (phase: string): number => PHASES.findIndex((known) => known === phase);

/** Whether an election is not published yet. */
export const isDraft = (phase: string): boolean => phase === 'draft' || phase === 'ready';

/** Whether voting has ended or was cancelled. */
export const isOver = (phase: string): boolean => phaseIndex(phase) >= phaseIndex('closed');

/** Whether an election is cancelled. It then has no turnout and no result. */
export const isCancelled = (phase: string): boolean => phase === 'cancelled';
