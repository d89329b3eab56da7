/** The page's handle to the counting worker. The file never leaves the browser. */
import type { Answer, CountOptions, Report, FileSummary } from './protocol';
import type { TaskResult, Task } from './counter';
import program from './program/counter_bg.wasm?url';

/** A phone has memory for several copies of a file this size. The command line accepts larger files. */
export const MAX_FILE_BYTES = 50_000_000;

/** The count was cancelled. */
export class CountCancelled extends Error {}

/** The WebAssembly module, fetched once. */
let fetched: Promise<ArrayBuffer> | null = null;
function fetchProgram(): Promise<ArrayBuffer> {
  fetched ??= fetch(program).then((response) => {
    if (!response.ok) throw new TypeError(`${program}: ${response.status}`);
    return response.arrayBuffer();
  });
  fetched.catch(() => (fetched = null));
  return fetched;
}

interface PendingTask {
  resolve: (answer: string) => void;
  reject: (error: Error) => void;
}

export class CounterClient {
  private worker: Worker | null = null;
  private readonly waiting = new Map<number, PendingTask>();
  private number = 0;

  constructor(readonly file: File) {}

  read(options: CountOptions): Promise<Answer<FileSummary>> {
    return this.request('read', options);
  }

  count(options: CountOptions): Promise<Answer<Report>> {
    return this.request('count', options);
  }

  /** Cancels all pending tasks. The next task starts a new worker. */
  stop(error: Error = new CountCancelled()): void {
    this.worker?.terminate();
    this.worker = null;
    for (const { reject } of this.waiting.values()) reject(error);
    this.waiting.clear();
  }

  private async request<T>(task: 'read' | 'count', options: CountOptions): Promise<Answer<T>> {
    const number = (this.number += 1);
    const answer = new Promise<string>((resolve, reject) => this.waiting.set(number, { resolve, reject }));
    // The race lets `stop` reject at once while the module is still loading.
    const code = await Promise.race([fetchProgram(), answer]);
    const worker = (this.worker ??= this.startWorker(code as ArrayBuffer));
    worker.postMessage({ number, task, options } satisfies Task);
    return JSON.parse(await answer) as Answer<T>;
  }

  private startWorker(code: ArrayBuffer): Worker {
    const worker = new Worker(new URL('./counter.ts', import.meta.url), { type: 'module' });
    worker.onmessage = ({ data }: MessageEvent<TaskResult>) => {
      // A WebAssembly instance is unusable after a failure.
      if ('fault' in data) this.stop(new Error(data.fault));
      else this.waiting.get(data.number)?.resolve(data.answer);
      this.waiting.delete(data.number);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      this.stop(new Error(event.message || 'the worker did not start'));
    };
    worker.postMessage({ file: this.file, program: code } satisfies Task);
    return worker;
  }
}
