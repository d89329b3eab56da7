// What a meeting's pages say after a restore from a backup. The gateway's answers are changed to those of a restored one.
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Election, Restore } from 'voting-sdk/api/types';
import type { Mandate, Standing } from 'voting-sdk/meeting/standing';
import type { Meeting } from '../../src/pages/meeting/api';
import {
  all,
  allByRole,
  alter,
  api,
  draftMeeting,
  emailOf,
  eventually,
  find,
  intercept,
  openElection,
  press,
  sees,
  settled,
  shownText,
  signIn,
  signOut,
  user,
  VOTERS,
  visit,
} from './kit';

const ROLL = VOTERS.map((name) => ({ email: emailOf(name), name: name.toUpperCase() }));

/** Opens a meeting and a vote. Alice is present, and represents Bob. */
async function inVote() {
  const { id, post } = await draftMeeting({ title: 'Restored', proxies: { most_held: 1 } }, ROLL);
  await post('/open');
  await post('/check-in', { label: emailOf('alice') });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  const ask = async (title: string) => (await post('/votes', { secret: false, contests: [{ title, motion: true }] })).id;
  const vote = await ask('Boat');
  return { id, vote, ask, close: () => post(`/votes/${vote}/close`) };
}

async function castBoth(id: string): Promise<void> {
  await signIn('alice');
  await visit(`/app/meetings/${id}`);
  for (const option of allByRole('radio', 'For')) await user.click(option);
  await press(/^Cast /);
  await sees('You have voted');
}

function restore(ids: string[], { waited = false } = {}): void {
  const copied = new Date(Date.now() - 600_000).toISOString();
  const restores: Restore[] = [
    { copied_at: copied, restored_at: new Date().toISOString(), waited, ...(!waited && { lost_from: copied }) },
  ];
  for (const id of ids) alter<Election>(`/elections/${id}`, (election) => ({ ...election, restores }));
}

const uncast = ({ standing, ...ballot }: Mandate): Mandate => ({
  ...ballot,
  voted: false,
  standing: standing && { ...standing, status: 'can-vote', voted: undefined, online: false },
});

function loseBallots(id: string): void {
  intercept('GET', /^\/ballots\/\w+$/, () => Response.json({ status: 'unknown' }));
  alter<Standing>(`/elections/${id}/me`, (standing) => ({
    ...standing,
    votes: standing.votes.map((vote) => ({ ...vote, ballots: vote.ballots.map(uncast) })),
  }));
}

it('tells a member of each lost ballot, and only of those', async () => {
  const { id, vote, close } = await inVote();
  const path = `/app/meetings/${id}`;
  await castBoth(id);
  restore([id, vote]);
  await visit(path);
  await sees('You have voted');
  expect(shownText()).not.toMatch(/lost|restored/);

  loseBallots(id);
  await visit(path);
  await sees('Your vote was lost');
  await sees('The vote that you cast on behalf of BOB was lost');
  expect(shownText()).toMatch(/Please vote again\..*Cast /);
  expect(shownText()).not.toMatch(/You have voted|Your receipt/);

  const stop = alter<Meeting>(`/meetings/${id}`, (meeting) => ({
    ...meeting,
    current: undefined,
    votes: meeting.votes.map((one) => ({ ...one, phase: 'draft', called_at: undefined, voted: 0 })),
  }));
  await visit(path);
  await eventually(() => expect(shownText()).toMatch(/This concerns “Boat”.*when the chair reopens this question/));
  stop();

  await close();
  await visit(path);
  await eventually(() => expect(shownText()).toContain('Voting has closed, and it is not in the result'));
});

it('raises the alarm if no restore explains a missing ballot', async () => {
  const { id } = await inVote();
  await castBoth(id);
  loseBallots(id);
  await visit(`/app/meetings/${id}`);
  await sees('Your vote is missing');
  await sees('The vote that you cast on behalf of BOB is missing');
});

it('tells the chair, the door and the hall, until the next vote', async () => {
  const { id, vote, ask, close } = await inVote();
  restore([id]);
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}/door`);
  await sees(/^Check the attendance before the next vote/);
  await visit(`/app/admin/meetings/${id}`);
  await sees(/If you had already closed this vote, cancel it and hold it again/);
  await close();
  await sees(/^“Boat” was open at the time/);
  await visit(`/app/meetings/${id}/screen`);
  await sees(/restored from a backup during this vote/);
  await eventually(async () => expect((await api<Election>('GET', `/elections/${vote}`)).phase).toBe('published'));
  await ask('Shed');
  await sees('Shed');
  expect(shownText()).not.toContain('restored');
});

it('alarms nobody if the server waited for its copy', async () => {
  const { id } = await inVote();
  restore([id], { waited: true });
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await sees(/No confirmed vote should be missing/);
  await sees('“Boat” is open. If you had already closed it, close it again now.');
  expect(all('.notice-warning').filter((notice) => notice.textContent?.includes('restored'))).toEqual([]);
  await visit(`/app/meetings/${id}/screen`);
  await settled();
  expect(shownText()).not.toContain('restored');
});

it('keeps the projector awake for as long as it shows the meeting', async () => {
  const release = vi.fn();
  const request = vi.fn().mockRejectedValueOnce(new Error('saving power')).mockResolvedValue({ release });
  Object.defineProperty(navigator, 'wakeLock', { value: { request }, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'wakeLock'));
  await visit(`/app/meetings/${(await inVote()).id}/screen`);
  document.dispatchEvent(new Event('visibilitychange'));
  expect(request.mock.calls).toEqual([['screen'], ['screen']]);
  signOut();
  await eventually(() => expect(release).toHaveBeenCalledOnce());
});

it('tells a proxy in an ordinary election', async () => {
  const id = await openElection('By proxy', { secrecy: 'open', proxies: { most_held: 1 } }, ROLL);
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  await signIn('alice');
  await visit(`/app/elections/${id}`);
  await user.click(await find('radio', 'Ada'));
  await press(/^Cast /);
  await sees(/^You have voted/);
  restore([id]);
  loseBallots(id);
  await visit(`/app/elections/${id}`);
  await sees('The vote that you cast on behalf of BOB was lost');
  await find('radio', 'Ada');
});

it('warns the organiser of a secret election against a second count', async () => {
  const id = await openElection('Counted before', { secrecy: 'secret' }, ROLL);
  restore([id]);
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await sees(/Comparing two results can reveal how people voted/);
});
