import { expect, it } from 'vitest';
import { weightIn } from './weight';

const SHARES = { my_weight: 70, roll_weight: 100, roll_size: 3 };

it('is measured against those who may answer the question', () => {
  expect(weightIn(SHARES, {})).toEqual({ own: 70, all: 100 });
  expect(weightIn(SHARES, { audience: { name: 'Founders', voters: 2, weight: 90 } })).toEqual({ own: 70, all: 90 });
  expect(weightIn({ ...SHARES, my_weight: 1 }, {})).toEqual({ own: 1, all: 100 });
  expect(weightIn(SHARES, { by_head: true })).toBe('byHead');
});

it('is not mentioned if all votes are equal, or to someone who has none', () => {
  expect(weightIn({ my_weight: 1, roll_weight: 3, roll_size: 3 }, {})).toBeNull();
  expect(weightIn(SHARES, {}, false)).toBeNull();
  expect(weightIn({ roll_weight: 100, roll_size: 3 }, {})).toBeNull();
});
