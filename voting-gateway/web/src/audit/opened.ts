/** Finds a challenged ballot on the ledger by its code, and recomputes its selections from the opening. */
import type { Selection } from '../ballot/ballot';
import { codeOfHash } from '../ballot/code';
import type { DefinedContest } from '../ballot/definition';
import type { Trusted } from '../ballot/finality';
import type { Ask } from './board';
import { chainOf } from './election';
import { parsed, type Tell } from './everything';
import { require } from './fault';
import { replayLedger } from './ledger';
import { relied } from './relied';

export interface OpenedAsked {
  id: string;
  /** The code of the ballot. */
  code: string;
  trusted: Trusted;
}

export interface OpenedBallot {
  genesis: string;
  title: string;
  contests: DefinedContest[];
  /** The selections; or, if the ballot was not challenged, whether it was cast or is unknown. */
  held: Selection[] | 'cast' | 'unknown';
}

export async function openedBallot({ id, code, trusted }: OpenedAsked, ask: Ask, tell: Tell): Promise<OpenedBallot> {
  const { genesis } = await relied(trusted, 'ledger');
  await tell({ check: 'ledger', done: 0, of: 1 });
  const bytes = await ask(`/elections/${id}/bundle?short=true`);
  require(bytes !== null, 'ledger', 'no_bundle');
  const bundle = parsed(bytes);
  // The replay recomputes every challenge, and fails on a wrong opening.
  const expected = { id, genesis, chain: chainOf(genesis, bundle.opening.partition) };
  const { challenged, ballots, definition } = await replayLedger(bundle, expected, (done, of) => tell({ check: 'ledger', done, of }));
  const [, found] = [...challenged].find(([hash]) => codeOfHash(hash) === code) ?? [];
  const isCast = [...ballots.keys()].some((hash) => codeOfHash(hash) === code);
  return { genesis, title: definition?.title ?? '', contests: definition?.contests ?? [], held: found ?? (isCast ? 'cast' : 'unknown') };
}
