import { fireEvent, screen } from '@testing-library/dom';
import type { ReactNode } from 'react';
import { expect, it, vi } from 'vitest';
import { FiguresForm } from '../paper/FiguresForm';
import { show } from '../ruled/testing';
import { contestOf } from '../vote/testing';
import { type Act, ConfirmAct } from './ConfirmAct';
import DecisionDialog from './decisions/DecisionDialog';
import { TieDialog } from './decisions/TieDialog';
import { CancelVote } from './meetings/Cancel';
import { HeldFigures } from './meetings/Secrecy';
import { DecideItem } from './meetings/session/Decide';
import { isPending } from './UnansweredWithdrawals';

vi.mock('./service', async (original) => ({
  ...(await original<object>()),
  withdrawalsQuery: (id: string) => ({
    queryKey: ['withdrawals', id],
    queryFn: () => ({
      requests: [
        { number: 1, state: 'declined', name: 'Ada' },
        { number: 2, state: id === 'v' ? 'asked' : 'declined', name: 'Bob' },
        // Cyd is out, although a second request is still open.
        { number: 3, state: 'left-out', name: 'Cyd', contest: 0, option: 2 },
        { number: 4, state: 'asked', name: 'Cyd', contest: 0, option: 2 },
      ],
    }),
  }),
}));
vi.mock('./decisions/service', async (original) => ({
  ...(await original<object>()),
  openStrikesQuery: () => ({ queryKey: ['strikes'], queryFn: () => [] }),
}));
vi.mock('./meetings/session/service', async (original) => ({
  ...(await original<object>()),
  setUpQuery: () => ({ queryKey: ['set-up'], queryFn: () => ({ contests: [contest] }) }),
}));
vi.mock('../../services/elections', async (original) => ({
  ...(await original<object>()),
  getElectionDetails: async () => ({ id: 'v', contests: [] }),
}));
vi.mock('./meetings/session/course', async (original) => ({ ...(await original<object>()), canDecide: () => true }));
vi.mock('../meeting/VoteResult', () => ({ VoteResult: () => null }));

const contest = contestOf('Ada Bob');
const dialog = { onDone: vi.fn(), onFailed: vi.fn(), onLeave: vi.fn() };
const electionIn = (phase: string) => ({ id: 'v', phase, contests: [], roll_size: 7 }) as never;
const confirm = (act: Act, phase: string) => <ConfirmAct act={act} election={electionIn(phase)} voted={7} {...dialog} />;
const vote = { id: 'v', title: 'Chair', phase: 'open', called_at: '2040-05-04T17:00:00Z' } as never;
const meeting = { id: 'm', phase: 'open', votes: [vote], roll: { voters: 7, weight: 7 }, quorum: { met: true } } as never;
const item = { id: 'i', title: 'Chair', kind: 'election', votes: ['v'] } as never;
const tie = { contest: 0, title: 'Chair', purpose: 'election', ask_for: 'winner', places: 1, among: [] } as never;
const count = { contest: 0, weight: 0 } as never;

const COUNTING = /Bob then stays in the count and can be elected/;
const LATE = /can no longer be approved. Bob stays in the result/;

const STEPS: [step: string, node: ReactNode, words: RegExp, hasButton?: boolean][] = [
  ['closing', confirm('close', 'open'), COUNTING],
  ['completing a count', confirm('certify', 'closed'), COUNTING],
  ['publishing', confirm('publish', 'tallied'), LATE],
  ['publishing held figures', <HeldFigures key="held" meeting={meeting} vote={vote} />, LATE],
  ['deciding a tie', <TieDialog key="tie" id="v" tie={tie} {...dialog} />, COUNTING],
  ['the final roll', <DecisionDialog key="roll" decision="finalRoll" election={electionIn('closed')} {...dialog} />, COUNTING],
  ['entering figures', <FiguresForm key="paper" id="v" contest={contest} count={count} isOrganiser {...dialog} />, COUNTING, true],
  ['cancelling a vote', <CancelVote key="cancel" meeting={meeting} vote={vote} />, /Bob can still be elected in a repeat/, true],
  ['a show of hands', <DecideItem key="hands" meeting={meeting} item={item} />, /no effect on this decision, so Bob/, true],
];

it.each(STEPS)('warns of an unanswered withdrawal before %s', async (_, node, words, hasButton) => {
  await show(node, ['admin', 'chair', 'decisions', 'paper']);
  if (hasButton) fireEvent.click(await screen.findByRole('button'));
  await screen.findByText(words);
  screen.getByText('The request to withdraw Bob is still open');
  expect(screen.queryByText(/withdraw (Ada|Cyd)/)).toBeNull();
});

it('treats an interrupted approval as pending, unless the gateway says otherwise', () => {
  expect(isPending({ state: 'agreed' } as never, [])).toBe(true);
  expect(isPending({ state: 'agreed', pending: false } as never, [])).toBe(false);
});
