// The TypeScript package, built from its sources. Voting with it costs far less than a window for each member.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { WEB } from './harness.mjs';

/** Builds the package in a folder, and imports it. */
export async function loadPackage(folder) {
  const lib = { entry: join(WEB, 'sdk/src/index.ts'), formats: ['es'], fileName: 'index' };
  const outDir = join(folder, 'package');
  await build({ root: WEB, configFile: false, logLevel: 'error', publicDir: false, build: { lib, outDir, minify: false } });
  writeFileSync(join(outDir, 'package.json'), JSON.stringify({ type: 'module' }));
  return import(pathToFileURL(join(outDir, 'index.js')));
}
