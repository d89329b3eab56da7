import { expect, it } from 'vitest';
import { Scale } from './scale.js';

it.each([
  [0, 300, '300'],
  [2, 30_000, '300'],
  [2, 29, '0.29'],
  [3, 1_234, '1.234'],
  [4, 1, '0.0001'],
  [4, 0, '0'],
  [4, Number.MAX_SAFE_INTEGER, '900719925474.0991'],
])('with %i decimals, writes %i as %s and reads it back', (decimals, units, text) => {
  const scale = new Scale(decimals);
  expect([scale.text(units), scale.parse(text), scale.parse(scale.text(units, ','), ',')]).toEqual([text, units, units]);
});

it('never rounds or guesses a figure', () => {
  for (const wrong of ['', 'two', '-1', '1e3', '0.125', '1.250', '1.234,5']) expect(new Scale(2).parse(wrong), wrong).toBeNull();
  expect(new Scale(4).parse('1.250', ',')).toBeNull();
  expect(new Scale(2).parse('120,25')).toBe(12_025);
});

it('scales transfers, but not a count by head', () => {
  expect(Scale.of({ weight_decimals: 2 }).text('12345.50000')).toBe('123.455');
  expect(Scale.of({ weight_decimals: 2 }, { by_head: true }).text(7)).toBe('7');
});

it('finds the scale that a typed weight needs', () => {
  expect(['12', '12,50', '0.0001', '0.00001'].map((typed) => Scale.fitting(typed).decimals)).toEqual([0, 1, 4, 4]);
});
