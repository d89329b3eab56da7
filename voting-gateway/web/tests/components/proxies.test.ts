// What the office is told about proxies.
import { it } from 'vitest';
import { api, emailOf, openElection, sees, signIn, visit } from './kit';

it('warns the office of a proxy whose holder has appointed somebody too', async () => {
  const voters = (['alice', 'bob', 'carol'] as const).map((person) => ({ email: emailOf(person), name: person.toUpperCase() }));
  const id = await openElection('With a chain', { proxies: { most_held: 2 } }, voters);
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('alice'), holder: emailOf('bob') });
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('carol') });
  await signIn('admin');
  await visit(`/app/admin/${id}`);
  await sees(/Nobody will vote for ALICE unless BOB takes part in person/);
});
