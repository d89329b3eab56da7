// @vitest-environment node
/** The rounds after the close, against a scripted gateway and without waiting. */
import { describe, expect, it } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import { Fault } from 'voting-sdk/audit/fault';
import type { Decrypted } from './device';
import { type Activity, type Duty, type Review, Shift } from './duty';

interface Script {
  /** The gateway's answers on whose turn it is. The page is closed after the last. */
  turns: (Duty | null | Problem)[];
  /** Its refusals of the first entries that are posted. */
  refusals?: (Problem | null)[];
  review?: Partial<Review> | Fault;
  history?: Decrypted[];
  accepts?: boolean;
  hasNoSteps?: boolean;
  /** Its first answers on whether a withdrawal is pending. */
  pending?: (boolean | Problem)[];
}

const CLOSED = new Error('closed');
const refusal = (code: string, status = 409): Problem => new Problem({ code, status });
const EARLIER: Decrypted = { ballotsHash: 'other', ballots: 4, at: '2030-01-01T00:00:00Z' };

/** Returns what the shift did, in order. */
function run(script: Script): Promise<string[]> {
  const { turns, refusals = [], review = {}, history = [], accepts = false, hasNoSteps = false, pending = [] } = script;
  const log: string[] = [];
  let duty: Duty | null = null;
  return new Promise((resolve, reject) => {
    const onActivity = (activity: Activity): void => {
      if (activity.at === 'delayed') log.push(activity.delay);
      if (activity.at === 'tooFew') log.push('too few');
      if (activity.at === 'withdrawal') {
        log.push('withdrawal');
        if (accepts) activity.accept();
      }
      if (activity.at !== 'asking' && activity.at !== 'struck') return;
      log.push(`ask ${activity.at === 'struck' ? activity.at : activity.danger.kind}`);
      if (accepts) activity.accept();
      // A timer fires only after everything that does not wait for the answer.
      else setTimeout(() => resolve(log));
    };
    const shift = new Shift({
      least: 3,
      engine: {
        async verify() {
          log.push('verify');
          if (review instanceof Fault) throw review;
          return { ballots: 5, weight: 5, tests: 0, ballotsHash: 'these', isRestored: false, ...review };
        },
        async steps() {
          const entries = duty === 'mix' ? ['begin', 'part'] : ['shares'];
          return { entries: hasNoSteps ? [] : entries, decrypts: duty === 'decrypt' };
        },
        release: () => undefined,
      },
      line: {
        async post(entry) {
          log.push(entry);
          const refused = refusals.shift();
          if (refused) throw refused;
        },
        pause: async (ms) => void log.push(`${ms / 1_000} s`),
      },
      history: {
        list: () => [...history],
        add(decrypted) {
          log.push(`remember ${decrypted.ballotsHash}`);
          history.push(decrypted);
        },
      },
      async turn() {
        const next = turns.shift();
        if (next === undefined) throw CLOSED;
        if (next instanceof Problem) throw next;
        duty = next;
        return next;
      },
      async isWithdrawalPending() {
        const next = pending.shift() ?? false;
        if (next instanceof Problem) throw next;
        return next;
      },
      onActivity,
      onReview: () => undefined,
      onSent: async () => undefined,
    });
    shift.run().then(
      () => resolve(log),
      (error: unknown) => (error === CLOSED ? resolve(log) : reject(error)),
    );
  });
}

