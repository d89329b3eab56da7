// What the page of a result says.
import { expect, it } from 'vitest';
import type { ContestResult } from 'voting-sdk/api/types';
import {
  all,
  allByRole,
  allByText,
  api,
  cast,
  closeElection,
  emailOf,
  finalResult,
  importElection,
  openBallot,
  openElection,
  options,
  review,
  sees,
  signIn,
  signOut,
  textOf,
  tick,
  toggle,
  VOTERS,
  visit,
  voteFor,
  voting,
} from './kit';

const motion = (rules: object) => ({
  results: 'voters',
  contests: [{ title: 'Shall we build?', method: 'plurality', options: options('Yes', 'No'), ...rules }],
});

async function resultRows(): Promise<string[][]> {
  await sees(/./, '.result-grid table');
  return all('.result-grid tbody tr').map((row) => [...row.children].map(textOf));
}

async function closeAndRead(id: string): Promise<void> {
  await closeElection(id);
  await visit(`/app/elections/${id}/result`);
  await sees('Final and verified');
}

it.each([
  ['scottish-stv', '3'],
  ['schulze', '1'],
  ['plurality', '3'],
] as const)('says what the authorities have certified, to everyone: %s', async (method, seats) => {
  const id = importElection(
    method,
    voting(['generate', 'blt', '--seed', '7', '--ballots', '60', '--candidates', '7', '--seats', seats]),
  );
  const certified = ((await finalResult(id)).contests[0] as ContestResult).options;
  await visit(`/app/elections/${id}/result`);
  const shown = (await resultRows()).map((cells) => [cells[0], cells[1], cells.at(-1) === 'Elected']);
  expect(shown).toEqual(certified.map(({ name, votes, elected }) => [name, String(votes), Boolean(elected)]));
});

it('says that the quorum was missed, and not that nobody has the majority', async () => {
  await closeAndRead(await openElection('Motion', motion({ majority: 'two-thirds', quorum_percent: 50 })));
  await sees('No decision, because too few people voted.');
  await sees('Minimum turnout: 2 of the 3 voters (50%) had to take part, and 0 did. Not reached.');
  expect(allByText(/majority/i)).toHaveLength(0);
});

it('goes by what votes weigh, and so do the shares; voters are told what theirs weighs', async () => {
  const shares = VOTERS.map((voter, place) => ({ email: emailOf(voter), weight: [70, 20, 10][place] }));
  const id = await openElection('Motion', motion({ majority: 'absolute', quorum_percent: 60, quorum_of: 'weight' }), shares);
  await signIn('alice');
  await visit(`/app/elections/${id}`);
  await sees('You have 70 of the 100 votes.');
  await toggle('Shall we build?');
  await sees('The result is valid if at least 60 % of all votes are cast.');
  await sees('If there is a tie, the motion fails.');
  await visit(`/app/elections/${id}/vote`);
  await tick('Yes');
  await review();
  await sees('You have 70 of the 100 votes.');
  await cast();
  await closeAndRead(id);
  expect(await resultRows()).toEqual([
    ['Yes', '70', '70.0%', 'Won'],
    ['No', '0', '0.0%', ''],
  ]);
  expect(allByText(/^70$/), 'no chart repeats the table').toHaveLength(1);
  await sees('1 ballot with a total weight of 70, of which 0 blank');
  await sees('Percentages are of the 100 votes of everyone entitled to vote, whether they voted or not.');
  await sees('Minimum turnout: 60 of the 100 votes (60%) had to be cast, and 70 were. Reached.');
  await sees('Absolute majority: 51 votes needed. Reached.');
});

it('says that a tied motion has failed, and speaks of no lot', async () => {
  const id = await openElection('Motion', motion({}));
  for (const [voter, choice] of [
    ['bob', 'Yes'],
    ['carol', 'No'],
  ] as const) {
    await openBallot(voter, id);
    await voteFor(choice);
  }
  signOut();
  await closeAndRead(id);
  await sees('The motion fails, because the vote is tied.');
  await sees('Yes and No were tied.');
  expect(allByText(/\blot\b/)).toHaveLength(0);
});

it('a cancelled election has no result, and no page promises one', async () => {
  const id = await openElection('Called off', { results: 'public' });
  await visit(`/app/elections/${id}/result`);
  await sees('0 of 3 have voted');
  await api('POST', `/elections/${id}/cancel`, { reason: 'The hall has burnt down.' });
  // The open page updates without a reload.
  await sees('No votes will be counted, and there is no result.');
  await sees('Reason: The hall has burnt down.');
  expect(all('.turnout, table')).toHaveLength(0);
  await visit(`/app/elections/${id}`);
  await sees('No votes will be counted, and there is no result.');
  expect(all('.turnout')).toHaveLength(0);
  expect(allByRole('link', /result/i)).toHaveLength(0);
  await visit('/app/elections');
  const item = (await sees('Called off', '.election')).closest('.election') as HTMLElement;
  await sees('No votes will be counted.', item);
  expect(all('.turnout', item)).toHaveLength(0);
});
