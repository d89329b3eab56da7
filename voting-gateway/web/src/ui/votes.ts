/** Shows weights and their sums as the roll has them, with the reader's separators. */
import { createContext, useContext } from 'react';
import { Scale } from 'voting-sdk/api/scale';
import { formatDecimal } from './format';
import { useRegion } from './hooks';

/** The scale of the figures in a part of a page. */
export const ScaleContext = createContext(new Scale());

/** Writes the ledger's units as votes, in the given scale or else in that of the context. */
export function useVotes(given?: Scale) {
  const [around, region] = [useContext(ScaleContext), useRegion()];
  const scale = given ?? around;
  const votes = (units: number | string): string => formatDecimal(scale.text(units), region);
  // A text's own `#` would round to three decimals, so `count` only chooses the plural form.
  return { scale, votes, plural: (units: number) => ({ count: units / scale.one, votes: votes(units) }) };
}
