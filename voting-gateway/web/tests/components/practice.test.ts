// What the real gateway's pages say about practices. The browser tests go into one.
import { expect, it } from 'vitest';
import { allByRole, arrivesAt, draft, heading, intercept, openElection, press, sees, signIn, visit } from './kit';

it('offers a practice beside the main action of a draft, and says why none can start', async () => {
  const id = await draft('To be rehearsed');
  const full = { status: 409, code: 'too_many_practices', title: 'Conflict', detail: 'full' };
  intercept('POST', `/elections/${id}/practice`, () => Response.json(full, { status: 409 }));
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await press('Practise');
  await sees('Too many practices are running on this server.', 'dialog');

  await visit(`/app/admin/${await openElection('Under way')}`);
  await heading('Under way');
  expect(allByRole('button', 'Practise').map((button) => button.parentElement?.className)).toEqual(['more-panel']);
});

it('explains the link of an ended practice, and takes its organiser back', async () => {
  await visit('/app/practice#ended');
  await heading('This practice has ended');

  await signIn('admin');
  await visit('/app/practice?back=%2Fapp%2Fadmin%2Felections');
  await arrivesAt('/app/admin/elections');
  await sees('The practice has ended.');
});
