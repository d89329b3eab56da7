import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { beforeEach, expect, it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import DecisionDialog from './DecisionDialog';
import StrikeBar from './StrikeBar';
import StrikeRequests from './StrikeRequests';
import { answerStrike, decideTie, type OpenTie, requestStrike } from './service';
import { TieDialog } from './TieDialog';

const ties = vi.hoisted((): object[] => []);
const consequenceOf = vi.hoisted(() => vi.fn<(picked: number[]) => Promise<string | null>>());
vi.mock('../UnansweredWithdrawals', () => ({ UnansweredWithdrawals: () => null }));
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
    consequenceQuery: (_id: string, _tie: object, picked: number[]) => ({
      queryKey: ['consequence', picked],
      queryFn: () => consequenceOf(picked),
    }),
    answerStrike: vi.fn(),
    decideTie: vi.fn(),
    requestStrike: vi.fn(),
    openStrikesQuery: () => ({ queryKey: ['strikes'], queryFn: () => [request] }),
  };
});

const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));
const type = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });

const showTie = (tie: OpenTie) =>
  show(<TieDialog id="e" tie={tie} onDone={vi.fn()} onFailed={vi.fn()} onLeave={vi.fn()} />, ['admin', 'decisions']);
const confirms = (text: string) => waitFor(() => expect(screen.getByRole('status').textContent).toBe(text));
const THREE = ['Ada', 'Bob', 'Cyd'].map((name, index) => ({ index, name }));

beforeEach(() => {
  vi.mocked(decideTie).mockReset();
  consequenceOf.mockReset();
});

it('records a tie only with all its picks, in their order, with who decided, and once it has said what follows', async () => {
  let answer = (_text: string): void => {};
  consequenceOf.mockReturnValue(
    new Promise((resolve) => {
      answer = resolve;
    }),
  );
  await showTie({ contest: 1, title: 'Board', purpose: 'election', places: 2, among: THREE });
  fireEvent.click(await screen.findByLabelText('Cyd'));
  await press('Record the decision');
  await screen.findByText('Choose exactly 2.');
  fireEvent.click(screen.getByLabelText('Ada'));
  type('Who decided, and how?', ' The chair ');
  await confirms('Working out what this leads to…');
  await press('Record the decision');
  answer('This elects Cyd and Ada.');
  await confirms('This elects Cyd and Ada.');
  expect(consequenceOf.mock.calls).toEqual([[[2, 0]]]);
  expect(decideTie).not.toHaveBeenCalled();
  await press('Record the decision');
  await waitFor(() =>
    expect(vi.mocked(decideTie).mock.calls).toEqual([['e', { contest: 1, picked: [2, 0], by: 'The chair', among: [0, 1, 2] }]]),
  );
});

it('asks who wins a final tie for exclusion, shows its figures, and excludes the other', async () => {
  await showTie({
    contest: 0,
    title: 'Chair',
    purpose: 'exclusion',
    ask_for: 'winner',
    stake: 'Whoever is picked is excluded from the count.',
    places: 1,
    among: THREE.slice(0, 2).map((tied) => ({ ...tied, figure: '16 votes' })),
    choices: [
      { picked: [0], leads_to: 'This elects Bob.' },
      { picked: [1], leads_to: 'This elects Ada.' },
    ],
  });
  await screen.findByRole('group', { name: 'Which of them wins?' });
  expect(screen.getByRole('dialog').textContent).not.toMatch(/excluded|casting vote/);
  expect(screen.getByLabelText<HTMLInputElement>('Who decided, and how?').value).toBe('');
  screen.getByRole('radio', { name: 'Bob: 16 votes', description: 'This elects Bob.' });
  fireEvent.click(screen.getByRole('radio', { name: 'Ada: 16 votes', description: 'This elects Ada.' }));
  await confirms('This elects Ada.');
  type('Who decided, and how?', 'A toss');
  await press('Record the decision');
  await waitFor(() => expect(decideTie).toHaveBeenCalledWith('e', { contest: 0, picked: [1], by: 'A toss', among: [0, 1] }));
  expect(consequenceOf).not.toHaveBeenCalled();
});

it('asks which list gives way, and says when somebody else has decided that', async () => {
  consequenceOf.mockResolvedValue(null);
  const among = ['Red', 'Blue'].map((name, index) => ({ index, name }));
  await showTie({ contest: 0, title: 'Council', purpose: 'exclusion', ask_for: 'giving-way', places: 1, among });
  await screen.findByRole('group', { name: 'Which list gives way, so that the minimum is met?' });
  fireEvent.click(screen.getByLabelText('Blue'));
  await confirms('Somebody else has decided this tie in the meantime.');
  expect(consequenceOf.mock.calls).toEqual([[[1]]]);
});

it('says that the count has reached a further tie, and closes after the last', async () => {
  const tieOf = (...names: string[]) => ({
    contest: 0,
    title: 'Board',
    purpose: 'election',
    places: 1,
    among: names.map((name, index) => ({ index, name })),
    choices: names.map((name, index) => ({ picked: [index], leads_to: `This elects ${name}.` })),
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
