import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Receipt } from '../api/types.js';
import type { ReceiptCheck, SignedBallot } from '../ballot/index.js';
import { CastRun } from './run.js';

const ballot = { hash: 'aa', electionId: 'e1' } as SignedBallot;
const receipt = { ballot_hash: 'aa', election_id: 'e1', proof: 'p' } as Receipt;
const check = { verdict: 'recorded', ballotHash: 'aa', electionId: 'e1' } as ReceiptCheck;

/** Casts a ballot that is recorded at once. Returns the states that a page gets to see. */
async function castWith(clear: () => Promise<void>) {
  const run = new CastRun({
    prepare: async () => ballot,
    open: vi.fn(),
    forget: vi.fn(),
    save: async () => undefined,
    clear,
    send: async () => ({ outcome: 'recorded', receipt }),
    status: vi.fn(),
    receipt: vi.fn(),
    verify: async () => check,
    storeReceipt: vi.fn(),
  });
  const seen: string[] = [];
  run.subscribe(() => seen.push(run.current().at));
  for (const type of ['review', 'confirm'] as const) {
    run.dispatch({ type });
    await vi.advanceTimersByTimeAsync(0);
  }
  return seen;
}

describe('a recorded ballot', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('is reported only once the wallet no longer holds it as unsent', async () => {
    const seen = await castWith(() => new Promise((resolve) => setTimeout(resolve, 500)));
    expect(seen.at(-1)).toBe('verifying');
    await vi.advanceTimersByTimeAsync(500);
    expect(seen.slice(-2)).toEqual(['verifying', 'recorded']);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('is reported if the wallet fails', async () => {
    const seen = await castWith(() => Promise.reject(new Error('full')));
    expect(seen.at(-1)).toBe('recorded');
  });

  it('is reported if the wallet never answers', async () => {
    const seen = await castWith(() => new Promise(() => undefined));
    await vi.runAllTimersAsync();
    expect(seen.at(-1)).toBe('recorded');
  });
});
