import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import { VoteBody } from './VoteCard';

vi.mock('./Receipts', () => ({ Receipts: () => null }));
vi.mock('./Recorded', () => ({ Recorded: () => null }));
vi.mock('../../elections/Secrecy', () => ({ mayExpose: () => false, Secrecy: () => null }));
vi.mock('voting-sdk/meeting/standing', async (original) => ({
  ...(await original<object>()),
  mandatesIn: () => [{ proxy: 0, contests: [true], standing: { status, paper } }],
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
let sent: object[] = [];
let status = 'can-vote';
let paper: string | undefined;
const castings = { current: () => sent, subscribe: () => () => undefined, cast: vi.fn() };
const member = { id: 'm', booth: { accountId: 'a' }, election: async () => election };
const context = { seat: { member, castings, drafts: new Map() }, meeting: { id: 'm', votes: [] }, standing: { votes: [] } };

afterEach(() => {
  contest.max = 1;
  sent = [];
  status = 'can-vote';
  paper = undefined;
  castings.cast.mockClear();
  context.seat.drafts.clear();
});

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

it('casts what a withdrawal has left of a ballot only after the member has been told', async () => {
  contest.max = 2;
  await show(<Phone />, ['phone']);
  for (const name of [/Ada/, /Bob/]) {
    const box = await screen.findByRole<HTMLInputElement>('checkbox', { name });
    fireEvent.click(box);
    await waitFor(() => expect(box.checked).toBe(true));
  }
  fireEvent.click(screen.getByText('Withdraw'));
  expect((await screen.findByRole('alert')).textContent).toMatch(/Bob.*Can no longer be elected: “Has moved”/);
  expect(screen.queryByText('Cast my vote')).toBeNull();
  fireEvent.click(screen.getByText('Continue'));
  expect(document.activeElement).toBe(screen.getByRole('checkbox', { name: /Ada/ }));
  fireEvent.click(await screen.findByText('Cast my vote'));
  expect(castings.cast.mock.calls).toMatchObject([[{ selections: [{ marks: [0] }] }]]);
});

it('does not hold up a ballot that a withdrawal has not changed', async () => {
  await show(<Phone />, ['phone']);
  const ada = await screen.findByRole<HTMLInputElement>('radio', { name: /Ada/ });
  fireEvent.click(ada);
  await waitFor(() => expect(ada.checked).toBe(true));
  fireEvent.click(screen.getByText('Withdraw'));
  await screen.findByText(/Has moved/);
  fireEvent.click(screen.getByText('Cast my vote'));
  expect(castings.cast).toHaveBeenCalledOnce();
});

it('tells a member who voted before the page was loaded of a withdrawal', async () => {
  status = 'can-vote-again';
  await show(<Phone />, ['phone']);
  await screen.findByText('Change my vote');
  fireEvent.click(screen.getByText('Withdraw'));
  expect((await screen.findByRole('alert')).textContent).toMatch(/Bob.*Can no longer be elected: “Has moved”/);
});

it('tells a member whose ballot is recorded of a withdrawal', async () => {
  sent = [{ id: 'c', slot: { vote: 'v', proxy: 0 }, state: { at: 'recorded', receipt: {} } }];
  await show(<Phone />, ['phone']);
  fireEvent.click(await screen.findByText('Withdraw'));
  expect((await screen.findByRole('alert')).textContent).toMatch(/Bob.*Can no longer be elected: “Has moved”/);
  screen.getByText(/If you chose Bob, that choice is not counted/);
});

it('does not tell a member who has voted on paper that the choices on their phone count', async () => {
  status = 'voted';
  paper = 'replaces-online';
  sent = [{ id: 'c', slot: { vote: 'v', proxy: 0 }, state: { at: 'recorded', receipt: {} } }];
  await show(<Phone />, ['phone']);
  fireEvent.click(await screen.findByText('Withdraw'));
  expect((await screen.findByRole('alert')).textContent).toBe('BobCan no longer be elected: “Has moved”');
});
