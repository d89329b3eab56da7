/** Reducers for the messages of the live channels. */
import type { ElectionListItem, ElectionResult, Schemas } from 'voting-sdk/api/types';
import type { LiveMessage } from '../live/react';

/** An election in the `elections` channel. */
type LiveElection = Pick<Schemas['LiveElection'], 'id' | 'phase' | 'voted' | 'roll_size'>;

export function reduceElections(state: LiveElection[] | undefined, message: LiveMessage): LiveElection[] {
  if (message.kind === 'snapshot') return (message.data as Schemas['LiveElections']).elections;
  const { election_id: id, ...update } = message.data as Schemas['LivePhase'] | Turnout;
  const known = state ?? [];
  if (!known.some((election) => election.id === id)) {
    return [...known, { phase: 'scheduled', voted: 0, roll_size: 0, ...update, id }];
  }
  return known.map((election) => (election.id === id ? { ...election, ...update, id } : election));
}

/** Updates the phase and turnout in a list from live data. */
export function withLive(list: ElectionListItem[], live: LiveElection[] | undefined): ElectionListItem[] {
  const byId = new Map(live?.map((election) => [election.id, election]));
  return list.map((election) => {
    const update = byId.get(election.id);
    return update ? { ...election, phase: update.phase, voted: update.voted, roll_size: update.roll_size } : election;
  });
}

type Turnout = Schemas['LiveTurnout'];

export const reduceTurnout = (_: Turnout | undefined, message: LiveMessage): Turnout => message.data as Turnout;

/** The state of an election's `status` channel. */
export type Status = Partial<Pick<Schemas['LiveStatus'], 'phase' | 'closes_at' | 'withdrawals'>> & {
  /** Differs after each correction. The status does not say how many there are. */
  corrected?: object;
};

export const reduceStatus = (state: Status | undefined, message: LiveMessage): Status => {
  const { phase = state?.phase, closes_at = state?.closes_at, withdrawals = state?.withdrawals } = message.data as Status;
  return { phase, closes_at, withdrawals, corrected: message.kind === 'event' && message.type === 'corrected' ? message : state?.corrected };
};

/** A tally brings new accounts. An older gateway's frames have none, so they give no result, and the page asks over HTTP. */
export function reduceResult(state: ElectionResult | undefined, message: LiveMessage): ElectionResult | undefined {
  const { accounts, total_votes } = message.data as ElectionResult | Schemas['LiveTally'];
  if (accounts === undefined) return undefined;
  return message.kind === 'event' && message.type === 'tally' ? state && { ...state, accounts, total_votes } : (message.data as ElectionResult);
}

/** The board's size, and the ballots recorded since the snapshot. */
type LiveBoard = Required<Schemas['LiveBallots']>;

export function reduceBoard(state: LiveBoard | undefined, message: LiveMessage): LiveBoard {
  if (message.kind === 'snapshot') return { ballots: [], ...(message.data as Schemas['LiveBoard']) };
  const { ballots } = message.data as Schemas['LiveBallots'];
  return { total: (state?.total ?? 0) + ballots.length, ballots: [...(state?.ballots ?? []), ...ballots] };
}

type OwnBallot = Pick<Schemas['LiveOwnVote'], 'election_id' | 'ballot_hash' | 'code'>;

/** The caller's ballots that count, by election. */
export function reduceMe(state: OwnBallot[] | undefined, message: LiveMessage): OwnBallot[] {
  if (message.kind === 'snapshot') return (message.data as Schemas['LiveOwnVotes']).voted;
  if (message.type !== 'voted') return state ?? [];
  const own = message.data as OwnBallot;
  return [...(state ?? []).filter((other) => other.election_id !== own.election_id), own];
}
