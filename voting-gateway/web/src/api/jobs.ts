/** Requests with a list or a file, which the gateway carries out in the background if they take long. */
import { problemOf } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import { HOME } from '../basePath';

type Job = Schemas['Job'];
type Send = (request: Request) => Promise<Response>;

const LONG_PATHS = /\/(copy|files|members|polls|(late-)?voters|roll\/(fill|remove))(\/preview)?$/;
/** The time between two looks at a job is its age divided by this, so that noticing its end adds little to a short wait. */
const POLL_DIVISOR = 20;
const POLL_MS_MIN = 50;
const POLL_MS_MAX = 400;
/** A job is given up if no gateway has reported on it for this long. The gateway itself ends one that makes no progress. */
const SILENCE_MS = 90_000;

/** The completed part of the latest job, from 0 to 1, or null while it is unknown. */
let share: number | null = null;
export const jobShare = (): number | null => share;

export const isLong = (request: Request): boolean => request.method === 'POST' && LONG_PATHS.test(new URL(request.url).pathname);

/** Sends a long request, and waits for as long as the gateway works on it. */
export async function sendPatiently(request: Request, send: Send): Promise<Response> {
  request.headers.set('prefer', 'respond-async');
  const response = await send(request);
  if (response.status !== 202) return response;
  try {
    const { status, body } = await follow((await response.json()) as Job, send);
    return new Response(body, { status, headers: { 'content-type': 'application/json' } });
  } finally {
    share = null;
  }
}

async function follow(first: Job, send: Send): Promise<Schemas['JobResponse']> {
  let job = first;
  const started = Date.now();
  let heard = started;
  while (!job.response) {
    share = job.of > 0 ? job.done / job.of : null;
    const pause = Math.min(Math.max((Date.now() - started) / POLL_DIVISOR, POLL_MS_MIN), POLL_MS_MAX);
    await new Promise((resolve) => setTimeout(resolve, pause));
    const next = await look(job.id, send);
    if (next !== null) [job, heard] = [next, Date.now()];
    else if (Date.now() - heard > SILENCE_MS) throw new DOMException('no gateway reports on the job', 'TimeoutError');
  }
  return job.response;
}

/** Returns null after a failure that may pass. */
async function look(id: string, send: Send): Promise<Job | null> {
  const response = await send(new Request(`${HOME}/jobs/${id}`)).catch(() => null);
  if (response === null) return null;
  const body: unknown = await response.json().catch(() => null);
  if (response.ok) return body as Job | null;
  const problem = problemOf(response, body);
  if (problem.isTransient) return null;
  throw problem;
}
