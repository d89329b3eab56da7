/**
 * The worker that parses and counts a file. Terminating it cancels the count.
 *
 * Its content security policy forbids all connections, so the page passes it the WebAssembly module.
 */
import type { CountOptions } from './protocol';
import init, { Opened } from './program/counter';

/** The first message carries the file and the module. */
export type Task = { file: File; program: ArrayBuffer } | { number: number; task: 'read' | 'count'; options: CountOptions };
export type TaskResult = { number: number; answer: string } | { number: number; fault: string };

let opened: Promise<Opened> = Promise.reject(new Error('no file'));
opened.catch(() => undefined);

async function open(file: File, program: ArrayBuffer): Promise<Opened> {
  const [bytes] = await Promise.all([file.arrayBuffer(), init({ module_or_path: program })]);
  return new Opened(file.name, new Uint8Array(bytes));
}

async function perform({ number, task, options }: Extract<Task, { task: string }>): Promise<TaskResult> {
  try {
    return { number, answer: (await opened)[task](JSON.stringify(options)) };
  } catch (error) {
    return { number, fault: String(error) };
  }
}

addEventListener('message', ({ data }: MessageEvent<Task>) => {
  if ('file' in data) {
    opened = open(data.file, data.program);
    opened.catch(() => undefined); // each task reports the error
  } else void perform(data).then((done) => postMessage(done));
});
