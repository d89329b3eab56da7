import { vi } from 'vitest';

/** Retries `check` until it no longer throws. The limit is generous, so that only a fault reaches it on a busy machine. */
export const eventually = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { interval: 25, timeout: Number(process.env.VOTING_WAIT_MS ?? 60_000) });
