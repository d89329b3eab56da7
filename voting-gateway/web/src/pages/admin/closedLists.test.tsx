/** What organisers see of the people on closed lists. */
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../ruled/testing';
import { BallotWords } from './BallotWords';
import { asMethod, contestOf, newOption, newQuestion } from './draft';
import { requestWithdrawal } from './service';
import { WithdrawButton } from './Withdrawals';

vi.mock('./service', () => ({ requestWithdrawal: vi.fn(async () => ({})) }));

const options = ['Red', 'Blue'].map((name) => ({ ...newOption(), name }));
const candidates = [
  { name: 'Ada', list: 'Red' },
  { name: 'Bob', list: 'Red' },
  { name: 'Cyd', list: 'Blue' },
];
const contest = {
  ...contestOf({ ...asMethod(newQuestion(), 'dhondt'), options }),
  rules: { lists: { label: 'list' }, candidates },
  withdrawn_people: [{ at: '2027-05-10T12:00:00Z', contest: 0, option: 3, name: 'Bob', reason: 'Has moved' }],
};
const election = { id: 'e', title: 'Council', contests: [contest], withdrawals: [] } as never;

it('shows the people on each list, and who has withdrawn', async () => {
  await show(<BallotWords ballot={election} />, ['admin']);
  const list = (await screen.findByText('Ada')).closest('.words-value');
  expect(list?.textContent).toMatch(/^Red.*Ada.*Bob.*Has moved/);
  expect(screen.getByText('Bob').tagName).toBe('S');
  expect(screen.getByText('Cyd').closest('.words-value')?.textContent).toMatch(/^Blue/);
});

it('offers people and lists apart, and withdraws nobody who was not chosen', async () => {
  await show(<WithdrawButton election={election} />, ['admin']);
  fireEvent.click(await screen.findByText('Withdraw a candidate'));
  const menu = await screen.findByLabelText<HTMLSelectElement>('Who can no longer be elected?');
  const groups = [...menu.querySelectorAll('optgroup')];
  expect(groups.map((group) => [group.label, ...[...group.children].map((one) => one.textContent)])).toEqual([
    ['Candidates', 'Ada (Red)', 'Cyd (Blue)'],
    ['Whole lists', 'Red', 'Blue'],
  ]);
  fireEvent.input(screen.getByLabelText(/^Reason/), { target: { value: 'Ill' } });
  fireEvent.click(screen.getByText('Request approval'));
  await screen.findByText('Choose who is withdrawing.');
  expect(requestWithdrawal).not.toHaveBeenCalled();

  fireEvent.change(menu, { target: { value: '0-4' } });
  await screen.findByText(/They leave their list/);
  fireEvent.click(screen.getByText('Request approval'));
  await waitFor(() => expect(requestWithdrawal).toHaveBeenCalledWith('e', { contest: 0, option: 4, reason: 'Ill' }));
});
