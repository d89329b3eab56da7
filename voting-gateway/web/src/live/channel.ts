/**
 * The state of one channel: its listeners and position. It decides when to subscribe, but sends nothing itself.
 *
 * Listeners share one subscription. A late listener needs a snapshot, so the channel subscribes again and all listeners receive
 * it.
 *
 * A snapshot is accepted even below the last position: the new gateway may lag, or the network may have been recreated. Only
 * events must be above the last position.
 */
import type { ChannelFrame } from './frames';
import { isAfter, type Position } from './position';

export interface Listener {
  snapshot(data: unknown, pos: string): void;
  event(type: string, data: unknown, pos: string): void;
  error?(code: string, detail: string): void;
}

/** Whether a channel's positions are valid only within one connection. */
const hasLocalPositions = (name: string): boolean => name === 'network' || name.startsWith('ballot:');
/** Frames sent before a gap was noticed may arrive for this long. After that, request a snapshot. */
const GAP_MS_MAX = 5_000;

/** The longest `id` that a gateway accepts. */
const MAX_ID = 64;

export class Channel {
  /** A listener is `ready` once it has received a snapshot. */
  private readonly listeners = new Map<Listener, { ready: boolean }>();
  private last: Position | null = null;
  private subscribed = false;
  private snapshotComing = false;
  private gapSince: number | null = null;

  constructor(readonly name: string) {}

  /** The request id. A ballot channel's name is too long, but its end, the hash, is unique. */
  get id(): string {
    return this.name.slice(-MAX_ID);
  }

  get isEmpty(): boolean {
    return this.listeners.size === 0;
  }

  get isSubscribed(): boolean {
    return this.subscribed;
  }

  join(listener: Listener): void {
    this.listeners.set(listener, { ready: false });
  }

  leave(listener: Listener): void {
    this.listeners.delete(listener);
  }

  /** Whether a `subscribe` frame must be sent. */
  get needsSubscribe(): boolean {
    return !this.subscribed || (!this.snapshotComing && !this.allReady);
  }

  /** Marks the channel as subscribed. Returns the position to resume from, or null to request a snapshot. */
  markSubscribed(): Position | null {
    const after = this.resumePosition;
    this.subscribed = true;
    this.snapshotComing ||= after === null;
    return after;
  }

  /** The position to resume from; null if any listener needs a snapshot. */
  get resumePosition(): Position | null {
    return this.allReady ? this.last : null;
  }

  /** Handles a frame. Returns whether to subscribe again. */
  handleFrame(frame: Exclude<ChannelFrame, { t: 'error' }>, now: number): boolean {
    if (frame.t === 'reset') {
      this.last = null;
      this.snapshotComing = true;
      return false;
    }
    if (frame.t === 'snapshot') {
      this.snapshotComing = false;
      for (const state of this.listeners.values()) state.ready = true;
      this.advance(frame.pos, (listener) => listener.snapshot(frame.data, frame.pos.text));
      return false;
    }
    // Skip duplicates, and events that the pending snapshot will cover.
    if (!this.last || !isAfter(frame.pos, this.last)) return false;
    if (isAfter(frame.prev, this.last)) return this.handleGap(now);
    this.advance(frame.pos, (listener) => listener.event(frame.type, frame.data, frame.pos.text));
    return false;
  }

  /** Handles a refused subscription. Returns whether to retry at once with a snapshot. */
  handleRefusal(code: string, detail: string): boolean {
    this.subscribed = false;
    this.snapshotComing = false;
    if (code === 'invalid_cursor' && this.last) {
      this.last = null;
      return true;
    }
    notifyAll(this.listeners.keys(), (listener) => listener.error?.(code, detail));
    return false;
  }

  /** The connection is gone; positions remain. */
  disconnected(): void {
    this.subscribed = false;
    this.snapshotComing = false;
    this.gapSince = null;
    if (hasLocalPositions(this.name)) this.last = null;
  }

  /** Drops the position, because the data may belong to another account. */
  forget(): void {
    this.disconnected();
    this.last = null;
  }

  private get allReady(): boolean {
    return [...this.listeners.values()].every(({ ready }) => ready);
  }

  private advance(pos: Position, notify: (listener: Listener) => void): void {
    this.last = pos;
    this.gapSince = null;
    const ready = [...this.listeners].filter(([, state]) => state.ready);
    notifyAll(
      ready.map(([listener]) => listener),
      notify,
    );
  }

  /** Handles missed events: resume from the last position, and request a snapshot if the gap persists. */
  private handleGap(now: number): boolean {
    if (this.gapSince !== null && now - this.gapSince < GAP_MS_MAX) return false;
    if (this.gapSince !== null) this.last = null;
    this.gapSince = now;
    this.subscribed = false;
    return true;
  }
}

/** Notifies every listener, then rethrows the first error. */
function notifyAll(listeners: Iterable<Listener>, notify: (listener: Listener) => void): void {
  const failures: unknown[] = [];
  for (const listener of [...listeners]) {
    try {
      notify(listener);
    } catch (error) {
      failures.push(error);
    }
  }
  if (failures.length > 0) throw failures[0];
}
