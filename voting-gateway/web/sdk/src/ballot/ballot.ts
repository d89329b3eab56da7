/**
 * Builds and signs ballots (docs/SPEC.md, section 10). A ballot binds selections to one election, key and sequence
 * number. Sealed elections use the same format, with selections that `../sealing` has encrypted.
 */
import { isAbsent } from './absent.js';
import { concat, encode } from './codec.js';
import { contextOf, type ShownDefinition } from './definition.js';
import {
  type BallotContent,
  ballotContent,
  MAX_BALLOT_BYTES,
  parseSignedBallot,
  type Selection,
  type SignedBallot,
  SKIPPED,
  TAG,
} from './format.js';
import { digestParts, tagged } from './hash.js';
import type { VoterKey } from './key.js';

export type { BallotContent, BallotSelection, Selection, SignedBallot } from './format.js';
export { ballotContent, parseSignedBallot, ranking } from './format.js';

/** The election and sequence number that a ballot is bound to. */
export interface BallotContext {
  electionId: string;
  /** `context` of the election, in hexadecimal. */
  context: string;
  /** `chain` of the election, in hexadecimal. */
  chain: string;
  /** 1 for the first ballot; higher for each that replaces an earlier one. */
  sequence: number;
  /** The definition shown to the voter. If given, `context` must match it. Only its questions with an audience can be absent. */
  definition?: ShownDefinition;
}

/** Why no ballot could be made. */
export class BallotError extends Error {
  override readonly name = 'BallotError';

  constructor(
    readonly code: 'invalid_context' | 'wrong_context' | 'invalid_selection' | 'too_large',
    detail: string,
  ) {
    super(detail);
  }
}

const MAX_CONTESTS = 50;

/** Makes a ballot and signs it. Options may be named in any order; the order of ranks is kept. */
export async function makeBallot(
  context: BallotContext,
  key: VoterKey,
  selections: Selection[],
): Promise<SignedBallot> {
  await checkContext(context);
  if (selections.length < 1 || selections.length > MAX_CONTESTS) {
    throw new BallotError(
      'invalid_selection',
      `${selections.length} selections, there must be one for each of 1 to ${MAX_CONTESTS} contests`,
    );
  }
  return signBallot(
    {
      election: context.electionId,
      context: context.context,
      voter: key.publicKey,
      sequence: context.sequence,
      selections: selections.map((one, at) => (isAbsent(one) && context.definition?.contests[at]?.audience ? one : canonical(one))),
    },
    key,
  );
}

/** Returns the bytes that the voter signs. */
export const signedBytes = (content: BallotContent): Uint8Array<ArrayBuffer> => tagged(TAG, ballotContent, content);

/** Signs a ballot. `key` must be the key that the content names. */
export async function signBallot(content: BallotContent, key: VoterKey): Promise<SignedBallot> {
  if (content.voter !== key.publicKey)
    throw new BallotError('invalid_context', 'the ballot is made for another key than the one that signs it');
  const bytes = encode(ballotContent, content);
  if (bytes.length > MAX_BALLOT_BYTES)
    throw new BallotError('too_large', `${bytes.length} bytes, at most ${MAX_BALLOT_BYTES} are allowed`);
  const signature = await key.sign(signedBytes(content));
  return parseSignedBallot(concat(bytes, signature), new Date().toISOString());
}

/** Hash of the ledger's entry that casts a signed ballot. */
export function entryHash(signedBallot: Uint8Array): Promise<string> {
  return digestParts('voting/entry/v1', Uint8Array.of(2), signedBallot);
}

async function checkContext({ electionId, context, chain, sequence, definition }: BallotContext): Promise<void> {
  const hexadecimal = (text: string, bytes: number) => text.length === 2 * bytes && /^[0-9a-f]*$/.test(text);
  if (!hexadecimal(electionId, 16) || !hexadecimal(context, 32) || !hexadecimal(chain, 32)) {
    throw new BallotError(
      'invalid_context',
      'election, context and chain are 32, 64 and 64 lower-case hexadecimal digits',
    );
  }
  if (!Number.isInteger(sequence) || sequence < 1 || sequence > 0xffff_ffff) {
    throw new BallotError('invalid_context', `the sequence is ${sequence}, it must be a whole number from 1`);
  }
  if (!definition) return;
  if (definition.id !== electionId || (await contextOf(definition, chain)) !== context) {
    throw new BallotError('wrong_context', 'the ballot would be bound to another election than the one shown');
  }
}

/** Returns the canonical form of a selection. */
function canonical(value: Selection): Selection {
  if (value === 'blank') return value;
  if ('marks' in value) return { marks: sortedOptions(value.marks) };
  if ('scores' in value) {
    const scores = [...value.scores].sort(([one], [other]) => one - other);
    sortedOptions(scores.map(([option]) => option));
    if (!scores.every(([, points]) => isU16(points)))
      throw new BallotError('invalid_selection', 'a score is no whole number');
    return { scores };
  }
  sortedOptions(value.ranking.flat());
  return { ranking: value.ranking.map(sortedOptions) };
}

/** Sorts option indices, and checks that they are valid and distinct. */
function sortedOptions(named: number[]): number[] {
  const ascending = [...named].sort((one, other) => one - other);
  if (ascending.length === 0)
    throw new BallotError('invalid_selection', 'nothing is named; blank is written as blank, and no rank is skipped');
  if (!ascending.every((option) => isU16(option) && option < SKIPPED))
    throw new BallotError('invalid_selection', 'an option is no place');
  if (ascending.some((option, at) => option === ascending[at - 1]))
    throw new BallotError('invalid_selection', 'an option is named twice');
  return ascending;
}

function isU16(value: number): boolean {
  return Number.isInteger(value) && value >= 0 && value <= 0xffff;
}
