/** Exponential backoff with full jitter, so that the clients of a failed gateway do not all reconnect at once. */

const MS_MIN = 500;
const MS_MAX = 30_000;

export class Backoff {
  private failures = 0;

  constructor(private readonly random: () => number) {}

  /** Whether nothing has failed since the last good connection. */
  get isFresh(): boolean {
    return this.failures === 0;
  }

  /** Returns the next delay. Its upper bound doubles each time. */
  next(): number {
    const bound = Math.min(MS_MAX, MS_MIN * 2 ** this.failures);
    this.failures += 1;
    return this.random() * bound;
  }

  reset(): void {
    this.failures = 0;
  }
}
