import { screen } from '@testing-library/dom';
import { it, vi } from 'vitest';
import { accountOf } from '../result/testing';
import { show } from '../ruled/testing';
import { VoteResult } from './VoteResult';

vi.mock('./outcome', () => ({
  outcomeQuery: () => ({
    queryKey: ['outcome'],
    queryFn: () => ({
      election: { title: 'Chair', contests: [] },
      result: { accounts: [accountOf([{ name: 'Ada', votes: 3 }], { by_head: true })] },
    }),
  }),
}));

it('says that a vote was counted by head', async () => {
  await show(<VoteResult vote="e" />, ['result']);
  await screen.findByText(/one vote per person/i);
});
