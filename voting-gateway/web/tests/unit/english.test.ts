import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { compiled, ROOT } from '../../scripts/english.mjs';

it.each(Object.entries(compiled()))('%s has the English of the catalogue', (path, text) => {
  expect(readFileSync(join(ROOT, path), 'utf8'), 'run `make english`').toBe(text);
});
