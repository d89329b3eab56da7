import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import type { Account } from '../result/account';
import { accountOf } from '../result/testing';
import { show } from '../ruled/testing';
import { ElectionCount, MeetingCounts } from './Counts';

const carried = accountOf([], { kind: 'motion', verdict: 'carried' });
const rejected = accountOf([], { kind: 'motion', verdict: 'rejected' });

const countOf = (id: string, account: Account, more: object = {}, castingVotes: object[] = []) => ({
  id,
  title: id,
  phase: 'published',
  result: { accounts: [account], contests: [], total_votes: 4, casting_votes: castingVotes },
  ...more,
});

async function verdictsOf(...counts: object[]): Promise<(string | null)[]> {
  await show(<MeetingCounts guarded={{ partner_name: 'Rowers', counts } as never} />, ['guarded', 'result']);
  return (await screen.findAllByRole('listitem')).map(({ textContent }) => textContent);
}

it('leads with the casting vote, and never calls its tie a rejection', async () => {
  const casting = { contest: 0, by: 'casting-vote', outcome: 'carried', elected: [] };
  await verdictsOf(countOf('Boat', rejected, {}, [casting]));
  expect((await screen.findByText('Declared by the chair')).closest('li')?.textContent).toBe(
    'Chair: Carried by the chair’s casting vote.Declared by the chairThe vote was tied.',
  );
});

it('points from a repeated vote to the last round, past a cancelled one', async () => {
  const cancelled = { id: 'Round 2', title: 'Round 2', phase: 'cancelled', follows: 'Round 1' };
  expect(await verdictsOf(countOf('Round 1', carried), cancelled, countOf('Round 3', rejected, { follows: 'Round 2' }))).toEqual([
    'Chair: The question was put again in “Round 3”.From these ballots alone: Carried.',
    'Chair: Rejected.',
  ]);
  expect(screen.getAllByText('Final result')).toHaveLength(1);
});

it('lets a result stand if its repeat was cancelled', async () => {
  const cancelled = { id: 'Round 2', title: 'Round 2', phase: 'cancelled', follows: 'Round 1' };
  expect(await verdictsOf(countOf('Round 1', carried), cancelled)).toEqual(['Chair: Carried.']);
});

it('says of an election without a winner that a run-off is not shown', async () => {
  const guarded = { partner_name: 'Rowers', roll_size: 4, counts: [countOf('e', accountOf([], { verdict: 'no-majority' }))] };
  await show(<ElectionCount guarded={guarded as never} rules={undefined} />, ['guarded', 'result']);
  await screen.findByText(/If there was a run-off, it has a page of its own/);
});
