import { expect, it } from 'vitest';
import { splitLinks } from './splitLinks';

it('finds the links of a text, and leaves the rest as it is', () => {
  const text = 'Open (https://vote.example.org/vote/1#ABC-DEF), or javascript:alert(1).\nhttp://localhost:8000/app/check';
  expect(splitLinks(text).map((part) => part.text).join('')).toBe(text);
  expect(splitLinks(text).filter((part) => part.isLink).map((part) => part.text)).toEqual([
    'https://vote.example.org/vote/1#ABC-DEF',
    'http://localhost:8000/app/check',
  ]);
});
