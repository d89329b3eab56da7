// An election that is opened and closed by hand.
import { expect, it } from 'vitest';
import {
  closeElection,
  field,
  finalResult,
  find,
  openElection,
  sees,
  signIn,
  textOf,
  tick,
  toggle,
  visit,
  voteFor,
  votingLink,
} from './kit';

async function expectNoDate(shown: string): Promise<void> {
  await sees(shown);
  expect(textOf(await find('main')), location.pathname).not.toMatch(/Jan (1970|207[12])|Dec 9999|Jan 10000/);
}

it.each([
  ['Planned', { start_date: '2071-01-01T08:00:00Z', end_date: '2072-01-01T08:00:00Z' }],
  ['Undated', { start_date: undefined, end_date: undefined }],
])('no page shows a date that binds nobody: %s', async (title, dates) => {
  const id = await openElection(title, dates, [{ email: 'ann@example.org', name: 'Ann Lee' }]);
  const link = await votingLink(id);
  await visit(link);
  await field('Ada');
  await visit(`/app/elections/${id}`);
  await expectNoDate('Voting is open until the organiser closes it.');
  await visit('/app/elections');
  await expectNoDate(title);
  await visit(link);
  await voteFor('Ada');
  await expectNoDate('You can see the result once it is published.');
  await visit('/app/results');
  await expectNoDate(title);

  await signIn('admin');
  await visit('/app/admin');
  await expectNoDate(title);
  await visit('/app/admin/elections');
  await expectNoDate(title);
  await visit(`/app/admin/${id}`);
  await expectNoDate('Until you close it.');
  await visit(`/app/admin/${id}/letters`);
  await tick(/^A letter for everybody/);
  await expectNoDate('Ann Lee');

  await closeElection(id);
  await finalResult(id);
  await visit('/app/admin/elections');
  await toggle(/^Finished/);
  await expectNoDate(title);
  await visit('/app/elections');
  await expectNoDate(title);
});
