/** The statements of a ballot's proofs (docs/SPEC.md, 20.2, 21.4 and 30). */
import type { Ciphertext } from '../ballot/sealed.js';
import type { Bound } from '../bylaws/cells.js';
import type { Range } from './contest.js';
import { challenge, type Input, number16, number32 } from './transcript.js';

/** Computes a proof's challenge from its commitments. */
export type Statement = (commitments: readonly string[]) => bigint;

export const optionStatement =
  (ballot: string, contest: number, option: number, high: number, key: string, { alpha, beta }: Ciphertext): Statement =>
  (commitments) => {
    const place: Input[] = [ballot, number16(contest), number16(option), number32(0), number32(high)];
    return challenge('voting/sealed-option/v1', ...place, key, alpha, beta, ...commitments);
  };

export const limitStatement =
  (ballot: string, contest: number, { low, high }: Range, key: string, all: readonly Ciphertext[]): Statement =>
  (commitments) => {
    const place: Input[] = [ballot, number16(contest), number32(low), number32(high), key];
    const points = all.flatMap(({ alpha, beta }) => [alpha, beta]);
    return challenge('voting/sealed-limit/v1', ...place, ...points, ...commitments);
  };

/** `all` are the contest's ciphertexts, of which the statement has those of the bound's cells. */
export const boundStatement =
  (ballot: string, contest: number, index: number, { plus, minus, most }: Bound, key: string, all: readonly Ciphertext[]): Statement =>
  (commitments) => {
    const place: Input[] = [ballot, number16(contest), number16(index), number32(most), key];
    const cellOf = (cell: number): Input[] => [number16(cell), all[cell]?.alpha ?? '', all[cell]?.beta ?? ''];
    const cells = [plus, minus].flatMap((some) => [number16(some.length), ...some.flatMap(cellOf)]);
    return challenge('voting/sealed-bound/v8', ...place, ...cells, ...commitments);
  };

/** That the voter knows the randomness of every ciphertext of a ranking, and so has not copied it. */
export const rankingStatement =
  (ballot: string, contest: number, key: string, all: readonly Ciphertext[]): Statement =>
  (commitments) => {
    const points = all.map(({ alpha, beta }) => alpha + beta).join('');
    return challenge('voting/mixed-ballot/v2', ballot, number16(contest), key, points, commitments.join(''));
  };
