/**
 * The pure state machine for casting one ballot: an event goes in, the next state and its effects come out.
 *
 *                ┌──── confirmed earlier ────┐
 *   idle ─▶ preparing ─▶ prepared ─confirm─▶ sending ─▶ verifying ─▶ recorded
 *            │    ▲         │                 │  ▲           └─────▶ unproven
 *            ▼    │         ▼                 ▼  │
 *    unprepared,  │      opening            unknown ─▶ refused
 *      unsent     └─ tested ◀┘
 *
 * Preparing signs the ballot, after encrypting it in a sealed election. It needs the gateway, so it is repeated until that answers.
 * Nothing is sent without `confirm`. Retries resend the same bytes, which count once. A missing response means `unknown`, never
 * `refused`. Of a tested ballot only the code is kept. Its signature is gone before it is opened, so nobody can cast it.
 */
import { Problem } from '../api/problem.js';
import type { BallotStatus, Receipt } from '../api/types.js';
import type { ReceiptCheck, SignedBallot, Selection } from '../ballot/index.js';
import type { Cast } from './gateway.js';
import type { SealTest } from './sealed/sealTest.js';

/** The outcome of challenging a sealed ballot. */
export interface ChallengeOutcome {
  /** Computed from the opening; null if that does not open the ballot. */
  held: Selection[] | null;
  /** What a second device needs to check `held`. */
  test: SealTest | null;
  /** Whether `held` equals the voter's choices. */
  holds: boolean;
}

/** A confirmed ballot that has come to an end without a receipt. */
export interface Failure {
  /**
   * `unsent`: it could not be signed. `refused`: the gateway said no. `untraced`: an earlier visit sent it, and nothing is left of it
   * but the problem's `ballotHash`.
   */
  at: 'unsent' | 'refused' | 'untraced';
  problem: Problem;
}

export type CastState =
  | { at: 'idle' }
  /** `problem` is why the last attempt failed. `paused` holds until the next one. */
  | { at: 'preparing'; confirmed: boolean; problem?: Problem; paused?: boolean }
  | { at: 'unprepared'; problem: Problem }
  | { at: 'prepared'; ballot: SignedBallot }
  /** In a sealed election: opened instead of cast. */
  | { at: 'opening'; code: string; problem: Problem | null }
  | { at: 'tested'; code: string; tested: ChallengeOutcome }
  /** `first`: no earlier request can have brought the ballot to the gateway. */
  | { at: 'sending'; ballot: SignedBallot; received: boolean; slow: boolean; first?: boolean }
  /**
   * `pending`: when last asked, the gateway held the ballot and had not recorded it. That can last for minutes.
   * `unsent`: the device was offline at every attempt.
   */
  | { at: 'unknown'; ballot: SignedBallot; checking: boolean; problem: Problem | null; pending?: boolean; unsent?: boolean }
  | { at: 'verifying'; ballot: SignedBallot; receipt: Receipt }
  | { at: 'recorded'; ballot: SignedBallot; receipt: Receipt; check: ReceiptCheck }
  /** The gateway claims that it is recorded, but the receipt is invalid. */
  | { at: 'unproven'; ballot: SignedBallot; receipt: Receipt; reason: string }
  | Failure;

export type CastEvent =
  | { type: 'review' }
  | { type: 'prepared'; ballot: SignedBallot }
  | { type: 'prepareFailed'; problem: Problem }
  | { type: 'test' }
  | { type: 'opened'; tested: ChallengeOutcome }
  | { type: 'openFailed'; problem: Problem }
  | { type: 'again' }
  | { type: 'confirm' }
  | { type: 'resume'; ballot: SignedBallot }
  | { type: 'answered'; cast: Cast }
  | { type: 'sendFailed'; problem: Problem; offline?: boolean }
  | { type: 'status'; status: BallotStatus }
  | { type: 'statusFailed'; problem: Problem }
  | { type: 'receiptFetched'; receipt: Receipt }
  | { type: 'verified'; check: ReceiptCheck }
  | { type: 'slow' }
  | { type: 'late' }
  | { type: 'checkAgain' };

