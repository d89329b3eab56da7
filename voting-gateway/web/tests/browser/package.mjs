// The TypeScript package, built from its sources. Voting with it costs far less than a window for each member.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { WEB } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

let loading;

/** Imports the package. Each worker builds it once. */
export function loadPackage() {
  loading ??= buildAndImport();
  return loading;
}

async function buildAndImport() {
  const { build } = await import('vite');
  const lib = { entry: join(WEB, 'sdk/src/index.ts'), formats: ['es'], fileName: 'index' };
  const outDir = temporaryFolder('package');
  await build({ root: WEB, configFile: false, logLevel: 'error', publicDir: false, build: { lib, outDir, minify: false } });
  writeFileSync(join(outDir, 'package.json'), JSON.stringify({ type: 'module' }));
  return import(pathToFileURL(join(outDir, 'index.js')));
}
