import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import DecisionDialog from './DecisionDialog';
import StrikeBar from './StrikeBar';
import StrikeRequests from './StrikeRequests';
import { answerStrike, decideTie, requestStrike } from './service';
import { TieDialog } from './TieDialog';

const ties = vi.hoisted((): object[] => []);
vi.mock('./service', () => {
  const voters = [{ label: '17', name: 'Ann', by_mail: false }];
  const request = {
    number: 1,
    state: 'asked',
    reason: 'Left',
    voters,
    asked_by: 'Olga',
    may_agree: true,
    too_few: { ballots: 2, needed: 3 },
  };
  const tieQuery = () => ({ queryKey: ['tie'], queryFn: () => ({ tie: ties.shift() }) });
  return {
    tieQuery,
    answerStrike: vi.fn(),
    decideTie: vi.fn(),
    requestStrike: vi.fn(),
    openStrikesQuery: () => ({ queryKey: ['strikes'], queryFn: () => [request] }),
  };
});

const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));
const type = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });

it('records a tie only with all its picks, in their order, and with who decided', async () => {
  const among = ['Ada', 'Bob', 'Cyd'].map((name, index) => ({ index, name }));
  const tie = { contest: 1, title: 'Board', purpose: 'election', places: 2, among } as const;
  await show(<TieDialog id="e" tie={tie} onDone={vi.fn()} onFailed={vi.fn()} onLeave={vi.fn()} />, ['admin', 'decisions']);
  fireEvent.click(await screen.findByLabelText('Cyd'));
  await press('Record the decision');
  await screen.findByText('Choose exactly 2.');
  fireEvent.click(screen.getByLabelText('Ada'));
  type('Who decided, and how?', ' The chair ');
  await press('Record the decision');
  await waitFor(() =>
    expect(vi.mocked(decideTie).mock.calls).toEqual([['e', { contest: 1, picked: [2, 0], by: 'The chair', among: [0, 1, 2] }]]),
  );
});

it('says that the count has reached a further tie, and closes after the last', async () => {
  const tieOf = (...names: string[]) => ({
    contest: 0,
    title: 'Board',
    purpose: 'election',
    places: 1,
    among: names.map((name, index) => ({ index, name })),
  });
  ties.push(tieOf('Ada', 'Bob'), tieOf('Cyd', 'Dan'));
  vi.mocked(decideTie).mockResolvedValue({} as never);
  const leave = vi.fn();
  await show(<DecisionDialog decision="tie" election={{ id: 'e' } as never} onLeave={leave} />, ['admin', 'decisions']);
  const decide = async (name: string) => {
    fireEvent.click(await screen.findByLabelText(name));
    type('Who decided, and how?', 'The chair');
    await press('Record the decision');
  };
  await decide('Ada');
  await screen.findByText('The decision is recorded. The count has reached another tie.');
  expect(leave).not.toHaveBeenCalled();
  await decide('Dan');
  await waitFor(() => expect(leave).toHaveBeenCalled());
});

it('asks to strike voters only with a reason', async () => {
  await show(<StrikeBar election="e" selection={new Map([['17', 'Ann']])} onChange={vi.fn()} />, ['admin', 'decisions']);
  await press('Strike 1 voter');
  await press('Ask for approval');
  type('Public reason', 'Left');
  await press('Ask for approval');
  await waitFor(() => expect(vi.mocked(requestStrike).mock.calls).toEqual([['e', { voters: ['17'], reason: 'Left' }]]));
});

it('warns the second organiser of too few ballots, and of who gets no email', async () => {
  await show(<StrikeRequests id="e" />, ['admin', 'decisions']);
  await press('Approve');
  expect((await screen.findByRole('dialog')).textContent).toMatch(/leave 2 online ballots.*No email can be sent to Ann \(17\)/);
  await press('Strike from the roll');
  await waitFor(() => expect(answerStrike).toHaveBeenCalledWith('e', 1, true));
});