export type Effect =
  | { do: 'prepare' }
  | { do: 'open' }
  /** Discards the choices and the opening. */
  | { do: 'forget' }
  | { do: 'save'; ballot: SignedBallot }
  | { do: 'send'; ballot: SignedBallot }
  | { do: 'askStatus'; ballot: SignedBallot }
  | { do: 'fetchReceipt'; ballot: SignedBallot }
  | { do: 'verify'; receipt: Receipt; ballot: SignedBallot }
  | { do: 'clear'; ballot: SignedBallot }
  | { do: 'storeReceipt'; receipt: Receipt };

type Step = readonly [state: CastState, effects: Effect[]];

/** What a voter is told of a ballot that they have confirmed and that still goes on by itself. */
export type Delay = 'casting' | 'unsent' | 'unknown' | 'pending';

/** Returns undefined unless the ballot is under way. */
export function delayOf(state: CastState): Delay | undefined {
  if (state.at === 'preparing' && state.confirmed) return state.problem ? 'unsent' : 'casting';
  if (state.at === 'sending') return state.slow && state.received ? 'pending' : 'casting';
  if (state.at === 'unknown') return state.pending ? 'pending' : state.unsent ? 'unsent' : 'unknown';
  return state.at === 'verifying' ? 'casting' : undefined;
}

/** Whether a ballot depends on this page, so that leaving deserves a warning. */
export const isUnderWay = (state: CastState): boolean => delayOf(state) !== undefined;

export const isFailure = (state: CastState): state is Failure =>
  state.at === 'unsent' || state.at === 'refused' || state.at === 'untraced';

/** Whether a ballot waits for its next attempt. */
export const isPaused = (state: CastState): boolean =>
  (state.at === 'preparing' && state.paused === true) || (state.at === 'unknown' && !state.checking);

/** Whether a conflict means that this very ballot is already recorded. */
const isRecordedAlready = (problem: Problem, ballot: SignedBallot): boolean =>
  problem.code === 'duplicate_ballot' || (problem.code === 'already_voted' && problem.ballotHash === ballot.hash);

export function step(state: CastState, event: CastEvent): Step {
  if (state.at === 'preparing') return stepWhilePreparing(state, event);
  const stay: Step = [state, []];
  switch (event.type) {
    case 'review':
      return state.at === 'idle' || state.at === 'unprepared' ? prepare(false) : stay;
    case 'confirm':
      if (state.at === 'idle') return prepare(true);
      return state.at === 'prepared' ? saveAndSend(state.ballot) : stay;
    case 'test':
      return state.at === 'prepared' ? [{ at: 'opening', code: state.ballot.code, problem: null }, [{ do: 'open' }]] : stay;
    case 'opened':
      return state.at === 'opening' ? [{ at: 'tested', code: state.code, tested: event.tested }, []] : stay;
    case 'openFailed':
      return state.at === 'opening' ? [{ ...state, problem: event.problem }, []] : stay;
    case 'again':
      return state.at === 'tested' || (state.at === 'opening' && state.problem) ? prepare(false) : stay;
    case 'resume':
      return state.at === 'idle' || state.at === 'unknown' ? queryStatus(event.ballot) : stay;
    default:
      return stepAfterSend(state, event);
  }
}

function stepWhilePreparing(state: Extract<CastState, { at: 'preparing' }>, event: CastEvent): Step {
  switch (event.type) {
    case 'confirm':
      return [{ ...state, confirmed: true }, []];
    case 'prepared':
      return state.confirmed ? saveAndSend(event.ballot) : [{ at: 'prepared', ballot: event.ballot }, []];
    case 'prepareFailed': {
      const { problem } = event;
      if (problem.isTransient && problem.code !== 'client_fault') return [{ ...state, problem, paused: true }, []];
      return [{ at: state.confirmed ? 'unsent' : 'unprepared', problem }, []];
    }
    case 'review':
    case 'checkAgain':
      return state.paused ? [{ ...state, paused: false }, [{ do: 'prepare' }]] : [state, []];
    default:
      return [state, []];
  }
}

