import { describe, expect, it } from 'vitest';
import { requestOf } from '../draft';
import { type FloorMajority, motionOf } from './motion';

const sent = (text: string, majority: FloorMajority = 'simple') => requestOf(motionOf(text, majority, ['For', 'Against']));

describe('a motion from the floor', () => {
  it('has a short text as its title', () => {
    expect(sent(' Buy\tnew clocks \n')).toMatchObject({
      title: 'Buy new clocks',
      text: undefined,
      motion: true,
      majority: 'simple',
      ties: 'fail',
    });
  });

  it('has further lines as its wording', () => {
    expect(sent('Clocks\n\nBuy ten.\nSell two.')).toMatchObject({ title: 'Clocks', text: 'Buy ten.\nSell two.' });
  });

  it.each(['Größere Räume ', '🙂'])('loses nothing of a line that is too long for a title: %s', (part) => {
    const long = part.repeat(100).trim();
    const { title, text } = sent(long);
    expect(new TextEncoder().encode(title).length).toBeLessThanOrEqual(300);
    expect(long.startsWith(title.slice(0, -1))).toBe(true);
    expect(text).toBe(long);
  });

  it('can need a majority of the members present', () => {
    expect(sent('Dissolve', 'twoThirdsPresent').required_majority).toEqual({
      numerator: 2,
      denominator: 3,
      comparison: 'at-least',
      base: 'present',
    });
  });
});
