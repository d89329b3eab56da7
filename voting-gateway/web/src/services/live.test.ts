import { describe, expect, it } from 'vitest';
import type { ElectionListItem } from 'voting-sdk/api/types';
import { reduceBoard, reduceElections, reduceMe, reduceResult, withLive } from './live';

const item = { id: 'e1', title: 'T', description: '', start_date: '', end_date: '', hasVoted: true, eligible: true, phase: 'open', roll_size: 3, voted: 1 } as ElectionListItem;

describe('live figures', () => {
  it('lays phase and turnout over a list and keeps what is the caller’s', () => {
    let live = reduceElections(undefined, { kind: 'snapshot', data: { elections: [{ id: 'e1', phase: 'open', voted: 1, roll_size: 3 }] } });
    live = reduceElections(live, { kind: 'event', type: 'turnout', data: { election_id: 'e1', voted: 2, roll_size: 3 } });
    live = reduceElections(live, { kind: 'event', type: 'phase', data: { election_id: 'e1', phase: 'closed' } });
    expect(withLive([item], live)).toEqual([{ ...item, phase: 'closed', voted: 2 }]);
    expect(withLive([item], undefined)).toEqual([item]);
  });

  it('takes the accounts from a tally, and no result from frames that have none', () => {
    const state = reduceResult(undefined, { kind: 'snapshot', data: { phase: 'open', total_votes: 1, accounts: ['before'] } });
    const tally = (data: object) => reduceResult(state, { kind: 'event', type: 'tally', data: { total_votes: 3, ...data } });
    expect(tally({ accounts: ['after'] })).toEqual({ phase: 'open', total_votes: 3, accounts: ['after'] });
    expect(tally({})).toBeUndefined();
  });

  it('adds ballots to the list, and own ones by election', () => {
    const ballot = (ballot_hash: string) => ({ position: '1.0', at: '', ballot_hash, code: '' });
    const board = reduceBoard({ total: 9, ballots: [ballot('a')] }, { kind: 'event', type: 'ballots', data: { ballots: [ballot('b')] } });
    expect(board).toMatchObject({ total: 10, ballots: [{ ballot_hash: 'a' }, { ballot_hash: 'b' }] });
    const own = reduceMe([{ election_id: 'e1', ballot_hash: 'a', code: '' }], { kind: 'event', type: 'voted', data: { election_id: 'e1', ballot_hash: 'b', code: '' } });
    expect(own).toEqual([{ election_id: 'e1', ballot_hash: 'b', code: '' }]);
  });
});
