import { expect, it } from 'vitest';
import type { VoterStanding } from 'voting-sdk/api/types';
import { ballotOr } from './landing';

const listed = (id: string, status: VoterStanding['status']) => ({ id, standing: { status } as VoterStanding });
const open = (id: string) => listed(id, 'can-vote');
const others = [listed('voted', 'can-vote-again'), listed('foreign', 'not-on-roll'), listed('later', 'not-open-yet')];

it('a voter goes to the ballot that they came for, or to their only one', () => {
  expect(ballotOr('/app/elections/b', [open('a'), open('b')])).toBe('/app/elections/b/vote');
  expect(ballotOr('/app/elections', [...others, open('a')])).toBe('/app/elections/a/vote');
  expect(ballotOr('/app/elections', [open('a'), open('b')])).toBe('/app/elections');
});

it.each(['/app/elections/voted', '/app/elections/foreign', '/app/elections/later', '/app/elections/a/result', '/app/device#AB12-CD34'])('%s is not exchanged for a ballot', (back) => {
  expect(ballotOr(back, [...others, open('a')])).toBe(back);
});
