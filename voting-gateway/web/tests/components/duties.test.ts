// Helpers who only work the door or count paper ballots.
import { expect, it } from 'vitest';
import type { Schemas, Session } from 'voting-sdk/api/types';
import { session } from '../../src/session';
import { allByRole, api, choose, field, fill, find, follow, invite, press, sees, signIn, signOut, toggle, visit } from './kit';

const HELPER = { email: 'dora-on-duty@example.org', password: 'correct horse battery staple' };

async function signInHelper(): Promise<void> {
  signOut();
  await session.begin(() => api<Session>('POST', '/auth/login', HELPER, null));
}

it('offers the door first, and gives each duty a page with only its own work', async () => {
  await invite(HELPER, 'Dora Door', 'organiser');
  const rules = { title: 'With duties', members_only: true, proxies: { most_held: 1 } };
  const { id } = await api<Schemas['Meeting']>('POST', '/meetings', rules);
  await api('POST', `/elections/${id}/voters`, 'Number,Name\n1,Una Pell\n2,Ivo Marsh\n3,Kim Lund\n');
  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  expect(await field('What they can do')).toHaveProperty('value', 'door');
  await fill('Add a helper', HELPER.email);
  await press('Add a helper');
  await find('button', 'Remove Dora Door as a helper');
  await api('POST', `/meetings/${id}/open`, {});

  await signInHelper();
  await visit('/app/admin/meetings');
  await follow('With duties');
  await sees('You are helping at the door.');
  await press('Check in: Una Pell');
  await find('button', 'Check out: Una Pell');
  // The site's own menu leads to the organisation's member list, which every organiser's account may read.
  const page = await find('main');
  expect([...allByRole('button', /Hand out a code/), ...allByRole('link', /Open the card|Members|Minutes/, page)]).toEqual([]);
  await toggle('Record a written proxy');
  await fill('Member who grants it', 'ivo');
  await press('Ivo Marsh (2)');
  await fill('Member who holds it', 'una');
  await press('Una Pell (1)');
  await press('Record the proxy');
  await sees('Una Pell (1) holds the proxy of Ivo Marsh (2).');

  await signIn('admin');
  await visit(`/app/admin/meetings/${id}`);
  await fill('Add a helper', HELPER.email);
  await choose('What they can do', 'Count paper only');
  await press('Add a helper');
  await sees('Count paper only', 'li');
  const motion = { contests: [{ title: 'Boat', motion: true }], paper: 'online-wins' };
  const vote = await api<Schemas['MeetingVote']>('POST', `/meetings/${id}/votes`, motion);
  await api('POST', `/elections/${vote.id}/paper/mark`, { labels: ['1'] });
  await api('POST', `/meetings/${id}/votes/${vote.id}/close`, {});

  await signInHelper();
  await visit(`/app/admin/meetings/${id}/door`);
  await follow('Count “Boat”');
  await sees(/^You can start counting once/);
  expect(allByRole('button', /Make the list final|Mark/)).toEqual([]);
  await api('POST', `/elections/${vote.id}/paper/settle`, {});
  await visit(`/app/admin/${vote.id}/paper`);
  await sees('1 paper ballot has this question.');
});
