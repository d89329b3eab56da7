import { expect, it } from 'vitest';
import { barSlip } from './slips';

it.each([
  [undefined, ['at least 40', 'at least 1 / 3', 'at least 2,5 %', 'at least 100%', 'more than 0']],
  ['figure', ['at least a third', 'at least 1/', 'at least 1/0', 'at least 0.5', 'at least %', 'at least -1']],
  ['aboveAll', ['at least 4/3', 'at least 101%', 'more than 1/1']],
  ['zero', ['at least 0', 'at least 0%']],
])('finds the slip %s in a quorum', (slip, bars) => expect(bars.map(barSlip)).toEqual(bars.map(() => slip)));
