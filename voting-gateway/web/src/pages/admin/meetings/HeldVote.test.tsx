import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import { HeldVote } from './HeldVote';

const closeVote = vi.hoisted(() => vi.fn());
vi.mock('./service', async (original) => ({ ...(await original<object>()), closeVote }));
vi.mock('./Cancel', () => ({ CancelVote: () => null }));
vi.mock('../Shortfall', () => ({ useShortfall: () => undefined }));
vi.mock('../../../services/elections', async (original) => ({
  ...(await original<object>()),
  getElectionDetails: async () => ({ id: 'v', phase: 'open', contests: [] }),
}));
vi.mock('../service', async (original) => ({
  ...(await original<object>()),
  withdrawalsQuery: () => ({
    queryKey: ['withdrawals'],
    queryFn: () => ({ requests: [{ number: 1, state: 'asked', name: 'Bob', reason: 'Has moved', asked_by: 'Tim' }] }),
  }),
}));

it('asks before closing a vote with an unanswered withdrawal, although everyone has voted', async () => {
  HTMLDialogElement.prototype.showModal ??= () => undefined;
  HTMLDialogElement.prototype.close ??= () => undefined;
  const vote = { id: 'v', phase: 'open', voted: 3, entitled: { voters: 3 } } as never;
  await show(<HeldVote meeting={{ id: 'm', phase: 'open', votes: [vote] } as never} vote={vote} />, ['admin', 'chair']);
  await screen.findByText('Tim wants to leave Bob out of the count');
  fireEvent.click(screen.getByRole('button', { name: 'Close the vote' }));
  await screen.findByText(
    'Once the votes are counted, it can no longer be approved. Bob then stays in the count and can be elected.',
  );
  expect(closeVote).not.toHaveBeenCalled();
});
