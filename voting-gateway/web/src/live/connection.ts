/**
 * One socket: sends `hello`, respects the rate limit, renews the token and detects a dead peer. Browsers do not expose WebSocket
 * pings, so it uses the protocol's `ping` frame.
 */
import { type ChannelFrame, type ClientFrame, parseFrame, writeFrame } from './frames';

export interface Timers {
  setTimeout(run: () => void, ms: number): unknown;
  clearTimeout(handle: unknown): void;
}

export const browserTimers: Timers = {
  setTimeout: (run, ms) => setTimeout(run, ms),
  clearTimeout: (handle) => clearTimeout(handle as ReturnType<typeof setTimeout>),
};

export interface ConnectionSeams {
  now(): number;
  timers: Timers;
  token(): Promise<string | null>;
}

interface ConnectionEvents {
  /** Builds the first frame when the socket opens. */
  hello(): ClientFrame;
  welcome(): void;
  frame(frame: ChannelFrame): void;
  /** Called once, unless the client closed. `lastKnown` is the time of the last contact, `token` the last token sent. */
  ended(code: number, lastKnown: number, token: string | null): void;
}

/** The gateway answers hello within milliseconds, and gives up on a silent client after 5 s. */
const WELCOME_MS_MAX = 10_000;
/** Send a ping after this much silence. */
const QUIET_MS_MAX = 20_000;
/** Timeout for the pong. */
const PONG_MS_MAX = 10_000;
/** Delay before retrying a failed token renewal. */
const TOKEN_RETRY_MS = 5_000;
/** A gateway disconnects at more than 20 frames a second. */
const FRAMES_A_SECOND = 15;
const SECOND_MS = 1_000;

export class Connection {
  private live = false;
  private closed = false;
  private lastReceived: number;
  private watch: unknown;
  private pacing: unknown = null;
  private renewal: unknown;
  private readonly waiting: ClientFrame[] = [];
  private readonly sentAt: number[] = [];

  constructor(
    private readonly socket: WebSocket,
    private token: string | null,
    private readonly seams: ConnectionSeams,
    private readonly events: ConnectionEvents,
  ) {
    this.lastReceived = seams.now();
    this.watch = seams.timers.setTimeout(() => this.end(0), WELCOME_MS_MAX);
    socket.onopen = () => this.send(events.hello());
    socket.onmessage = ({ data }: MessageEvent<unknown>) => this.receive(data);
    socket.onclose = ({ code }) => {
      this.lastReceived = seams.now();
      this.end(code);
    };
  }

  send(frame: ClientFrame): void {
    this.waiting.push(frame);
    this.flush();
  }

  /** Finds out whether the gateway is still there: the machine may have slept, or changed its network. */
  probe(): void {
    if (!this.live) return;
    if (this.seams.now() - this.lastReceived > QUIET_MS_MAX + PONG_MS_MAX) this.end(0);
    else this.ping();
  }

  /** Closes the socket without calling `ended`. */
  close(): void {
    this.closed = true;
    const { timers } = this.seams;
    for (const timer of [this.watch, this.pacing, this.renewal]) timers.clearTimeout(timer);
    this.socket.onopen = this.socket.onmessage = this.socket.onclose = null;
    this.socket.close();
  }

  private end(code: number): void {
    if (this.closed) return;
    this.close();
    this.events.ended(code, this.lastReceived, this.token);
  }

  private receive(data: unknown): void {
    this.lastReceived = this.seams.now();
    if (this.live) this.watchFor(QUIET_MS_MAX, () => this.ping());
    const frame = parseFrame(data);
    if (!frame || frame.t === 'pong') return;
    if (frame.t === 'token_expiring') {
      this.seams.timers.clearTimeout(this.renewal);
      this.renew();
    } else if (frame.t !== 'welcome') {
      this.events.frame(frame);
    } else if (!this.live) {
      this.live = true;
      this.watchFor(QUIET_MS_MAX, () => this.ping());
      this.events.welcome();
    }
  }

  private ping(): void {
    this.watchFor(PONG_MS_MAX, () => this.end(0));
    this.send({ t: 'ping' });
  }

  private watchFor(ms: number, then: () => void): void {
    this.seams.timers.clearTimeout(this.watch);
    this.watch = this.seams.timers.setTimeout(then, ms);
  }

  /** Retries until there is a new token, and sends it. Otherwise the gateway disconnects when the old one expires. */
  private renew(): void {
    const retry = () => {
      if (!this.closed) this.renewal = this.seams.timers.setTimeout(() => this.renew(), TOKEN_RETRY_MS);
    };
    this.seams.token().then((token) => {
      if (token === this.token) retry();
      else if (token !== null && !this.closed) this.authenticate(token);
    }, retry);
  }

  private authenticate(token: string): void {
    this.token = token;
    this.send({ t: 'auth', token });
  }

  private flush(): void {
    const now = this.seams.now();
    while (this.sentAt[0] !== undefined && this.sentAt[0] <= now - SECOND_MS) this.sentAt.shift();
    while (this.waiting.length > 0 && this.sentAt.length < FRAMES_A_SECOND) {
      const [frame] = this.waiting.splice(0, 1);
      if (frame) this.socket.send(writeFrame(frame));
      this.sentAt.push(now);
    }
    if (this.waiting.length === 0 || this.pacing !== null) return;
    this.pacing = this.seams.timers.setTimeout(
      () => {
        this.pacing = null;
        this.flush();
      },
      (this.sentAt[0] ?? now) + SECOND_MS - now,
    );
  }
}
