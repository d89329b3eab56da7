/** Verifies the proofs of sealed ballots, adds them up, and verifies the decryption. */
import { codeOfHash } from '../ballot/code.js';
import type { DefinedContest, Definition } from '../ballot/definition.js';
import { asked } from '../bylaws/asked.js';
import { cells } from '../bylaws/cells.js';
import { BallotRefusal, verifyBatch } from '../sealing/index.js';
import { combine, type Decryption, DecryptionError, verifyParts, PartialRefusal } from '../sealing/decrypt.js';
import { Aggregate } from '../sealing/tally.js';
import { weightIn, weightOf } from './audiences.js';
import type { ElectionReplay, ElectionKeys } from './election.js';
import { Fault, require } from './fault.js';
import type { MixedContest } from './mixes.js';
import { addUp, type Sums } from './selection.js';
import { furtherOf } from './tallied.js';

/** Ballots per batch. Larger batches are hardly faster, and progress is reported between them. */
const BATCH = 16;

/** Verifies every ballot, including replaced ones, and adds up those that count. */
export async function addUpSealed(replay: ElectionReplay, { sealing }: ElectionKeys, onDone: (done: number, of: number) => Promise<void>): Promise<Aggregate> {
  const aggregate = new Aggregate(sealing.electionHash, sealing.contests, replay.skipped);
  const entitlements = new Map(replay.voted.map(({ counted, entitlement }) => [counted?.hash, entitlement]));
  const all = [...replay.ballots];
  for (let at = 0; at < all.length; at += BATCH) {
    const batch = all.slice(at, at + BATCH);
    const verdicts = verifyBatch(sealing, batch.map(([, ballot]) => ballot));
    for (const [place, [hash]] of batch.entries()) {
      const verdict = verdicts[place];
      if (verdict instanceof BallotRefusal) throw new Fault('seals', verdict.code, { ballot: codeOfHash(hash) });
      const entitlement = entitlements.get(hash);
      if (verdict && entitlement) aggregate.add(verdict, weightOf(entitlement), (index) => weightIn(replay.sumAt(index), entitlement));
    }
    await onDone(Math.min(at + BATCH, all.length), all.length);
  }
  return aggregate;
}

/** Verifies and combines the partial decryptions. Returns null below the threshold. */
export function decryptionOf(replay: ElectionReplay, { trustees, sealing }: ElectionKeys, { threshold, min_ballots: least }: NonNullable<Definition['sealing']>, aggregate: Aggregate): Decryption | null {
  try {
    const { good, refused } = verifyParts(trustees, aggregate, replay.parts);
    for (const refusal of refused) throw refusal;
    return good.length < threshold ? null : combine(threshold, sealing.contests, aggregate, good, least);
  } catch (error) {
    if (error instanceof PartialRefusal) throw new Fault('decryption', error.code, { trustee: error.trustee });
    if (error instanceof DecryptionError) throw new Fault('decryption', error.code, { detail: error.message });
    throw error;
  }
}

/** Converts decrypted totals and rankings to the form that open ballots give. */
export function sumsOf(definition: Definition, replay: ElectionReplay, { totals }: Pick<Decryption, 'totals'>, mixed: readonly MixedContest[] = []): Sums[] {
  return tallyBy(definition, replay, (contest, at) => {
    const mix = mixed.find((one) => one.contest === at);
    if (mix) return sumsOfRows(contest, mix);
    const { options } = contest;
    const { voters: ballots, weight } = replay.turnoutOf(at);
    if (replay.skipped.has(at)) return { options: options.map(() => 0n), ballots, weight, blank: 0n, invalid: weight, isWithheld: replay.isWithheld(at) };
    const all = totals[at] ?? [];
    return { options: all.slice(0, options.length), ballots, weight, blank: all[options.length] ?? 0n };
  });
}

/** Returns each contest's sums with its further ones. `sumAt` gets a contest's cells, and the index of the sum. */
export const tallyBy = ({ contests }: Definition, replay: ElectionReplay, sumAt: (cells: DefinedContest, index: number) => Sums): Sums[] =>
  contests.map((contest, at) => {
    const own = cells(asked(contest, replay.terms, at));
    const further = furtherOf(replay.tallied, at).map((index) => (replay.sumAt(index).hasVotes ? sumAt(own, index) : undefined));
    return { ...sumAt(own, at), ...(further.length > 0 && { further }) };
  });

function sumsOfRows(contest: DefinedContest, { rows, selections }: MixedContest): Sums {
  require(selections !== null, 'decryption', 'mix_unfinished');
  const valid = selections.flatMap((selection) => (selection ? [{ weight: 1n, selection }] : []));
  return { ...addUp(contest, valid), ballots: BigInt(rows), weight: BigInt(rows), invalid: BigInt(rows - valid.length) };
}
