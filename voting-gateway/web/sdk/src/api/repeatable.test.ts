import { expect, it, vi } from 'vitest';
import { Problem } from './problem.js';
import { repeatable } from './repeatable.js';

it('a call keeps its key for as long as its outcome is unknown', async () => {
  const keys: string[] = [];
  let status = 200;
  const send = repeatable(async (headers, _text: string) => {
    keys.push(headers['Idempotency-Key']);
    if (status !== 200) throw new Problem({ code: 'any', status });
  });
  const calls = [
    [0, 'a'],
    [503, 'a'],
    [200, 'b'],
    [200, 'a'],
    [409, 'a'],
    [0, 'a'],
  ] as const;
  for (const [answer, text] of calls) {
    status = answer;
    await send(text).catch(() => null);
  }
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
  await send('a').catch(() => null);
  clock.mockRestore();
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 0, 2, 0, 4, 5, 6]);
});
