// Running an election, and who may open the administration.
import { beforeEach, expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import {
  all,
  allByRole,
  alter,
  answer,
  api,
  arrivesAt,
  chooseMore,
  closeElection,
  dialogCloses,
  draft,
  emailOf,
  eventually,
  fill,
  find,
  follow,
  heading,
  intercept,
  openElection,
  passwordOf,
  press,
  sees,
  shownText,
  signIn,
  signOut,
  stored,
  textOf,
  tick,
  toggle,
  toggleMenu,
  visit,
  voting,
  votingLink,
} from './kit';

beforeEach(() => signIn('admin'));

it('copies the link for voters once the election is published', async () => {
  await visit(`/app/admin/${await draft('Not yet public')}`);
  await heading('Not yet public');
  expect(allByRole('button', 'Copy the link for voters')).toHaveLength(0);
  const id = await openElection('With a link');
  await visit(`/app/admin/${id}`);
  await press('Copy the link for voters');
  await sees('Copied', '[role=status]');
  expect(await navigator.clipboard.readText()).toBe(`${location.origin}/app/elections/${id}`);
});

it('offers to withdraw candidates, but no answers', async () => {
  const motion = { title: 'Buy a boat', motion: true };
  const chair = { title: 'Chair', method: 'plurality', options: [{ name: 'Ada' }, { name: 'Bob' }, { name: 'None of these' }] };
  await visit(`/app/admin/${await openElection('Only a motion', { contests: [motion] })}/ballot`);
  await heading('Only a motion');
  expect(allByRole('button', 'Withdraw a candidate')).toHaveLength(0);
  await visit(`/app/admin/${await openElection('Motion and chair', { contests: [motion, chair] })}/ballot`);
  await press('Withdraw a candidate');
  await sees('Who can no longer be elected?');
  expect([...document.querySelectorAll('dialog option')].map(({ textContent }) => textContent)).toEqual([
    'Choose…',
    'Ada (Chair)',
    'Bob (Chair)',
  ]);
});

it('cancels with a reason that everyone reads', async () => {
  const id = await openElection('To be cancelled');
  const reason = 'The list of candidates was wrong.';
  await visit(`/app/admin/${id}`);
  await chooseMore('Cancel the election');
  await answer('Cancel the election');
  await sees('Give a reason');
  await fill('Reason', reason);
  await answer('Cancel the election');
  await sees(`Reason: ${reason}`);
  expect(await api('GET', `/elections/${id}`, undefined, null)).toMatchObject({ cancel_reason: reason });
  await visit('/app/admin/elections');
  expect(shownText()).not.toContain('To be cancelled');
  await toggle(/^Finished/);
  await sees('To be cancelled');
});

it('closing again after a lost answer does not skip the warning', async () => {
  const shares = [48211, 20533, 9107, 7750, 3318, 1502, 977, 405, 230, 96, 41, 12];
  const holders = shares.map((weight, number) => ({ email: `holder${number}@example.org`, weight }));
  const id = await openElection('Dividend', { secrecy: 'secret' }, holders);
  voting(['vote', await votingLink(id), '--choice', 'Ada']);
  await visit(`/app/admin/${id}`);
  const stopLosing = intercept('POST', `/elections/${id}/close`, async (request, send) => {
    stopLosing();
    await send(request);
    throw new TypeError('Failed to fetch');
  });
  await press('Close voting');
  await answer('Close voting');
  await find('alert', undefined, await find('dialog'));
  await eventually(async () => expect((await stored(id)).phase).toBe('tallied'));
  await answer('Close voting');
  await dialogCloses();
  expect((await stored(id)).phase).toBe('tallied');
  await press('Publish the result');
  await sees('This result reveals how individuals voted', 'dialog');
});

it('shows the audit log to officers alone, and notices what was changed in it', async () => {
  const opened = `POST /elections/${await openElection('Written down')}/open`;
  await visit('/app/settings');
  await follow('Audit log');
  await heading('Audit log');
  await sees(new RegExp(`${opened}.*done`, 'i'), 'tr');
  await sees('These lines form an unbroken chain');
  alter<Schemas['AuditPage']>('/audit', (page) => ({
    ...page,
    lines: page.lines.map((line) => line.replace(opened, 'POST /nothing')),
  }));
  await visit('/app/log');
  await sees(/^Line [\d,]+ has been altered/, '[role=alert]');
  expect(all('tr.is-wrong').map(textOf)).toEqual([expect.stringContaining('POST /nothing')]);

  await signIn('alice');
  await visit('/app/elections');
  expect(allByRole('link', /audit log/i)).toHaveLength(0);
  await visit('/app/log');
  await heading('You cannot open this page');
});

it('asks who comes without a session to sign in, and leads back', async () => {
  signOut();
  await visit('/app/admin/new');
  await arrivesAt(/^\/app\/login\?back=%2Fapp%2Fadmin%2Fnew$/);
  await fill('Email address', emailOf('admin'));
  await fill('Password', passwordOf('admin'));
  await press('Sign in');
  await arrivesAt('/app/admin/new');
  await heading('Basics');
});

it.each(['main', 'contentinfo'])('links to counting a file: %s', async (place) => {
  await visit('/app/settings');
  await follow(/Count a file/, await find(place));
  await arrivesAt('/count');
});

it('speaks German', async () => {
  const id = await draft('Looked at', {}, [{ email: emailOf('alice'), name: 'Alice' }]);
  const open = await openElection('Looked at while open');
  // The list has words for each phase.
  await api('POST', `/elections/${await draft('Announced', {}, [{ email: emailOf('bob') }])}/publish`, {});
  await api('POST', `/elections/${await openElection('Given up')}/cancel`, { reason: 'Too early.' });
  await closeElection(await openElection('Over'));
  const steps = ['basics', 'questions', 'dates', 'voters', 'rules', 'check'].map((step) => `admin/${id}/edit?step=${step}`);
  await visit('/app/admin');
  await toggleMenu();
  await tick('Deutsch');
  await heading('Heute');
  expect(localStorage.getItem('voting.locale'), 'the choice outlasts the page').toBe('de');
  const tabs = ['ballot', 'voters', 'mail', 'result'].map((tab) => `admin/${open}/${tab}`);
  for (const path of [
    'log',
    'settings',
    'admin',
    'admin/elections',
    ...tabs,
    'admin/new',
    'admin/new?step=check',
    ...steps,
    `admin/${id}`,
    `admin/${open}`,
  ]) {
    await visit(`/app/${path}`);
    expect(shownText(await find('main')), `${path} lacks words`).not.toMatch(/(admin|desk)\.\w/);
  }
});
