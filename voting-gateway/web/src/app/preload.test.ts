import { describe, expect, it, vi } from 'vitest';
import { preload, preloadedOr } from './preload';

describe('a program that was loaded ahead', () => {
  it('is told at once, and others when they are loaded', async () => {
    const [page, use] = [{ default: () => null }, vi.fn()];
    const load = vi.fn(() => Promise.resolve(page));
    const ask = preloadedOr('Page', load);
    expect(await ask()).toBe(page);
    await preload('Page', load());
    void ask().then(use);
    expect(use).toHaveBeenCalledWith(page);
    expect(load).toHaveBeenCalledTimes(2);
  });
});
