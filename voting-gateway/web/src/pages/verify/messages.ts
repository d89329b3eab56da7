/**
 * Messages between a verifying worker and its page. The page fetches for the worker, because it has the session. The worker
 * trusts none of the fetched data.
 */
import { Problem, problemFrom } from 'voting-sdk/api/problem';
import type { FetchBytes } from 'voting-sdk/audit/board';
import { type Check, Fault } from 'voting-sdk/audit/fault';
import type { Progress } from 'voting-sdk/audit/everything';

/** The path under which a worker asks its page for the counter. It is no route of the API. */
export const COUNTER_PATH = 'counter';

type SentProblem = Pick<Problem, 'code' | 'status' | 'detail'> & Partial<Pick<Problem, 'translations'>>;

/** A message from the worker to the page. */
type FromWorker<Answer> =
  | { type: 'fetch'; number: number; path: string }
  | { type: 'progress'; progress: Progress }
  | { type: 'answer'; answer: Answer }
  | { type: 'fault'; check: Check; code: string; details: Fault['details']; ballots: string[] }
  | { type: 'problem'; problem: SentProblem };

/** The page's reply to a fetch request. */
export type FetchReply = { number: number; bytes: Uint8Array<ArrayBuffer> | null } | { number: number; problem: SentProblem };

type PageFetch = (path: string) => Promise<Uint8Array<ArrayBuffer> | null>;

const serializeProblem = (error: unknown) => {
  const { code, status, detail, translations } = problemFrom(error);
  return { code, status, detail, translations };
};

/** Lets a worker fetch through its page. */
export class PageFetcher {
  private waiting = new Map<number, { resolve: (bytes: Uint8Array | null) => void; reject: (problem: Problem) => void }>();
  private number = 0;

  readonly fetch: FetchBytes = (path) => {
    this.number += 1;
    const { number } = this;
    postMessage({ type: 'fetch', number, path } satisfies FromWorker<never>);
    return new Promise((resolve, reject) => this.waiting.set(number, { resolve, reject }));
  };

  receive(answer: FetchReply): void {
    const waiting = this.waiting.get(answer.number);
    this.waiting.delete(answer.number);
    if ('bytes' in answer) waiting?.resolve(answer.bytes);
    else waiting?.reject(new Problem(answer.problem));
  }
}

/** Runs a task in the worker, and posts its result or error. */
export async function perform<Answer>(task: () => Promise<Answer>): Promise<void> {
  const post = (message: FromWorker<Answer>): void => postMessage(message);
  try {
    post({ type: 'answer', answer: await task() });
  } catch (error) {
    if (error instanceof Fault) {
      const { check, code, details, ballots } = error;
      post({ type: 'fault', check, code, details, ballots });
    } else post({ type: 'problem', problem: error instanceof Problem ? serializeProblem(error) : { code: 'not_understood', status: 422, detail: String(error) } });
  }
}

/** Sends a task to a worker, serves its fetch requests, and returns its result. */
export function runInWorker<Answer>(worker: Worker, task: object, fetchBytes: PageFetch, onProgress: (progress: Progress) => void): Promise<Answer> {
  return new Promise((resolve, reject) => {
    worker.onerror = (event) => {
      event.preventDefault();
      reject(new Problem({ code: 'not_understood', status: 422, detail: event.message || 'the worker did not start' }));
    };
    worker.onmessage = ({ data }: MessageEvent<FromWorker<Answer>>) => {
      if (data.type === 'fetch') {
        const { number, path } = data;
        const answer = (reply: FetchReply): void => worker.postMessage(reply);
        fetchBytes(path).then((bytes) => answer({ number, bytes }), (error: unknown) => answer({ number, problem: serializeProblem(error) }));
      } else if (data.type === 'progress') onProgress(data.progress);
      else if (data.type === 'answer') resolve(data.answer);
      else if (data.type === 'problem') reject(new Problem(data.problem));
      else {
        const fault = new Fault(data.check, data.code, data.details);
        fault.ballots = data.ballots;
        reject(fault);
      }
    };
    worker.postMessage(task);
  });
}
