import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Meeting } from './api';
import { follow } from './follow';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Follows a server that gives these heights in turn, where null is a failure. Returns what happened. */
async function run(from: number | undefined, heights: (number | null)[]): Promise<string[]> {
  const running = new AbortController();
  const log: string[] = [];
  const poll = async (after: number | undefined): Promise<Meeting> => {
    log.push(`after ${after}`);
    const height = heights.shift();
    if (height === undefined) running.abort();
    if (height === null) throw new Error('no connection');
    return { height } as Meeting;
  };
  const done = follow(
    {
      poll,
      onAnswer: ({ height }) => log.push(`got ${height}`),
      onFailure: () => log.push('lost'),
      onDoubt: () => log.push('doubt'),
    },
    from,
    running.signal,
  );
  await vi.runAllTimersAsync();
  await done;
  return log;
}

it('waits for the change after each answer, and ignores an answer once it is stopped', async () => {
  expect(await run(3, [5, 9])).toEqual(['after 3', 'got 5', 'after 5', 'got 9', 'after 9']);
});

it('asks without waiting after a failure, and accepts a server that was restored to an earlier height', async () => {
  expect(await run(7, [null, 4])).toEqual(['after 7', 'lost', 'after undefined', 'doubt', 'got 4', 'after 4']);
});

it('suspects a restore if the height falls, even though no request has failed', async () => {
  expect(await run(7, [7, 4])).toEqual(['after 7', 'got 7', 'after 7', 'doubt', 'got 4', 'after 4']);
});
