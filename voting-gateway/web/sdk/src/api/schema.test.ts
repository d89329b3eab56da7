import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

it('the typed client is that of openapi.json (`npm run generate`)', () => {
  const cwd = fileURLToPath(new URL('../../../generator', import.meta.url));
  const checked = spawnSync('npm', ['run', 'generate', '--', '--check'], { cwd, encoding: 'utf8' });
  expect(checked.status, checked.stdout + checked.stderr).toBe(0);
});
