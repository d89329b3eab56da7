/** Starts the one gateway that all component tests share. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    /** `folder` holds the files of the command line. */
    gateway: { url: string; program: string; folder: string };
  }
}

export default async function startGateway(project: TestProject): Promise<() => Promise<void>> {
  const program = process.env.VOTING_BIN ?? join(project.config.root, '../../target/debug/voting');
  const options = ['--ephemeral', '--port', '0', '--return-url', 'https://club.example/members', '--output', 'json'];
  const child = spawn(program, ['dev', ...options], { stdio: ['ignore', 'pipe', 'inherit'] });
  process.once('exit', () => child.kill('SIGKILL'));
  const ended = once(child, 'exit');
  const url = await new Promise<string>((resolve, reject) => {
    ended.then(
      ([code]) => reject(new Error(`the gateway ended with ${code}`)),
      (cause) => reject(new Error(`cannot start ${program}; build it, or set VOTING_BIN`, { cause })),
    );
    let output = '';
    child.stdout.on('data', (part) => {
      output += part;
      const address = /"url":\s*"(.+?)"/.exec(output)?.[1];
      if (address) resolve(address);
    });
  });
  const folder = mkdtempSync(join(tmpdir(), 'voting-components-'));
  project.provide('gateway', { url, program, folder });
  return async () => {
    child.kill();
    await ended;
    rmSync(folder, { recursive: true });
  };
}
