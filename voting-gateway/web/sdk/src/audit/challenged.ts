/** Finds a challenged ballot on the ledger by its code, and recomputes its selections from the opening. */
import type { Selection } from '../ballot/ballot.js';
import { codeOfHash } from '../ballot/code.js';
import type { DefinedContest } from '../ballot/definition.js';
import type { TrustRoot } from '../ballot/finality.js';
import { questionOf } from '../ballot/statutes.js';
import type { Bylaws } from '../bylaws/types.js';
import type { FetchBytes } from './board.js';
import { chainOf } from './election.js';
import { parseBundle, type OnProgress } from './everything.js';
import { require } from './fault.js';
import { replayLedger } from './ledger.js';
import { trustedEpochs } from './trust.js';

export interface ChallengeRequest {
  id: string;
  /** The code of the ballot. */
  code: string;
  trusted: TrustRoot;
}

export interface ChallengedBallot {
  genesis: string;
  title: string;
  contests: (DefinedContest & { motion?: true; rules?: Bylaws })[];
  /** The selections; or, if the ballot was not challenged, whether it was cast or is unknown. */
  held: Selection[] | 'cast' | 'unknown';
}

export async function findChallengedBallot({ id, code, trusted }: ChallengeRequest, fetchBytes: FetchBytes, onProgress: OnProgress): Promise<ChallengedBallot> {
  const { genesis } = await trustedEpochs(trusted, id, 'ledger');
  await onProgress({ check: 'ledger', done: 0, of: 1 });
  const bytes = await fetchBytes(`/elections/${id}/bundle?short=true`);
  require(bytes !== null, 'ledger', 'no_bundle');
  const bundle = parseBundle(bytes);
  // The replay recomputes every challenge, and fails on a wrong opening.
  const expected = { id, genesis, chain: chainOf(genesis, bundle.opening.partition) };
  const { challenged, ballots, definition, terms } = await replayLedger(bundle, expected, (done, of) => onProgress({ check: 'ledger', done, of }));
  const [, found] = [...challenged].find(([hash]) => codeOfHash(hash) === code) ?? [];
  const isCast = [...ballots.keys()].some((hash) => codeOfHash(hash) === code);
  const contests = (definition?.contests ?? []).map((contest, at) => ({
    ...contest,
    ...(questionOf(terms, at).motion && { motion: true as const }),
    ...(terms.bylaws && { rules: terms.bylaws[at] }),
  }));
  return { genesis, title: definition?.title ?? '', contests, held: found ?? (isCast ? 'cast' : 'unknown') };
}
