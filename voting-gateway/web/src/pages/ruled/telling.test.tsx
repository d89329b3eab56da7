// What the pages tell voters and tellers about a question's own rules.
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import type { Contest, Election, Sealing } from 'voting-sdk/api/types';
import type { Bylaws, Labelled } from 'voting-sdk/bylaws/types';
import { Lead, Options } from '../paper/BallotParts';
import { FiguresForm } from '../paper/FiguresForm';
import type { PaperCount } from '../paper/service';
import { ResultNote } from '../sealed/ResultNote';
import { SealContents } from '../verify/SealContents';
import { ContestField } from '../vote/ContestField';
import { Choice } from '../vote/Paper';
import { Held } from '../vote/sealed/Held';
import { EMPTY } from '../vote/selection';
import { contestOf } from '../vote/testing';
import { labelsIn } from './people';
import { StruckVoter } from './Striking';
import { show } from './testing';

vi.mock('../../app/organisation', () => ({ useOrganisation: () => ({ email: 'office@example.org' }) }));

const ruled = (rules: Bylaws, fields: Partial<Contest> = {}): Contest =>
  ({ ...contestOf('Ada Bob Cyd', fields), rules }) as Contest;
const candidates: Labelled[] = [
  { name: 'Ada', list: 'Red', employer: 'Acme', born: '1971-03-14' },
  { name: 'Bob', list: 'Red', employer: 'Acme' },
  { name: 'Cyd', list: 'Blue' },
];
const STRIKE_OUTS = ruled({ ballot: 'strike-outs', lists: {}, candidates });
const YES_NO = ruled({ ballot: 'yes-no' }, { max: 2 });
const CAPPED = ruled({ limits: [{ label: 'employer', at_most: 1 }], candidates }, { max: 2 });

it('names a tested ballot’s choices alike on both devices, whatever order was drawn', async () => {
  const contests = [STRIKE_OUTS, { ...YES_NO, withdrawn: [1] }];
  const held = [{ marks: [1, 3] }, { marks: [0] }];
  const drawn = contests.map((contest) => ({ ...contest, shown: [2, 1, 0] }));
  await show(
    [<Held key="first" contests={drawn} held={held} />, <SealContents key="second" title="" contests={contests} held={held} />],
    ['sealed'],
  );
  const lines = () =>
    [...document.querySelectorAll('.paper')].map((paper) =>
      [...paper.querySelectorAll('li')].map((line) => line.textContent).join(),
    );
  await waitFor(() => expect(lines()[0]).toMatch(/^Red,Ada: Struck out,Ada: Yes,Bob: .*ithdrawn,Cyd: Abstain$/));
  await waitFor(() => expect(lines()[1]).toBe(lines()[0]));
});

it('states a cap on the ballot, and says there and in the review who cannot all be elected', async () => {
  const props = { contest: CAPPED, draft: { ...EMPTY, marks: [0, 1] }, onChange: () => {} };
  await show([<ContestField key="ballot" {...props} issue={null} />, <Choice key="review" {...props} />]);
  await screen.findByText('At most one seat can go to candidates with the same “employer”.');
  await waitFor(() => expect(screen.getAllByText(/Ada and Bob \(employer: Acme\)\. Only 1 of them/)).toHaveLength(2));
});

it('counts sitting members towards a cap', async () => {
  const contest = ruled({ limits: [{ label: 'employer', at_most: 1, held: { Acme: 1 } }], candidates });
  await show(<Choice contest={contest} draft={{ ...EMPTY, marks: [0] }} onChange={() => {}} />);
  await screen.findByText(/The rules leave no seat/);
});

it('prints a cap and the address of the rules, but not for plain yes and no', async () => {
  await show(
    [CAPPED, YES_NO].map((contest) => <Lead key={JSON.stringify(contest)} id="e1" contest={contest} isWeighted={false} />),
    ['paper'],
  );
  await screen.findByText(/At most one seat/);
  expect(screen.getByText(/Special rules/).textContent).toMatch(/http.*\/app\/elections\/e1$/);
});

it('prints a name before its yes and no', async () => {
  await show(<Options choices={[{ name: 'Fay', mark: 'yes-no' }]} columns={1} />, ['paper']);
  expect((await screen.findByRole('listitem')).textContent).toBe('Fay YesNo');
});

it('keeps a label that only breaks ties off the ballot', () => {
  expect(labelsIn(ruled({ candidates, lists: {}, ties: [{ lowest: 'born' }] }), 0)).toBe('employer: Acme');
});

it.each([
  [STRIKE_OUTS, { 'Cyd: not struck out': 1 }, /Cyd has 1, but the list “Blue” has only 0/],
  [STRIKE_OUTS, { 'List “Red”': 1, 'List “Blue”': 1 }, /lists’ votes add up to 2/],
  [YES_NO, { 'Bob: yes': 1, 'Bob: no': 1 }, /votes for Bob add up to 2/],
  [YES_NO, { 'Ada: yes': 1, 'Bob: yes': 1, 'Cyd: yes': 1 }, /yes votes add up to 3.*only 2/],
  [ruled({ total_points: 3 }, { method: 'score', max: 3, max_score: 3 }), { Ada: 2, Bob: 2 }, /points add up to 4.*only 3/],
])('names a teller’s impossible figure in the form: %#', async (contest, typed, text) => {
  await show(<FiguresForm id="e1" contest={contest} count={{ contest: 0, weight: 1 } as PaperCount} onDone={() => {}} />, [
    'paper',
  ]);
  for (const [label, value] of Object.entries({ ...typed, 'Valid ballots': 1 }))
    fireEvent.change(await screen.findByLabelText(label), { target: { value } });
  fireEvent.submit(document.querySelector('form') as HTMLFormElement);
  await screen.findAllByText(text);
  expect(screen.queryByRole('dialog')).toBeNull();
});

it('gives a struck voter the reason and somebody to ask', async () => {
  await show(<StruckVoter election={{ struck: { strikes: [{ reason: 'No longer a member' }] } } as Election} />, ['ruled']);
  await screen.findByText('No longer a member');
  screen.getByText(/contact office@example.org/);
});

it('does not claim that votes are being counted while a hidden tie may be waiting', async () => {
  const sealing = { trustees: [], threshold: 1, min_ballots: 1, decrypted: true } as unknown as Sealing;
  const election = { phase: 'closed', voted: 5, sealing, contests: [ruled({ ties: ['person'] })] } as Election;
  await show(<ResultNote election={election} sealing={sealing} final={false} />, ['sealed']);
  await screen.findByText(/If the count reaches a tie/);
});

it('says nothing of a value that is not published', () => {
  expect(labelsIn(ruled({ candidates: [{ name: 'Ada', member: '≠ no', region: 'North' }] }), 0)).toBe('region: North');
});
