/**
 * The pure state machine for casting one ballot: an event goes in, the next state and its effects come out.
 *
 *   idle ─▶ preparing ─▶ prepared ─▶ sending ─▶ verifying ─▶ recorded
 *            │    ▲         │         │  ▲           └─────▶ unproven
 *            ▼    │         ▼         ▼  │
 *     unprepared  │      opening    unknown ─▶ refused
 *                 └─ tested ◀┘
 *
 * Preparing signs the ballot, after encrypting it in a sealed election. Only `confirm` sends it for the first time. Retries
 * resend the same bytes, which count once. A missing response means `unknown`, never `refused`. Of a tested ballot only the code
 * is kept. Its signature is gone before it is opened, so nobody can cast it.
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

export type CastState =
  | { at: 'idle' }
  | { at: 'preparing' }
  | { at: 'unprepared'; problem: Problem }
  | { at: 'prepared'; ballot: SignedBallot }
  /** In a sealed election: opened instead of cast. */
  | { at: 'opening'; code: string; problem: Problem | null }
  | { at: 'tested'; code: string; tested: ChallengeOutcome }
  | { at: 'sending'; ballot: SignedBallot; received: boolean; slow: boolean }
  /** `pending`: when last asked, the gateway held the ballot and had not recorded it. That can last for minutes. */
  | { at: 'unknown'; ballot: SignedBallot; checking: boolean; problem: Problem | null; pending?: boolean }
  | { at: 'verifying'; ballot: SignedBallot; receipt: Receipt }
  | { at: 'recorded'; ballot: SignedBallot; receipt: Receipt; check: ReceiptCheck }
  /** The gateway claims that it is recorded, but the receipt is invalid. */
  | { at: 'unproven'; ballot: SignedBallot; receipt: Receipt; reason: string }
  | { at: 'refused'; ballot: SignedBallot; problem: Problem };

export type CastEvent =
  | { type: 'review' }
  | { type: 'edit' }
  | { type: 'prepared'; ballot: SignedBallot }
  | { type: 'prepareFailed'; problem: Problem }
  | { type: 'test' }
  | { type: 'opened'; tested: ChallengeOutcome }
  | { type: 'openFailed'; problem: Problem }
  | { type: 'again' }
  | { type: 'confirm' }
  | { type: 'resume'; ballot: SignedBallot }
  | { type: 'answered'; cast: Cast }
  | { type: 'sendFailed'; problem: Problem }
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

/** Whether a ballot is under way, so that leaving the page deserves a warning. */
export const isUnderWay = (state: CastState): boolean =>
  state.at === 'sending' || state.at === 'verifying' || (state.at === 'unknown' && state.checking);

/** Whether the voter has confirmed, so the page shows the ballot's progress instead of the questions. */
export const isCast = (state: CastState): boolean =>
  isUnderWay(state) || state.at === 'unknown' || state.at === 'recorded' || state.at === 'unproven' || state.at === 'refused';

/** Whether a conflict means that this very ballot is already recorded. */
const isRecordedAlready = (problem: Problem, ballot: SignedBallot): boolean =>
  problem.code === 'duplicate_ballot' || (problem.code === 'already_voted' && problem.ballotHash === ballot.hash);

export function step(state: CastState, event: CastEvent): Step {
  const stay: Step = [state, []];
  switch (event.type) {
    case 'review':
      return state.at === 'idle' || state.at === 'unprepared' ? [{ at: 'preparing' }, [{ do: 'prepare' }]] : stay;
    case 'edit':
      return isCast(state) ? stay : [{ at: 'idle' }, []];
    case 'prepared':
      return state.at === 'preparing' ? [{ at: 'prepared', ballot: event.ballot }, []] : stay;
    case 'prepareFailed':
      return state.at === 'preparing' ? [{ at: 'unprepared', problem: event.problem }, []] : stay;
    case 'confirm':
      return state.at === 'prepared' ? send(state.ballot, [{ do: 'forget' }, { do: 'save', ballot: state.ballot }]) : stay;
    case 'test':
      return state.at === 'prepared' ? [{ at: 'opening', code: state.ballot.code, problem: null }, [{ do: 'open' }]] : stay;
    case 'opened':
      return state.at === 'opening' ? [{ at: 'tested', code: state.code, tested: event.tested }, []] : stay;
    case 'openFailed':
      return state.at === 'opening' ? [{ ...state, problem: event.problem }, []] : stay;
    case 'again':
      return state.at === 'tested' || (state.at === 'opening' && state.problem) ? [{ at: 'preparing' }, [{ do: 'prepare' }]] : stay;
    case 'resume':
      return state.at === 'idle' || state.at === 'unknown' ? queryStatus(event.ballot) : stay;
    default:
      return stepAfterSend(state, event);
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
      return onSendFailed(ballot, event.problem);
    case 'status':
      return onStatus(state, event.status);
    case 'statusFailed':
      return state.at === 'unknown' ? [{ at: 'unknown', ballot, checking: false, problem: event.problem }, []] : stay;
    case 'receiptFetched':
      return verify(ballot, event.receipt);
    case 'slow':
      return state.at === 'sending' ? [{ ...state, slow: true }, []] : stay;
    case 'late':
      if (state.at !== 'sending') return stay;
      return state.received ? stillPending(ballot) : [{ at: 'unknown', ballot, checking: false, problem: null }, []];
    case 'checkAgain':
      if (state.at !== 'unknown' || state.checking) return stay;
      return state.pending ? [{ ...state, checking: true }, [{ do: 'askStatus', ballot }]] : queryStatus(ballot);
    default:
      return stay;
  }
}

const send = (ballot: SignedBallot, before: Effect[] = []): Step => [
  { at: 'sending', ballot, received: false, slow: false },
  [...before, { do: 'send', ballot }],
];

const queryStatus = (ballot: SignedBallot): Step => [
  { at: 'unknown', ballot, checking: true, problem: null },
  [{ do: 'askStatus', ballot }],
];

const stillPending = (ballot: SignedBallot): Step => [{ at: 'unknown', ballot, checking: false, problem: null, pending: true }, []];

const verify = (ballot: SignedBallot, receipt: Receipt): Step => [
  { at: 'verifying', ballot, receipt },
  [{ do: 'verify', receipt, ballot }],
];

function onSendFailed(ballot: SignedBallot, problem: Problem): Step {
  if (isRecordedAlready(problem, ballot)) return [{ at: 'unknown', ballot, checking: true, problem: null }, [{ do: 'fetchReceipt', ballot }]];
  if (problem.isTransient) return [{ at: 'unknown', ballot, checking: false, problem }, []];
  return [{ at: 'refused', ballot, problem }, [{ do: 'clear', ballot }]];
}

function onStatus(state: Extract<CastState, { at: 'sending' | 'unknown' }>, status: BallotStatus): Step {
  const { ballot } = state;
  switch (status.status) {
    case 'final':
      return [state, [{ do: 'fetchReceipt', ballot }]];
    case 'pending':
      if (state.at === 'sending') return [{ ...state, received: true }, []];
      return stillPending(ballot);
    case 'refused':
      return onSendFailed(ballot, new Problem({ code: status.reason_code ?? 'refused', status: 422, detail: status.reason }));
    default:
      // The gateway does not know the ballot. That is expected while the request is pending; otherwise resend it.
      return state.at === 'unknown' ? send(ballot) : [state, []];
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
