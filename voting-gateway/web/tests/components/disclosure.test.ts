// What the chair and the projector see of a secret vote that would show how members voted.
import { expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import {
  allByText,
  api,
  draftMeeting,
  fill,
  find,
  follow,
  gone,
  press,
  sees,
  shownText,
  signIn,
  signOut,
  tick,
  toggle,
  visit,
  voting,
  votingLink,
} from './kit';

const labelOf = (member: number): string => `owner${member}@example.org`;

/** Opens a meeting of owners with these weights, at which all but the last are present. */
async function inSession(weights: number[]) {
  const roll = weights.map((weight, at) => ({ email: labelOf(at), weight }));
  const { id, post } = await draftMeeting({ title: 'Owners' }, roll);
  await post('/open');
  for (const at of weights.slice(1).keys()) await post('/check-in', { label: labelOf(at) });
  return { id, post };
}

it('warns the chair before a vote, and offers to count it by head', async () => {
  const { id, post } = await inSession([1, 2, 4, 8, 16]);
  await post('/votes', { contests: [{ title: 'Roof', motion: true }], when: 'later' });
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await sees('The totals may add up in only one way');
  await press('Give every member one vote');
  await press('Give every member one vote', await find('dialog'));
  await gone(() => allByText('This vote may not stay secret'));

  await toggle('Motion from the floor');
  await fill('Wording of the motion', 'Lift');
  await sees('This vote may not stay secret');
  await tick('Give every member one vote');
  await gone(() => allByText('This vote may not stay secret'));
  await press('Open the vote');
  await sees('0 of 4 have voted');
  const { current } = await api<Schemas['Meeting']>('GET', `/meetings/${id}`);
  expect((await api<Schemas['Election']>('GET', `/elections/${current}`)).contests[0]?.by_head).toBe(true);
});

it('lets the chair announce only the outcome, and publish the figures later', async () => {
  const { id, post } = await inSession([1, 1, 1, 1]);
  const vote = await post<Schemas['MeetingVote']>('/votes', { contests: [{ title: 'Roof', motion: true }] });
  voting(['vote', await votingLink(id, labelOf(0)), '--choice', 'For']);
  await post(`/votes/${vote.id}/close`);
  const project = async (text: string): Promise<void> => {
    signOut();
    await visit(`/app/meetings/${id}/screen`);
    await sees(text);
  };
  const chair = async (): Promise<void> => {
    await signIn('admin');
    await visit(`/app/admin/meetings/${id}`);
  };
  await project('The result is held back');
  expect(shownText()).not.toMatch(/Carried|is carried/);
  await visit(`/app/elections/${id}/board`);
  await sees('The meeting’s record is not public for now');

  await chair();
  await sees('Only 1 person voted.');
  expect(shownText()).not.toMatch(/Carried|is carried/);
  await toggle('Look at the figures privately');
  await sees('Carried. 1 for, 0 against');
  await visit(`/app/elections/${vote.id}/result`);
  await sees('Not published yet');
  expect(shownText()).not.toContain('Final');
  await chair();
  await press('Announce only the outcome');
  await sees('Only the outcome was announced');
  await project('Only the outcome was announced');
  expect(shownText()).toMatch(/Carried\./);
  expect(shownText()).not.toContain('1 for');

  await chair();
  await press('Publish the figures');
  await gone(() => allByText('Publish the figures'));
  await project('Carried. 1 for, 0 against');
});

it('lets the chair mail the results of a closed meeting, also while a vote is held', async () => {
  const { id, post } = await inSession([1, 1, 1, 1]);
  const vote = await post<Schemas['MeetingVote']>('/votes', { contests: [{ title: 'Roof', motion: true }] });
  voting(['vote', await votingLink(id, labelOf(0)), '--choice', 'For']);
  await post(`/votes/${vote.id}/close`);
  expect((await post<Schemas['Meeting']>('/close')).phase).toBe('closed');
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}/minutes`);
  await find('button', 'Email the results');
  await follow('Write your own text');
  await find('button', /^Send the result/);
});

it('invites nobody to a meeting that is over, and says that its attendance list was erased', async () => {
  const { id, post } = await inSession([1, 1, 1, 1]);
  await post('/close');
  signOut();
  await visit(`/app/meetings/${id}`);
  await sees('This meeting is over.');
  expect(shownText()).not.toContain('Go to the ballot');

  await api('POST', `/elections/${id}/erasure`);
  await visit(`/app/meetings/${id}`);
  await sees('This does not affect the result.');
  expect(shownText()).not.toContain('access code');
  await signIn('admin');
  await visit(`/app/meetings/${id}/attendance`);
  await sees('The attendance list was erased');
  expect(shownText()).not.toContain('members checked in');
});
