/** Maps Redis hash slots to the shards that serve them. */
import type { Shard } from './types';

export const SLOTS = 16_384;

interface Segment {
  first: number;
  last: number;
  /** Index of the shard; null if the slots are not served. */
  shard: number | null;
}

/** A shard serves where one of its masters is online. */
const serves = ({ servers }: Shard): boolean => servers.some(({ role, health }) => role === 'master' && health === 'online');

/** Returns all slot ranges in order, including gaps. */
export function segmentsOf(shards: readonly Shard[]): Segment[] {
  const served = shards
    .flatMap((shard, place) =>
      shard.slots.map(([first = 0, last = first]): Segment => ({ first, last, shard: serves(shard) ? place : null })),
    )
    .sort((a, b) => a.first - b.first);
  const segments: Segment[] = [];
  let next = 0;
  for (const segment of served) {
    if (segment.first > next) segments.push({ first: next, last: segment.first - 1, shard: null });
    segments.push(segment);
    next = segment.last + 1;
  }
  if (next < SLOTS) segments.push({ first: next, last: SLOTS - 1, shard: null });
  return segments;
}
