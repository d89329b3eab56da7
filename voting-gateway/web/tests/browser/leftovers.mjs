// Processes and folders that end with this process at the latest, even if a test fails or hangs before it can remove them.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const children = new Set();
const folders = [];

process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  // A process that was just killed may still add a file.
  for (const folder of folders) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
});

/** Takes the arguments of `spawn`. */
export function spawnChild(program, args, options) {
  const child = spawn(program, args, options);
  child.once('spawn', () => children.add(child));
  child.once('exit', () => children.delete(child));
  return child;
}

export function temporaryFolder(name) {
  const folder = mkdtempSync(join(tmpdir(), `voting-${name}-`));
  folders.push(folder);
  return folder;
}
