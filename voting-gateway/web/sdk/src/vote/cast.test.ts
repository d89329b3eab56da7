import { describe, expect, it } from 'vitest';
import { Problem } from '../api/problem.js';
import type { BallotStatus, Receipt } from '../api/types.js';
import type { ReceiptCheck, SignedBallot } from '../ballot/index.js';
import { delayOf, isUnderWay, step, type CastEvent, type CastState, type Effect } from './cast.js';

const ballot = { hash: 'aa', electionId: 'e1', bytes: new Uint8Array([1]) } as SignedBallot;
const receipt = { ballot_hash: 'aa', election_id: 'e1', proof: 'p' } as Receipt;
const check = { verdict: 'recorded', ballotHash: 'aa', electionId: 'e1' } as ReceiptCheck;
const offline = new Problem({ code: 'network', status: 0 });
const status = (word: string): BallotStatus => ({ ballot_hash: 'aa', code: 'c', status: word });

function run(events: CastEvent[], from: CastState = { at: 'idle' }): { state: CastState; effects: Effect['do'][] } {
  let state = from;
  const effects: Effect['do'][] = [];
  for (const event of events) {
    const [next, done] = step(state, event);
    state = next;
    effects.push(...done.map((effect) => effect.do));
  }
  return { state, effects };
}

const prepared: CastEvent[] = [{ type: 'review' }, { type: 'prepared', ballot }];
const confirmed: CastEvent[] = [...prepared, { type: 'confirm' }];

