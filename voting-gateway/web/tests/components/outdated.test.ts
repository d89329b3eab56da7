// Pages say that the server has lost changes to a roll, and that it was repaired.
import { expect, it } from 'vitest';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { alter, draftMeeting, emailOf, openElection, sees, signIn, visit } from './kit';

it('tells everybody of an outdated roll and of its repairs, and only organisers of the command', async () => {
  const id = await openElection('Outdated roll');
  const repairs = [{ repaired_at: '2030-05-01T10:00:00Z', reason: 'A replica lagged' }];
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, roll_outdated: true, roll_repairs: repairs }));
  await visit(`/app/elections/${id}`);
  await sees('The list of voters is out of date');
  expect(document.body.textContent).toContain('Reason: A replica lagged');
  expect(document.body.textContent).not.toContain('voting repair');

  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await sees(`voting repair roll ${id.slice(0, 8)} FILE --reason TEXT`);
});

it('does not say that people cannot vote once voting is over', async () => {
  const id = await openElection('Outdated and closed');
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, phase: 'closed', roll_outdated: true }));
  await visit(`/app/elections/${id}`);
  await sees('The list of voters is out of date');
  expect(document.body.textContent).not.toContain('unable to vote');
});

it('warns on the page for letters', async () => {
  const id = await openElection('Outdated letters');
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, roll_outdated: true }));
  await signIn('admin');
  await visit(`/app/admin/${id}/letters`);
  await sees('Do not post these letters until the list of voters is repaired. The repair may change their access codes.');
});

it('tells the chair of a meeting', async () => {
  const { id, post } = await draftMeeting({ title: 'Outdated roll' }, [{ email: emailOf('alice') }]);
  await post('/open');
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, roll_outdated: true }));
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await sees(`voting repair roll ${id.slice(0, 8)} FILE --reason TEXT`);
});

it('lists a loss on Today, with what was lost', async () => {
  const detail = 'The roll of “Board” may be outdated.';
  const item = { kind: 'outdated', election_id: '1'.repeat(32), title: 'Board', meeting: false, detail } as const;
  alter<Schemas['Today']>('/today', (today) => ({ ...today, needs: [item] }));
  await signIn('admin');
  await visit('/app/admin');
  await sees('Recover lost changes');
  await sees(detail);
});
