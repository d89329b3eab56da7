import { describe, expect, it } from 'vitest';
import { BASE, HOME, scopedName, pathAbove } from './basePath';

describe('where the gateway is reached', () => {
  it('is above the folder of the programs', () => {
    expect(pathAbove('https://vote.example.org/assets/index-1.js')).toBe('');
    expect(pathAbove('https://example.org/voting/assets/index-1.js')).toBe('/voting');
    expect(pathAbove('https://example.org/assets/a/assets/index-1.js?x')).toBe('/assets/a');
  });

  it('keeps the names of what browsers have stored at the root of a host', () => {
    expect([BASE, HOME, scopedName('voting.link')]).toEqual(['', location.origin, 'voting.link']);
  });
});
