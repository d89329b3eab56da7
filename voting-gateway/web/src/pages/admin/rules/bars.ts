/** Reads a number or a share as the library does (`share_text.rs`). Both are tested against the same examples. */
import { MAX_TERM } from 'voting-sdk/api/limits';

export const COMPARISONS = ['at least', 'more than'] as const;
export type Comparison = (typeof COMPARISONS)[number];

/** The rules hold a number in 32 bits. */
const MAX_NUMBER = 2 ** 32 - 1;

export interface ReadBar {
  /** Undefined unless the text states it. */
  comparison?: Comparison;
  /** The text without its comparison and its spaces. */
  figure: string;
  above: number;
  /** Undefined for a number. */
  below?: number;
}

/** Reads `40`, `1/3`, `2.5%` or `two-thirds` as a numerator and, for a share, a denominator. */
function termsOf(figure: string): [number, number?] {
  if (/^two-?thirds$/.test(figure)) return [2, 3];
  const [, whole, decimals = ''] = /^(\d*)(?:[.,](\d*))?%$/.exec(figure) ?? [];
  if (whole || decimals) return [Number(`${whole}${decimals}`), 10 ** (decimals.length + 2)];
  const [, above, below] = /^(\d+)(?:\/(\d+))?$/.exec(figure) ?? [];
  return below === undefined ? [Number(above)] : [Number(above), Number(below)];
}

export function readBar(text: string): ReadBar | undefined {
  const plain = text
    .toLowerCase()
    .replace(/\s/g, '')
    .replace(/^simple$/, '>1/2');
  const [, atLeast, moreThan, figure = ''] = /^(?:(>=|≥|at-least-|atleast)|(>|more-than-|morethan))?(.*)$/.exec(plain) ?? [];
  const [above, below] = termsOf(figure);
  const fits = below === undefined ? above <= MAX_NUMBER : above <= MAX_TERM && below >= 1 && below <= MAX_TERM;
  if (!fits) return undefined;
  if (moreThan) return { comparison: 'more than', figure, above, below };
  return { comparison: atLeast ? 'at least' : undefined, figure, above, below };
}
