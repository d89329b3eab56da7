import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readBar } from './bars';
import { barOf } from './controls';

const examples: [string, string | null][] = JSON.parse(readFileSync('../../voting-core/files/tests/shares.json', 'utf8'));

function meaningOf(text: string): string | null {
  const read = readBar(text);
  if (!read) return null;
  return `${read.comparison ?? 'at least'} ${read.above}${read.below === undefined ? '' : `/${read.below}`}`;
}

it.each(examples)('reads “%s” as the library does', (text, meaning) => {
  expect(meaningOf(text)).toBe(meaning);
  expect(meaningOf(barOf('at least', text))).toBe(meaning);
});
