/**
 * Verifies a sealed election's key without trusting the gateway. The context computed from the shown definition and key must be
 * the one that a quorum has certified.
 */
import { Problem } from '../../api/problem.js';
import type { Election } from '../../api/types.js';
import { fromBase64 } from '../../ballot/base64.js';
import { Malformed } from '../../ballot/codec.js';
import { checkElectionWithRefresh } from '../../ballot/election.js';
import type { TrustRootSource } from '../../ballot/finality.js';
import { statutesOf } from '../../ballot/statutes.js';
import { charterContext, decodeCharter, MAX_CHARTER_BYTES, NO_TERMS, SHORT_CEREMONY, type Terms } from '../../sealing/charter.js';
import { ballotContext, contestsOf, electionHash, type Sealing } from '../../sealing/index.js';

export interface CertifiedSealing {
  sealing: Sealing;
  /** The ballots' context. */
  context: string;
  /** How many authorities have signed the certificate, and how many there are. */
  signers: number;
  all: number;
}

const refusal = (code: string, detail = ''): Problem => new Problem({ code, status: 422, detail });

/** Fetches the election's charter, in base64. */
type FetchCharter = () => Promise<string>;

/** An election with a shared key can be verified only with `fetchCharter`. No other needs it. */
export async function verifySealing(
  election: Election,
  proof: string,
  trusted: TrustRootSource,
  isKnownNetwork: (genesis: string) => boolean,
  fetchCharter?: FetchCharter,
): Promise<CertifiedSealing> {
  const sealing = sealingOf(election, await contextOf(election, fetchCharter));
  const check = await checkElectionWithRefresh(proof, trusted);
  if (check.verdict !== 'certified') throw refusal('seal_unproven', check.detail);
  if (!isKnownNetwork(check.genesis)) throw refusal('seal_other_network');
  const isSame = check.electionId === election.id && check.chain === election.chain && check.context === ballotContext(sealing.electionHash);
  if (!isSame) throw refusal('seal_differs');
  return { sealing, context: check.context, signers: check.signers.length, all: check.authorities.length };
}

/** Returns what an election's ballots are sealed with, if its definition has this context. It verifies nothing. */
export function sealingOf(election: Election, context: string | null): Sealing {
  const { id, sealing } = election;
  if (context === null || !sealing) throw refusal('seal_differs', 'the definition cannot be written');
  const { key, ceremony_hash: ceremony, roll_root: roll, authorities } = sealing;
  if (!key || !ceremony || !roll || !authorities) throw refusal('seal_no_key');
  const hash = hashOf({ parameters: { trustees: sealing.trustees.length, threshold: sealing.threshold }, context, key, ceremony, roll_root: roll, authorities });
  if (hash === null) throw refusal('seal_differs');
  const contests = contestsOf(election.contests, statutesOf(election));
  if (!contests) throw refusal('seal_differs', 'a question cannot be sealed');
  return { id, electionHash: hash, key, contests };
}

/**
 * Computes the context of the definition shown, or returns null if this version cannot. The API's election lacks the terms for
 * its key, so its `context` serves as a hint to them. Wrong terms give a context that no quorum has certified.
 */
async function contextOf(definition: Election, fetchCharter?: FetchCharter): Promise<string | null> {
  const under = ({ shortCeremony, sharedKey }: Terms, signed?: Terms): string => {
    return charterContext({ definition, terms: { shortCeremony, sharedKey, ...statutesOf(definition, signed) } }, definition.chain);
  };
  try {
    if ([NO_TERMS, SHORT_CEREMONY].some((terms) => under(terms) === definition.context)) return definition.context;
    const signed = fetchCharter && decodeCharter(fromBase64(await fetchCharter(), MAX_CHARTER_BYTES)).terms;
    return under(signed ?? NO_TERMS, signed);
  } catch (error) {
    if (error instanceof RangeError || error instanceof Malformed) return null;
    throw error;
  }
}

/** Returns H_E, or null if an input is not hexadecimal. */
function hashOf(made: Parameters<typeof electionHash>[0]): string | null {
  try {
    return electionHash(made);
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
