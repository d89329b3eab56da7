// What an organiser sees while a network has no backup of what they have announced.
import { it } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { alter, draftMeeting, emailOf, openElection, sees, signIn, visit } from './kit';

const WARNING = 'This may not be backed up yet';

function withoutBackup(id: string): void {
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, lacks_backup: true }));
}

it('warns the organiser of an election', async () => {
  const id = await openElection('Not backed up');
  withoutBackup(id);
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await sees(WARNING);
});

it('warns the chair of a meeting', async () => {
  const { id, post } = await draftMeeting({ title: 'Not backed up' }, [{ email: emailOf('alice') }]);
  await post('/open');
  withoutBackup(id);
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await sees(WARNING);
});
