/** The error type of all requests, identified by a stable `code`. */
import type { LineError } from './types.js';

/** Codes that the client adds to those of the API. */
type LocalCode = 'network' | 'timed_out' | 'not_understood' | 'client_fault';

interface ProblemFields {
  code: string;
  status: number;
  title?: string;
  detail?: string;
  requestId?: string;
  /** Seconds after which to try again. */
  retryAfter?: number;
  lines?: LineError[];
  recordedAt?: string;
  ballotHash?: string;
  field?: string;
  limit?: number;
  translations?: Record<string, string>;
}

export class Problem extends Error {
  readonly code: string;
  /** HTTP status; 0 if no response arrived. */
  readonly status: number;
  readonly title: string;
  readonly detail: string;
  readonly requestId: string | undefined;
  readonly retryAfter: number | undefined;
  readonly lines: LineError[];
  readonly recordedAt: string | undefined;
  readonly ballotHash: string | undefined;
  /** The path of the field that makes an election invalid, such as `contests[0].title`. */
  readonly field: string | undefined;
  /** The most that the field may have: bytes of UTF-8 for a text, items for a list, or else its value. */
  readonly limit: number | undefined;
  /** The reason in whole sentences, by language. Many refusals that organisers get have it; `detail` stands in for a missing language. */
  readonly translations: Record<string, string> | undefined;

  constructor(fields: ProblemFields) {
    super(fields.detail ?? fields.title ?? fields.code);
    this.name = 'Problem';
    this.code = fields.code;
    this.status = fields.status;
    this.title = fields.title ?? '';
    this.detail = fields.detail ?? '';
    this.requestId = fields.requestId;
    this.retryAfter = fields.retryAfter;
    this.lines = fields.lines ?? [];
    this.recordedAt = fields.recordedAt;
    this.ballotHash = fields.ballotHash;
    this.field = fields.field;
    this.limit = fields.limit;
    this.translations = fields.translations;
  }

  /** Whether no response arrived, so the outcome of the request is unknown. */
  get isUnanswered(): boolean {
    return this.status === 0 && this.code !== ('client_fault' satisfies LocalCode);
  }

  /** Whether the same request may succeed later. */
  get isTransient(): boolean {
    return this.status === 0 || this.status === 408 || this.status === 429 || this.status >= 500;
  }
}

const text = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

/** Reads `Retry-After`, which is a number of seconds or a date. */
export function retrySeconds(header: string | null, now: number = Date.now()): number | undefined {
  if (header === null) return undefined;
  if (/^\d+$/.test(header.trim())) return Number(header);
  const at = Date.parse(header);
  return Number.isNaN(at) ? undefined : Math.max(0, Math.ceil((at - now) / 1000));
}

/** Converts an error response. The body may be anything, because a proxy may have sent it. */
export function problemOf(response: Response, body: unknown): Problem {
  const fields = typeof body === 'object' && body !== null ? (body as Record<string, unknown>) : {};
  return new Problem({
    code: text(fields.code) ?? 'not_understood',
    status: response.status,
    title: text(fields.title) ?? response.statusText,
    detail: text(fields.detail),
    requestId: text(fields.request_id) ?? response.headers.get('x-request-id') ?? undefined,
    retryAfter: retrySeconds(response.headers.get('retry-after')),
    lines: Array.isArray(fields.errors) ? (fields.errors as LineError[]) : [],
    recordedAt: text(fields.recorded_at),
    ballotHash: text(fields.ballot_hash),
    field: text(fields.field),
    limit: typeof fields.limit === 'number' ? fields.limit : undefined,
    translations: fields.translations as Record<string, string> | undefined,
  });
}

function convert(error: unknown, otherwise: LocalCode): Problem {
  if (error instanceof Problem) return error;
  const name = error instanceof Error ? error.name : '';
  const code: LocalCode =
    name === 'TimeoutError' || name === 'AbortError' ? 'timed_out' : name === 'SyntaxError' ? 'not_understood' : otherwise;
  return new Problem({ code, status: 0, detail: error instanceof Error ? error.message : String(error) });
}

/** Converts an error of sending a request or of receiving its response. Only the place tells these from a fault in the code. */
export const networkProblem = (error: unknown): Problem => convert(error, 'network');

/** How browsers and Node word the failure of a download that is not ours to watch, such as that of a module. */
const NOT_LOADED = /failed to fetch|fetch failed|imported module|module script|to preload/i;

/** Converts any error. One that is not known to come from the network is a `client_fault`. */
export const problemFrom = (error: unknown): Problem => convert(error, NOT_LOADED.test(String(error)) ? 'network' : 'client_fault');