/** Handles the events after a ballot was sent. */
function stepAfterSend(state: CastState, event: CastEvent): Step {
  const stay: Step = [state, []];
  if (state.at === 'verifying') {
    if (event.type === 'verified') return onVerified(state.ballot, state.receipt, event.check);
    // Fetching the genesis failed. The next check retries it.
    return event.type === 'statusFailed' ? [{ at: 'unknown', ballot: state.ballot, checking: false, problem: event.problem }, []] : stay;
  }
  if (state.at !== 'sending' && state.at !== 'unknown') return stay;
  const { ballot } = state;
  switch (event.type) {
    case 'answered':
      if (event.cast.outcome === 'recorded') return verify(ballot, event.cast.receipt);
      return state.at === 'sending' ? [{ ...state, received: true }, []] : stay;
    case 'sendFailed':
      return onSendFailed(ballot, event.problem, event.offline && state.at === 'sending' && state.first && !state.received);
    case 'status':
      return onStatus(state, event.status);
    case 'statusFailed':
      return state.at === 'unknown' ? [{ at: 'unknown', ballot, checking: false, problem: event.problem, unsent: state.unsent }, []] : stay;
    case 'receiptFetched':
      return verify(ballot, event.receipt);
    case 'slow':
      return state.at === 'sending' ? [{ ...state, slow: true }, []] : stay;
    case 'late':
      if (state.at !== 'sending') return stay;
      return state.received ? stillPending(ballot) : [{ at: 'unknown', ballot, checking: false, problem: null }, []];
    case 'checkAgain':
      if (state.at !== 'unknown' || state.checking) return stay;
      return [{ ...state, checking: true }, [{ do: 'askStatus', ballot }]];
    default:
      return stay;
  }
}

const prepare = (confirmed: boolean): Step => [{ at: 'preparing', confirmed }, [{ do: 'prepare' }]];

const send = (ballot: SignedBallot, first?: boolean, before: Effect[] = []): Step => [
  { at: 'sending', ballot, received: false, slow: false, first },
  [...before, { do: 'send', ballot }],
];

const saveAndSend = (ballot: SignedBallot): Step => send(ballot, true, [{ do: 'forget' }, { do: 'save', ballot }]);

const queryStatus = (ballot: SignedBallot): Step => [
  { at: 'unknown', ballot, checking: true, problem: null },
  [{ do: 'askStatus', ballot }],
];

const stillPending = (ballot: SignedBallot): Step => [{ at: 'unknown', ballot, checking: false, problem: null, pending: true }, []];

const verify = (ballot: SignedBallot, receipt: Receipt): Step => [
  { at: 'verifying', ballot, receipt },
  [{ do: 'verify', receipt, ballot }],
];

function onSendFailed(ballot: SignedBallot, problem: Problem, unsent?: boolean): Step {
  if (isRecordedAlready(problem, ballot)) return [{ at: 'unknown', ballot, checking: true, problem: null }, [{ do: 'fetchReceipt', ballot }]];
  if (problem.isTransient) return [{ at: 'unknown', ballot, checking: false, problem, unsent }, []];
  return [{ at: 'refused', problem }, [{ do: 'clear', ballot }]];
}

function onStatus(state: Extract<CastState, { at: 'sending' | 'unknown' }>, status: BallotStatus): Step {
  const { ballot } = state;
  switch (status.status) {
    case 'final':
      return [state.at === 'sending' ? { ...state, first: false } : { ...state, unsent: false }, [{ do: 'fetchReceipt', ballot }]];
    case 'pending':
      if (state.at === 'sending') return [{ ...state, received: true }, []];
      return stillPending(ballot);
    case 'refused':
      return onSendFailed(ballot, new Problem({ code: status.reason_code ?? 'refused', status: 422, detail: status.reason, translations: status.translations }));
    default:
      // The gateway does not know the ballot. That is expected while the request is pending; otherwise resend it.
      return state.at === 'unknown' ? send(ballot, state.unsent) : [state, []];
  }
}

function onVerified(ballot: SignedBallot, receipt: Receipt, check: ReceiptCheck): Step {
  const holds = check.verdict === 'recorded' && check.ballotHash === ballot.hash && check.electionId === ballot.electionId;
  if (!holds) return [{ at: 'unproven', ballot, receipt, reason: check.reason ?? 'other_ballot' }, [{ do: 'storeReceipt', receipt }]];
  return [
    { at: 'recorded', ballot, receipt, check },
    [{ do: 'storeReceipt', receipt }, { do: 'clear', ballot }],
  ];
}
