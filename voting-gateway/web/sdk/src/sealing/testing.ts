/** Test support: the vectors of sealed elections, seeded random bytes, and a ranked contest. */
import { vectors } from '../ballot/testing.js';
import type { SealedContest } from './contest.js';
import { type Random, seededRandom } from './random.js';

export interface SealedVector {
  kind: string;
  name: string;
  [field: string]: unknown;
}

const all = vectors<SealedVector[]>('sealed.json');

export const sealedVectors = <T extends SealedVector>(kind: string): T[] => all.filter((vector) => vector.kind === kind) as T[];

/** The random bytes of a vector's seed. */
export const draws = (seed: string): Random => seededRandom(new TextEncoder().encode(seed));

export const rankedContest = (options: number, change: Partial<SealedContest> = {}): SealedContest => ({
  form: 'ranking',
  options,
  max_value: options,
  min: 1,
  max: options,
  allow_blank: true,
  withdrawn: [],
  equal_ranks: true,
  ...change,
});
