// What the office and members are told about proxies.
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Standing } from 'voting-sdk/meeting/standing';
import { wallet } from '../../src/services/wallet';
import {
  allByRole,
  alter,
  api,
  emailOf,
  find,
  openBallot,
  openElection,
  press,
  sees,
  shownText,
  signIn,
  user,
  visit,
  voteFor,
} from './kit';

it('warns the office of a proxy whose holder has appointed somebody too', async () => {
  const voters = (['alice', 'bob', 'carol'] as const).map((person) => ({ email: emailOf(person), name: person.toUpperCase() }));
  const id = await openElection('With a chain', { proxies: { most_held: 2 } }, voters);
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('alice'), holder: emailOf('bob') });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('carol') });
  await signIn('admin');
  await visit(`/app/admin/${id}/voters`);
  await sees(/Nobody will vote for ALICE unless BOB takes part in person/);
});

/** Alice holds Bob's proxy and Carol holds hers. She casts her own ballot, and takes a device that has other keys. */
async function voteAndChangeDevice(title: string, revote: string): Promise<string> {
  const id = await openElection(title, { revote, proxies: { most_held: 1 } });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('alice'), holder: emailOf('carol') });
  await openBallot('alice', id);
  await voteFor('Ada');
  const { voterKey } = wallet;
  const other = vi.spyOn(wallet, 'voterKey').mockImplementation((account, election) => voterKey(`${account} elsewhere`, election));
  onTestFinished(() => other.mockRestore());
  return id;
}

it('tells a holder on a second device that only the first can vote for others', async () => {
  const id = await voteAndChangeDevice('First counts, on two devices', 'first-counts');
  await visit(`/app/elections/${id}`);
  await sees(/^You can vote on behalf of .+ only on that device/);
  await sees(/^You can revoke the proxy only on the device/);
  expect([...allByRole('radio', 'Ada'), ...allByRole('button', 'Revoke my proxy')]).toEqual([]);

  // A page that was opened before she voted learns it from the refusal.
  alter<Standing>(`/elections/${id}/me`, (standing) => ({ ...standing, key: undefined }));
  await visit(`/app/elections/${id}`);
  await user.click(await find('radio', 'Ada'));
  await press(/^Cast /);
  await sees(/You can only do this there/, '[role=status]');
  await press('Revoke my proxy');
  await sees(/You can only do this there/, '[role=alert]');
  expect(shownText()).not.toContain('and that one counts');
});

it('lets a holder go on with a second device where the last ballot counts', async () => {
  const id = await voteAndChangeDevice('Last counts, on two devices', 'last-counts');
  await visit(`/app/elections/${id}`);
  await user.click(await find('radio', 'Ada'));
  await press(/^Cast /);
  await sees(/^You have voted on behalf of/);
});

it('lets a holder go on with the same device after their link was replaced', async () => {
  const id = await openElection('First counts, with a new link', { proxies: { most_held: 1 } });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  await openBallot('alice', id);
  await voteFor('Ada');
  await api('POST', `/elections/${id}/voters/${emailOf('alice')}/link`, {});
  await visit(`/app/elections/${id}`);
  await user.click(await find('radio', 'Ada'));
  await press(/^Cast /);
  await sees(/^You have voted on behalf of/);
});
