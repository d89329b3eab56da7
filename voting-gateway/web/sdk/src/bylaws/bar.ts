/** The figure that a condition asks for: a number, or an exact fraction (docs/SPEC.md, section 30). */
import type { Bar } from './types.js';

export interface BarTerms {
  comparison: 'more than' | 'at least';
  numerator: number;
  /** Null for a fixed number. */
  denominator: number | null;
}

/** Reads the one form in which the API writes a bar. Throws a `RangeError` for any other text. */
export function termsOfBar(bar: Bar): BarTerms {
  const [, comparison, numerator, denominator] = /^(more than|at least) (\d+)(?:\/(\d+))?$/.exec(bar) ?? [];
  if (!comparison) throw new RangeError('not a number or a share');
  return {
    comparison: comparison as BarTerms['comparison'],
    numerator: Number(numerator),
    denominator: denominator ? Number(denominator) : null,
  };
}

export const barOf = ({ comparison, numerator, denominator }: BarTerms): Bar =>
  `${comparison} ${numerator}${denominator === null ? '' : `/${denominator}`}`;

/** Returns the least figure that clears a bar. A fixed number ignores the `base`. */
export function needed(bar: Bar, base: bigint): bigint {
  const terms = termsOfBar(bar);
  return clear(terms, BigInt(terms.numerator) * (terms.denominator === null ? 1n : base), true);
}

/** Like {@link needed}, for a fraction of the square root of `base`, which is not rounded. */
export function neededOfRoot(bar: Bar, base: bigint): bigint {
  const terms = termsOfBar(bar);
  const square = BigInt(terms.numerator) * BigInt(terms.numerator) * base;
  let root = square;
  // Newton's method falls to the root, rounded down.
  while (root * root > square) root = (root + square / root) / 2n;
  return clear(terms, root, root * root === square);
}

/** `part` is the bar times its denominator, rounded down unless it `isExact`. */
function clear({ comparison, denominator }: BarTerms, part: bigint, isExact: boolean): bigint {
  const whole = BigInt(denominator || 1);
  return comparison === 'at least' && isExact ? (part + whole - 1n) / whole : part / whole + 1n;
}
