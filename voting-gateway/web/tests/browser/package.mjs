// The TypeScript package, built from its sources. Voting with it costs far less than a window for each member.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { WEB } from './harness.mjs';
import { temporaryFolder } from './leftovers.mjs';

let building;

/** Returns the folder with the package's `index.js`. Each worker builds it once. */
export function packageFolder() {
  building ??= buildPackage();
  return building;
}

/** Imports the package. */
export const loadPackage = async () => import(pathToFileURL(join(await packageFolder(), 'index.js')));

async function buildPackage() {
  const { build } = await import('vite');
  const lib = { entry: join(WEB, 'sdk/src/index.ts'), formats: ['es'], fileName: 'index' };
  const outDir = temporaryFolder('package');
  await build({ root: WEB, configFile: false, logLevel: 'error', publicDir: false, build: { lib, outDir, minify: false } });
  writeFileSync(join(outDir, 'package.json'), JSON.stringify({ type: 'module' }));
  return outDir;
}
