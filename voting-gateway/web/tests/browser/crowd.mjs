// Members who use the Rust client, played by its example `crowd`. `cargo test` builds that beside the program.
//
//   CROWD_BIN  the example (default: examples/crowd in the folder of VOTING_BIN)
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { VOTING } from './harness.mjs';
import { spawnChild } from './leftovers.mjs';

const CROWD = process.env.CROWD_BIN ?? join(dirname(VOTING), 'examples/crowd');

/** Starts the crowd. `order` has the member with this link take an action, and resolves to the reply. */
export async function startCrowd(url) {
  const child = spawnChild(CROWD, [url], { stdio: ['pipe', 'pipe', 'inherit'] });
  await new Promise((resolve, reject) => {
    child.once('spawn', resolve);
    child.once('error', (cause) => reject(new Error(`cannot start ${CROWD}; build it with: make crowd`, { cause })));
  });
  const waiting = new Map();
  let orders = 0;
  createInterface({ input: child.stdout }).on('line', (line) => {
    const { id, done, error } = JSON.parse(line);
    const { resolve, reject } = waiting.get(id);
    waiting.delete(id);
    if (error === undefined) resolve(done);
    else reject(new Error(error));
  });
  child.once('exit', (code) => {
    if (code !== 0) for (const { reject } of waiting.values()) reject(new Error(`the crowd ended with ${code}`));
  });
  const order = (link, action) =>
    new Promise((resolve, reject) => {
      const id = orders++;
      waiting.set(id, { resolve, reject });
      child.stdin.write(`${JSON.stringify({ id, link, action })}\n`);
    });
  return { order, stop: () => child.stdin.end() };
}
