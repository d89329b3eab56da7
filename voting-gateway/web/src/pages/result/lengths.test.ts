import { expect, it } from 'vitest';
import { lengthsOf } from './lengths';
import { accountOf } from './testing';

const of = (figures: string[], fields: Parameters<typeof accountOf>[1]) =>
  lengthsOf(accountOf(figures.map((deciding) => ({ deciding })), fields));

it('is a part of all ballots that are not blank, in the roll’s decimals', () => {
  expect(of(['60.00000', '0.00000', '30.5'], { weight: 110, blank: 10 })).toEqual([0.6, 0, 0.305]);
  expect(of(['0.3', '0.1'], { weight: 40, decimals: 2 })).toEqual([0.3 / 0.4, 0.25]);
  expect(of(['0', '0'], {})).toEqual([0, 0]);
});

it('is a part of what shares are of, of the most points, or of the opponents', () => {
  expect(of(['30', '10'], { share_of: 80, weight: 40 })).toEqual([0.375, 0.125]);
  expect(of(['200', '100'], { weight: 9 })).toEqual([1, 0.5]);
  expect(of(['2', '1', '0'], { figure: 'victories', weight: 900 })).toEqual([1, 0.5, 0]);
});
