import { screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import { contestOf } from '../../vote/testing';
import { Stage } from './Stage';

vi.mock('../../../services/elections', async (original) => ({
  ...(await original<object>()),
  electionQuery: () => ({ queryKey: ['election'], queryFn: () => election }),
}));

const election = { id: 'v', title: 'Chair', contests: [contestOf('Ada Bob')], withdrawals: [] };

it('tells the hall who has withdrawn, and why', async () => {
  const withdrawals = [{ contest: 0, option: 1, name: 'Bob', reason: 'Has moved' }];
  const vote = { id: 'v', title: 'Chair', phase: 'open', called_at: '2040-05-04T17:00:00Z', voted: 0, withdrawals };
  await show(<Stage meeting={{ id: 'm', phase: 'open', current: 'v', votes: [vote] } as never} />, ['proceedings', 'result']);
  await screen.findByText('Left out of the count · Bob: “Has moved”');
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual(['Ada']);
});
