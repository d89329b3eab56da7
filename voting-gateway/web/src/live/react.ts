/**
 * Live updates for components: the state of a channel, and how old it is.
 */
import {
  createContext,
  createElement,
  type ReactNode,
  useContext,
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';

import type { LiveClient, LiveStatus } from './types';

/** Shorter interruptions are not shown. */
const STALE_MS = 3_000;
/** After this long, pages poll over HTTP. */
const LOST_MS = 30_000;

export type LiveMessage = { kind: 'snapshot'; data: unknown } | { kind: 'event'; type: string; data: unknown };

interface LiveError {
  code: string;
  detail: string;
}

interface Staleness {
  /** Disconnected for 3 s: show the age of the data. */
  stale: boolean;
  /** Disconnected for 30 s: poll over HTTP. */
  lost: boolean;
  /** When the data was last current, in Unix milliseconds; undefined while connected. */
  since: number | undefined;
}

export interface LiveState<T> extends Staleness {
  data: T | undefined;
  error?: LiveError;
}

const Context = createContext<LiveClient | null>(null);
const NONE: LiveStatus = { state: 'stopped', since: 0 };

export function LiveProvider({ client, children }: { client: LiveClient; children?: ReactNode }): ReactNode {
  return createElement(Context.Provider, { value: client }, children);
}

/** The state of the connection. */
export function useLiveStatus(): LiveStatus {
  const client = useContext(Context);
  const watch = useMemo(() => (changed: () => void) => client?.onStatus(changed) ?? (() => undefined), [client]);
  return useSyncExternalStore(watch, () => client?.status() ?? NONE);
}

/** Returns how stale the live data is. It is never stale if `wanted` is false. */
function useStaleness(wanted: boolean): Staleness {
  const { state, since } = useLiveStatus();
  const [now, setNow] = useState(since);
  const age = state === 'live' ? 0 : Math.max(0, now - since);
  useEffect(() => {
    if (state === 'live') return;
    const timers = [0, STALE_MS, LOST_MS].map((limit) =>
      setTimeout(() => setNow(Date.now()), since + limit - Date.now()),
    );
    return () => timers.forEach(clearTimeout);
  }, [state, since]);
  if (!wanted) return { stale: false, lost: false, since: undefined };
  return { stale: age >= STALE_MS, lost: age >= LOST_MS, since: state === 'live' ? undefined : since };
}

interface ChannelData<T> {
  /** The source subscription, so that data from a previous channel is never shown. */
  of: object;
  data: T | undefined;
  error?: LiveError;
}

/** Subscribes to a channel, unless it is null, and folds its messages with `reduce`. */
export function useLive<T>(
  channel: string | null,
  reduce: (state: T | undefined, message: LiveMessage) => T,
): LiveState<T> {
  const client = useContext(Context);
  const staleness = useStaleness(channel !== null);
  const subscription = useMemo(() => ({ client, channel }), [client, channel]);
  const [held, setHeld] = useState<ChannelData<T>>({ of: subscription, data: undefined });
  const latest = useRef(reduce);
  useEffect(() => {
    latest.current = reduce;
  });
  useEffect(() => {
    if (!subscription.client || subscription.channel === null) return;
    let current: ChannelData<T> = { of: subscription, data: undefined };
    const show = (next: ChannelData<T>) => {
      current = next;
      setHeld(next);
    };
    const take = (message: LiveMessage) => {
      try {
        show({ of: subscription, data: latest.current(current.data, message) });
      } catch (error) {
        // Data that a page cannot read must not take the page down.
        show({ ...current, error: { code: 'unreadable', detail: String(error) } });
      }
    };
    return subscription.client.subscribe(subscription.channel, {
      snapshot: (data) => take({ kind: 'snapshot', data }),
      event: (type, data) => take({ kind: 'event', type, data }),
      error: (code, detail) => show({ ...current, error: { code, detail } }),
    });
  }, [subscription]);
  const shown: ChannelData<T> = held.of === subscription ? held : { of: subscription, data: undefined };
  return { data: shown.data, ...(shown.error && { error: shown.error }), ...staleness };
}
