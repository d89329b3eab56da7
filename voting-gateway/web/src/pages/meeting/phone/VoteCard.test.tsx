import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { useState } from 'react';
import { expect, it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import { VoteBody } from './VoteCard';

vi.mock('./Receipts', () => ({ Receipts: () => null }));
vi.mock('./Recorded', () => ({ Recorded: () => null }));
vi.mock('../../elections/Secrecy', () => ({ mayExpose: () => false, Secrecy: () => null }));
vi.mock('voting-sdk/meeting/standing', async (original) => ({
  ...(await original<object>()),
  mandatesIn: () => [{ proxy: 0, contests: [true], standing: { status: 'can-vote' } }],
}));

const contest = {
  title: 'Chair',
  method: 'plurality',
  seats: 1,
  min: 1,
  max: 1,
  options: ['Ada', 'Bob', 'Cyd'].map((name) => ({ name, description: '' })),
  withdrawn: [],
  thresholds: { majority: 'most-votes', quorum_percent: 0, quorum_of: 'voters', ties: 'lot' },
};
const election = { id: 'v', title: 'Chair', description: '', contests: [contest], withdrawals: [] };
const none: never[] = [];
const castings = { current: () => none, subscribe: () => () => undefined, cast: vi.fn() };
const member = { id: 'm', booth: { accountId: 'a' }, election: async () => election };
const context = { seat: { member, castings, drafts: new Map() }, meeting: { id: 'm', votes: [] }, standing: { votes: [] } };

function Phone() {
  const [withdrawals, setWithdrawals] = useState<object[]>([]);
  const props = { ...context, vote: { id: 'v', title: 'Chair', phase: 'open', withdrawals }, losses: [] };
  return (
    <>
      <button type="button" onClick={() => setWithdrawals([{ contest: 0, option: 1, name: 'Bob', reason: 'Has moved' }])}>
        Withdraw
      </button>
      <VoteBody {...(props as unknown as Parameters<typeof VoteBody>[0])} />
    </>
  );
}

it('casts no ballot for a candidate who withdraws while it is on the screen', async () => {
  await show(<Phone />, ['phone']);
  const bob = await screen.findByRole<HTMLInputElement>('radio', { name: /Bob/ });
  fireEvent.click(bob);
  await waitFor(() => expect(bob.checked).toBe(true));
  fireEvent.click(screen.getByText('Withdraw'));
  await screen.findByText(/Has moved/);
  expect([bob.checked, bob.disabled]).toEqual([false, true]);
  fireEvent.click(screen.getByText('Cast my vote'));
  expect(castings.cast).not.toHaveBeenCalled();
});
