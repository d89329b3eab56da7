/** What has become of a recorded ballot. A receipt stays valid when its ballot is replaced, so only a server can say. */
import type { BallotStatus, Schemas } from '../api/types.js';

/** Only `counts` is good news. A later gateway may have further words. */
export type Fate = Schemas['BallotFate'];

/** Reads the fate from a ballot's status. There is none if the gateway does not have the ballot, or is too old to say. */
export function fateOf(status: BallotStatus): Fate | undefined {
  if (status.fate) return status.fate;
  // An older gateway knows only these two.
  if (status.struck) return 'struck';
  return status.replaced_by_paper ? 'replaced-by-paper' : undefined;
}
