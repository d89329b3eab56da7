import { type Casting, isSettled } from './castings.js';
import type { Fate } from './fate.js';

/** What a page knows of one slot. */
export interface Evidence {
  /** Whether this device has a receipt for it, and has verified the last one. */
  isVerified: boolean;
  /** Undefined until the gateway has said. */
  fate: Fate | undefined;
  castings: readonly Casting[];
}

/** Whether a page may show success: it has a verified receipt, and knows nothing against it. */
export function isSuccess({ isVerified, fate, castings }: Evidence): boolean {
  if (!isVerified || (fate !== undefined && fate !== 'counts')) return false;
  // A later ballot whose outcome is open may have replaced this one.
  return castings.every((one) => isSettled(one) && one.state.at !== 'untraced');
}
