/** What organisers and the hall are told where own rules or paper change the usual words. */
import { screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { OwnQuorum } from '../meeting/OwnQuorum';
import { Attendance } from '../meeting/screen/Screen';
import { show } from '../ruled/testing';
import { BallotWords } from './BallotWords';
import { ConfirmAct } from './ConfirmAct';
import { asMethod, ballotOf, newDraft, newOption, newQuestion } from './draft';
import { LeftOut } from './meetings/LeftOut';
import { AgendaRows } from './meetings/session/AgendaRows';

vi.mock('./UnansweredWithdrawals', () => ({ UnansweredWithdrawals: () => null, useWaitingWithdrawals: () => [] }));

const count = (voters: number) => ({ voters, weight: voters });
const item = { id: 'v', title: 'Dues', status: 'done', votes: ['v'], ties: [], amendments: [], decisions: [] };
const meetingWith = (vote: object) =>
  ({
    id: 'm',
    current: 'v',
    votes: [{ id: 'v', ...vote }],
    agenda: [item],
    present: count(5),
    roll: count(8),
    quorum: { met: true, needed: count(2), counted: count(5) },
  }) as never;

it('gives the instructions of the real ballot', async () => {
  const options = ['Ada', 'Bob'].map((name) => ({ ...newOption(), name }));
  const question = { ...asMethod(newQuestion(), 'score'), options, rules: { total_points: 7 } };
  await show(<BallotWords ballot={ballotOf({ ...newDraft('UTC', 0), questions: [question] })} />, ['admin']);
  await screen.findByText(/You have 7 points/);
});

it('tells the hall that a vote misses its own quorum, although the meeting has one', async () => {
  const vote = { phase: 'open', missed_quorum: { contest: 0, by_weight: false, needed: 6, attending: 5 } };
  await show(
    [<OwnQuorum key="why" vote={vote as never} />, <Attendance key="foot" meeting={meetingWith(vote)} />],
    ['proceedings'],
  );
  await screen.findByText(/It needs 6 members, and has 5/);
  screen.getByText('No quorum for this vote');
  expect(screen.queryByText('Quorum met')).toBeNull();
});

it('tells the chair who was left out of a vote, and why', async () => {
  const withdrawals = [{ contest: 0, option: 0, name: 'Ada', reason: 'Already elected to Chair' }];
  await show(<LeftOut vote={{ withdrawals } as never} />, ['admin']);
  await screen.findByText('Ada: Already elected to Chair');
});

it.each([
  ['closed', '(No result yet)'],
  ['published', '(Done)'],
])('marks a vote that is %s as %s on the agenda', async (phase, status) => {
  await show(<AgendaRows meeting={meetingWith({ phase })} shown={undefined} onChoose={vi.fn()} onPrepare={vi.fn()} />, [
    'admin',
    'chair',
  ]);
  await screen.findByText(status);
});

it.each([
  ['close', /6 of 7 have voted online/],
  ['publish', /Only 1 person used one of the two ways/],
] as const)('does not pass off a part of the turnout as all of it, when asked to %s', async (act, words) => {
  const election = { id: 'e', contests: [], roll_size: 7, paper: {}, discloses: { few: 1, alike: [] } } as never;
  await show(<ConfirmAct act={act} election={election} voted={6} onDone={vi.fn()} onFailed={vi.fn()} onLeave={vi.fn()} />, [
    'admin',
  ]);
  await screen.findByText(words);
});
