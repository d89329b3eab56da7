import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { compiled, ROOT } from '../../scripts/catalogues.mjs';

it.each(Object.entries(compiled()))('%s is up to date with the catalogues', (path, text) => {
  expect(readFileSync(join(ROOT, path), 'utf8'), 'run `make english`').toBe(text);
});