describe('a shift', () => {
  it('mixes, waits for the others without downloading anything, and decrypts', async () => {
    expect(await run({ turns: ['mix', null, null, 'decrypt'] })).toEqual([
      ...['verify', 'begin', 'part'],
      ...['3 s', '3 s'],
      ...['verify', 'remember these', 'shares'],
    ]);
  });

  it('waits for the answer to a withdrawal request without downloading anything', async () => {
    expect(await run({ turns: ['decrypt', 'decrypt', 'decrypt'], pending: [true, true] })).toEqual([
      ...['withdrawal', '3 s', 'withdrawal', '3 s'],
      ...['verify', 'remember these', 'shares'],
    ]);
  });

  it('sends nothing if a withdrawal is requested while it verifies', async () => {
    expect(await run({ turns: ['decrypt'], pending: [false, true] })).toEqual(['verify', 'withdrawal', '3 s']);
  });

  it('decrypts despite a withdrawal request if the trustee says so', async () => {
    expect(await run({ turns: ['decrypt', 'decrypt'], pending: [true, true, true], accepts: true })).toEqual([
      ...['withdrawal', '3 s'],
      ...['verify', 'remember these', 'shares'],
    ]);
  });

  it('keeps its finished work while it cannot ask about withdrawals', async () => {
    const lost = refusal('network', 0);
    expect(await run({ turns: ['decrypt'], pending: [false, lost, lost] })).toEqual([
      ...['verify', 'unreachable', '3 s', 'unreachable', '3 s'],
      ...['remember these', 'shares'],
    ]);
    await expect(run({ turns: ['decrypt'], pending: [false, refusal('forbidden', 403)] })).rejects.toThrow('forbidden');
  });

  it('no longer asks about withdrawals once the trustee has chosen not to wait', async () => {
    const pending = [true, refusal('network', 0)];
    expect(await run({ turns: ['decrypt', 'decrypt'], pending, accepts: true })).toEqual([
      ...['withdrawal', '3 s'],
      ...['verify', 'remember these', 'shares'],
    ]);
  });

  it('offers the same mix again while another trustee is busy, and mixes anew once theirs is done', async () => {
    const refusals = [refusal('mix_busy'), refusal('mix_stale')];
    expect(await run({ turns: ['mix', 'mix'], refusals })).toEqual([
      ...['verify', 'begin', 'busy', '3 s', 'begin', '3 s'],
      ...['verify', 'begin', 'part'],
    ]);
  });

  it('outlasts a lost connection and a lost response', async () => {
    const lost = refusal('network', 0);
    expect(await run({ turns: [lost, 'mix'], refusals: [lost, refusal('duplicate_ballot')] })).toEqual([
      ...['unreachable', '3 s'],
      ...['verify', 'begin', 'unreachable', '3 s', 'begin', 'part'],
    ]);
  });

  it('slows down if the gateway names a duty that the ledger does not have', async () => {
    const log = await run({ turns: Array(6).fill('mix'), hasNoSteps: true });
    expect(log.filter((step) => step !== 'verify')).toEqual(['6 s', '12 s', '24 s', '48 s', '60 s', '60 s']);
  });

  it('ends at a failed check or an unexpected refusal', async () => {
    await expect(run({ turns: ['mix'], review: new Fault('ledger', 'other_network') })).rejects.toThrow('other_network');
    await expect(run({ turns: ['mix'], refusals: [refusal('mix_attempts')] })).rejects.toThrow('mix_attempts');
  });
});

describe('the safeguards', () => {
  it('refuse too few ballots', async () => {
    expect(await run({ turns: ['decrypt'], review: { ballots: 2 } })).toEqual(['verify', 'too few']);
  });

  it('stop after a restore, and before a second set of ballots', async () => {
    expect(await run({ turns: ['decrypt'], review: { isRestored: true } })).toEqual(['verify', 'ask restored']);
    expect(await run({ turns: ['decrypt'], history: [EARLIER] })).toEqual(['verify', 'ask otherBallots']);
  });

  it('show who was struck before anything is mixed or decrypted, and hide no other danger behind that', async () => {
    const review = { strikes: [{ voters: 2, ballots: 1, reason: 'Left the club' }] };
    expect(await run({ turns: ['mix'], review })).toEqual(['verify', 'ask struck']);
    const asked = await run({ turns: ['decrypt'], review, history: [EARLIER], accepts: true });
    expect(asked).toEqual(['verify', 'ask struck', 'ask otherBallots', 'remember these', 'shares']);
  });

  it('ask once on a page, and not about ballots that were decrypted here before', async () => {
    const asked = await run({ turns: ['mix', 'decrypt'], review: { isRestored: true }, accepts: true });
    expect(asked).toEqual(['verify', 'ask restored', 'begin', 'part', 'verify', 'remember these', 'shares']);
    const history = [EARLIER, { ...EARLIER, ballotsHash: 'these' }];
    expect(await run({ turns: ['decrypt'], history })).toEqual(['verify', 'shares']);
  });
});
