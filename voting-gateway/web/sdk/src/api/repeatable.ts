/** Idempotency keys, which make it safe to repeat a call whose outcome is unknown. */
import { problemFrom } from './problem.js';

/** After this long, the same call is meant as a new one. The gateway keeps a response for a little longer. */
const RETRY_MS = 600_000;

/** `crypto.randomUUID` would need HTTPS. */
export const newKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-');

/**
 * Gives `send` the header `Idempotency-Key`. If a call gets no answer or a 5xx, the next one with the same arguments has the same
 * key, so the gateway does nothing twice. The arguments are compared as JSON.
 */
export function repeatable<Arguments extends unknown[], Result>(
  send: (headers: { 'Idempotency-Key': string }, ...args: Arguments) => Promise<Result>,
): (...args: Arguments) => Promise<Result> {
  const unsettled = new Map<string, { key: string; at: number }>();
  return async (...args) => {
    for (const [call, { at }] of unsettled) if (Date.now() - at > RETRY_MS) unsettled.delete(call);
    const call = JSON.stringify(args);
    const attempt = unsettled.get(call) ?? { key: newKey(), at: Date.now() };
    unsettled.set(call, attempt);
    const result = await send({ 'Idempotency-Key': attempt.key }, ...args).catch((error: unknown) => {
      const { status } = problemFrom(error);
      // These two say nothing about an earlier attempt.
      if (status >= 400 && status < 500 && status !== 408 && status !== 429) unsettled.delete(call);
      throw error;
    });
    unsettled.delete(call);
    return result;
  };
}
