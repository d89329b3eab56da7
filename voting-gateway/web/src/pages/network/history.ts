/** Builds the dashboard's history from live frames. All times come from the frames. */
import type { LiveMessage } from '../../live/react';
import type { Block, Health, Status } from './types';

/** Samples kept: two minutes at one a second. */
export const MAX_SAMPLES = 120;
/** Entries of the event log kept. */
export const MAX_ENTRIES = 200;
/** Rates are means over this long, because blocks come in bursts. */
const RATE_MS = 5_000;

/** One second of the network. */
export interface Sample {
  at: number;
  height: number;
  /** Ballots in the blocks that were announced since the sample before. */
  ballots: number;
  /** Whether blocks were missed, so `ballots` is a lower bound. */
  skipped: boolean;
  /** 99th percentile of durable writes of the slowest authority that answers, in microseconds. */
  write: number;
}

export type LogEntry = { id: number; at: number } & (
  | { kind: 'block'; height: number; entries: number; ballots: number; signers: number }
  | { kind: 'health'; name: string; from: Health; to: Health }
  | { kind: 'leader'; name: string; view: number }
);

type NewEntry = LogEntry extends infer E ? (E extends LogEntry ? Omit<E, 'id'> : never) : never;

export interface History {
  status: Status;
  block: Block | undefined;
  samples: readonly Sample[];
  /** Newest first. */
  log: readonly LogEntry[];
  /** The totals collected for the next sample. */
  pending: Pick<Sample, 'ballots' | 'skipped'>;
}

const NOTHING: History['pending'] = { ballots: 0, skipped: false };

function withEntries(log: readonly LogEntry[], added: readonly NewEntry[]): readonly LogEntry[] {
  if (added.length === 0) return log;
  const next = (log[0]?.id ?? 0) + 1;
  const entries = added.map((one, place): LogEntry => ({ ...one, id: next + place }));
  return [...entries.reverse(), ...log].slice(0, MAX_ENTRIES);
}

/** Adds a block, unless it is not newer than the last one. */
function withBlock(history: History, block: Block): History {
  const known = history.block?.height;
  if (known !== undefined && block.height <= known) return history;
  const { height, entries, ballots } = block;
  const added: NewEntry = { kind: 'block', at: Date.parse(block.at), height, entries, ballots, signers: block.signers.length };
  const pending = {
    ballots: history.pending.ballots + ballots,
    skipped: history.pending.skipped || (known !== undefined && height > known + 1),
  };
  return { ...history, block, pending, log: withEntries(history.log, [added]) };
}

function changes(before: Status, after: Status): NewEntry[] {
  const at = Date.parse(after.at);
  const healths = new Map(before.authorities.map(({ name, health }) => [name, health]));
  const added = after.authorities.flatMap(({ name, health }): NewEntry[] => {
    const from = healths.get(name);
    return from === undefined || from === health ? [] : [{ kind: 'health', at, name, from, to: health }];
  });
  const { leader, view } = after;
  if (leader === undefined || view === undefined || leader === before.leader) return added;
  return [...added, { kind: 'leader', at, name: leader, view }];
}

function withSample({ samples, pending }: History, status: Status): readonly Sample[] {
  const at = Date.parse(status.at);
  // The gateway answers with the same figures for a second, and another gateway's clock may be a little behind.
  if (at <= (samples.at(-1)?.at ?? 0)) return samples;
  const writes = status.authorities.flatMap(({ health, write_p99_us }) => (health === 'alive' ? [write_p99_us ?? 0] : []));
  return [...samples, { at, height: status.height, ...pending, write: Math.max(0, ...writes) }].slice(-MAX_SAMPLES);
}

function withStatus(before: History | undefined, status: Status): History {
  if (before === undefined) {
    // The initial block predates the page, so it is not logged.
    const first: History = { status, block: status.block, samples: [], log: [], pending: NOTHING };
    return { ...first, samples: withSample(first, status) };
  }
  const seen = status.block ? withBlock(before, status.block) : before;
  const samples = withSample(seen, status);
  const pending = samples === seen.samples ? seen.pending : NOTHING;
  return { ...seen, status, samples, pending, log: withEntries(seen.log, changes(before.status, status)) };
}

export function reduceNetwork(before: History | undefined, message: LiveMessage): History {
  if (message.kind === 'event' && message.type === 'block' && before !== undefined) {
    return withBlock(before, message.data as Block);
  }
  if (message.kind === 'event' && message.type !== 'network') {
    if (before === undefined) throw new Error(`the channel began with ${message.type}`);
    return before;
  }
  return withStatus(before, message.data as Status);
}

export interface Trend {
  at: number;
  value: number;
}

/** Returns the moving average per second at each sample except the first. */
function rate(samples: readonly Sample[], amount: (from: number, to: number) => number): Trend[] {
  return samples.slice(1).map(({ at }, place) => {
    const to = place + 1;
    let from = place;
    while (from > 0 && at - (samples[from - 1]?.at ?? 0) <= RATE_MS) from -= 1;
    return { at, value: (1_000 * amount(from, to)) / (at - (samples[from]?.at ?? 0)) };
  });
}

export const blockRate = (samples: readonly Sample[]): Trend[] =>
  rate(samples, (from, to) => Math.max(0, (samples[to]?.height ?? 0) - (samples[from]?.height ?? 0)));

export const ballotRate = (samples: readonly Sample[]): Trend[] =>
  rate(samples, (from, to) => samples.slice(from + 1, to + 1).reduce((sum, { ballots }) => sum + ballots, 0));

export const writeTimes = (samples: readonly Sample[]): Trend[] => samples.map(({ at, write }) => ({ at, value: write / 1_000 }));