describe('casting', () => {
  it('goes from review to recorded', () => {
    const { state, effects } = run([...confirmed, { type: 'answered', cast: { outcome: 'recorded', receipt } }, { type: 'verified', check }]);
    expect(state.at).toBe('recorded');
    expect(effects).toEqual(['prepare', 'forget', 'save', 'send', 'verify', 'storeReceipt', 'clear']);
  });

  it('sends nothing without the decision', () => {
    const failed: CastEvent[] = [{ type: 'review' }, { type: 'prepareFailed', problem: offline }];
    const without: CastEvent[][] = [prepared, [...failed, { type: 'checkAgain' }, { type: 'prepared', ballot }], [...prepared, { type: 'checkAgain' }]];
    for (const events of without) expect(run(events).effects).not.toContain('send');
  });

  it('sends a ballot that was confirmed before it could be signed, or says why not', () => {
    const { state } = run([{ type: 'confirm' }, { type: 'prepareFailed', problem: offline }]);
    expect(delayOf(state)).toBe('unsent');
    expect(run([{ type: 'checkAgain' }, { type: 'checkAgain' }, { type: 'prepared', ballot }], state).effects).toEqual(['prepare', 'forget', 'save', 'send']);
    const problem = new Problem({ code: 'wrong_phase', status: 409 });
    expect(run([{ type: 'checkAgain' }, { type: 'prepareFailed', problem }], state).state).toEqual({ at: 'unsent', problem });
  });

  it('calls a ballot unsent only if the device was offline at every attempt', () => {
    const failed = (isOffline: boolean): CastEvent => ({ type: 'sendFailed', problem: offline, offline: isOffline });
    const again: CastEvent[] = [{ type: 'checkAgain' }, { type: 'status', status: status('unknown') }];
    const after = (...events: CastEvent[]) => delayOf(run([...confirmed, ...events]).state);
    expect(after(failed(true), { type: 'checkAgain' }, { type: 'statusFailed', problem: offline })).toBe('unsent');
    expect(after(failed(true), ...again, failed(true))).toBe('unsent');
    expect(after(failed(true), ...again, failed(false))).toBe('unknown');
    expect(after(failed(false), ...again, failed(true))).toBe('unknown');
  });

  it('never sends a ballot whose seal was tested', () => {
    const opened: CastEvent[] = [...prepared, { type: 'test' }, { type: 'opened', tested: { held: [], test: null, holds: true } }];
    expect(run(opened)).toMatchObject({ state: { at: 'tested' }, effects: ['prepare', 'open'] });
    const failing: CastEvent[] = [...prepared, { type: 'test' }, { type: 'openFailed', problem: offline }];
    for (const before of [opened, failing, [...prepared, { type: 'test' } as CastEvent]]) {
      for (const type of ['confirm', 'checkAgain', 'review'] as const) {
        const { state, effects } = run([...before, { type }, { type: 'confirm' }]);
        expect(effects).not.toContain('send');
        expect(['opening', 'tested']).toContain(state.at);
      }
    }
    // Only another ballot can be cast.
    const again = run([...opened, { type: 'again' }, { type: 'prepared', ballot }, { type: 'confirm' }]);
    expect(again.effects).toEqual(['prepare', 'open', 'prepare', 'forget', 'save', 'send']);
    expect(run([...failing, { type: 'again' }]).effects).toEqual(['prepare', 'open', 'prepare']);
    for (const events of [opened, failing]) expect(run(events).state).not.toHaveProperty('ballot');
    expect(run([...prepared, { type: 'test' }, { type: 'test' }]).effects).toEqual(['prepare', 'open']);
  });

  it('sends once however often one presses', () => {
    const { effects } = run([...confirmed, { type: 'confirm' }, { type: 'confirm' }]);
    expect(effects.filter((effect) => effect === 'send')).toHaveLength(1);
  });

  it('does not know without an answer, and asks before it sends the same bytes again', () => {
    const { state } = run([...confirmed, { type: 'sendFailed', problem: offline }]);
    expect(state).toMatchObject({ at: 'unknown', checking: false });
    expect(run([{ type: 'checkAgain' }, { type: 'checkAgain' }], state).effects).toEqual(['askStatus']);
    const again = run([{ type: 'checkAgain' }, { type: 'status', status: status('unknown') }], state);
    expect(again.effects).toEqual(['askStatus', 'send']);
    expect(again.state).toMatchObject({ at: 'sending', ballot });
    expect(run([{ type: 'checkAgain' }, { type: 'status', status: status('final') }], state).effects).toEqual(['askStatus', 'fetchReceipt']);
    expect(run([{ type: 'checkAgain' }, { type: 'statusFailed', problem: offline }], state).state).toMatchObject({ at: 'unknown', checking: false });
  });

  it('takes a late answer for what it is', () => {
    const { state } = run([...confirmed, { type: 'late' }]);
    expect(state.at).toBe('unknown');
    expect(run([{ type: 'answered', cast: { outcome: 'recorded', receipt } }, { type: 'verified', check }], state).state.at).toBe('recorded');
  });

  it('stays pending for as long as the gateway holds the ballot, and keeps asking', () => {
    const { state } = run([...confirmed, { type: 'answered', cast: { outcome: 'pending' } }, { type: 'late' }]);
    expect(state).toMatchObject({ at: 'unknown', pending: true });
    expect(run([{ type: 'checkAgain' }], state)).toMatchObject({ state: { pending: true }, effects: ['askStatus'] });
    const after = (event: CastEvent) => run([{ type: 'checkAgain' }, event], state);
    expect(after({ type: 'status', status: status('pending') }).state).toEqual(state);
    expect(after({ type: 'status', status: status('final') }).effects.at(-1)).toBe('fetchReceipt');
    expect(after({ type: 'status', status: status('unknown') }).effects.at(-1)).toBe('send');
    expect(after({ type: 'statusFailed', problem: offline }).state).not.toHaveProperty('pending');
  });

  it('tells refused from recorded before', () => {
    const conflict = (ballotHash: string) => new Problem({ code: 'already_voted', status: 409, ballotHash });
    expect(run([...confirmed, { type: 'sendFailed', problem: conflict('bb') }])).toMatchObject({ state: { at: 'refused' } });
    expect(run([...confirmed, { type: 'sendFailed', problem: conflict('aa') }]).effects.at(-1)).toBe('fetchReceipt');
    const refused = run([...confirmed, { type: 'status', status: { ...status('refused'), reason_code: 'just_closed' } }]);
    expect(refused.state).toMatchObject({ at: 'refused', problem: { code: 'just_closed' } });
    expect(refused.effects.at(-1)).toBe('clear');
  });

  it('keeps the translations of a refusal that it learns of from the status', () => {
    const translations = { de: 'Eine Option wurde zurückgezogen.' };
    const refused = run([...confirmed, { type: 'status', status: { ...status('refused'), translations } }]);
    expect(refused.state).toMatchObject({ at: 'refused', problem: { translations } });
  });

  it('believes no proof that does not hold', () => {
    const answered: CastEvent[] = [...confirmed, { type: 'answered', cast: { outcome: 'recorded', receipt } }];
    for (const bad of [{ ...check, verdict: 'invalid' }, { ...check, ballotHash: 'bb' }, { ...check, electionId: 'e2' }] as ReceiptCheck[]) {
      const { state, effects } = run([...answered, { type: 'verified', check: bad }]);
      expect(state.at).toBe('unproven');
      expect(effects).not.toContain('clear');
    }
  });

  it('takes up a ballot of before by asking first', () => {
    expect(run([{ type: 'resume', ballot }])).toMatchObject({ state: { at: 'unknown', checking: true }, effects: ['askStatus'] });
    expect(run([...prepared, { type: 'resume', ballot }]).state.at).toBe('prepared');
  });

  it('warns about leaving only while a ballot is under way', () => {
    expect(isUnderWay(run(prepared).state)).toBe(false);
    expect(isUnderWay(run(confirmed).state)).toBe(true);
    expect(isUnderWay(run([...confirmed, { type: 'late' }]).state)).toBe(true);
    expect(isUnderWay(run([...confirmed, { type: 'sendFailed', problem: new Problem({ code: 'just_closed', status: 409 }) }]).state)).toBe(false);
  });
});
