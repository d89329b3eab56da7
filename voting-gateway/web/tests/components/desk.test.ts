// The organiser's frame: Today, the lists, the settings, and the addresses that people have saved.
import { beforeEach, describe, expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import { session } from '../../src/session';
import {
  all,
  allByRole,
  alter,
  answer,
  api,
  arrivesAt,
  chooseMore,
  closeElection,
  draft,
  draftMeeting,
  emailOf,
  fill,
  find,
  follow,
  gone,
  heading,
  openElection,
  openTab,
  passwordOf,
  press,
  sees,
  sessionOf,
  shownText,
  signIn,
  signOut,
  textOf,
  toggle,
  toggleMenu,
  visit,
} from './kit';

beforeEach(() => signIn('admin'));

const linksIn = (selector: string): string[] => all(`${selector} a`).map(textOf);

async function meeting(title: string, ...steps: string[]): Promise<string> {
  const roll = 'number,name\n1,Una Pell\n2,Ivo Marsh\n';
  const { id, post } = await draftMeeting({ title, secrecy: 'open', proxies: { most_held: 1 } }, roll);
  for (const step of steps) await post(`/${step}`);
  return id;
}

it('leads organisers to Today, and leaves voters their own header', async () => {
  signOut();
  await visit('/app/login');
  await fill('Email address', emailOf('admin'));
  await fill('Password', passwordOf('admin'));
  await press('Sign in');
  await heading('Today');
  expect(linksIn('.nav-inline')).toEqual(['Today', 'Elections', 'Meetings', 'Members', 'Settings']);
  await toggleMenu();
  await follow('My ballots');
  await arrivesAt('/app/elections');
  await visit('/');
  await arrivesAt('/app/admin');

  await signIn('alice');
  await visit('/');
  await arrivesAt('/app/elections');
  expect(linksIn('.nav-inline')).toEqual(['Elections', 'My results', 'Check a ballot']);
  await visit('/app/network');
  expect(all('.sidebar')).toEqual([]);
});

it('leads from Today to what needs doing, and drops it once it is done', async () => {
  const id = await openElection('Garden committee', {}, [{ email: emailOf('alice') }, { email: 'ivo@example.org' }]);
  await api('PUT', `/elections/${id}/voters/ivo@example.org`, { email: '' });
  // Other tests have elections here too.
  alter<Schemas['Today']>('/today', ({ needs, under_way: underWay }) => ({
    needs: needs.filter((item) => item.election_id === id),
    under_way: underWay.filter((item) => item.election_id === id),
  }));
  await visit('/app/admin');
  expect(linksIn('.rows')).toEqual(['Email 1 invitation', 'Print 1 letter', 'Garden committee']);
  await sees('0 of 2 have voted online', await find('region', 'Under way'));
  await follow('Print 1 letter');
  await press('Mark letters as sent');
  await find('button', 'Mark letters as not sent');
  await follow('Today', all('.nav-inline')[0]);
  await find('link', 'Email 1 invitation');
  await gone(() => allByRole('link', 'Print 1 letter'));
  await closeElection(id);
  await visit('/app/admin');
  await sees('Nothing needs you today.');
});

it('searches the elections, including the finished ones', async () => {
  for (const number of [1, 2, 3, 4, 5]) await draft(`Spare ${number}`);
  await closeElection(await openElection('Café committee'));
  await visit('/app/admin/elections');
  expect(shownText()).not.toContain('Café committee');
  await fill('Search the elections', 'cafe COMM');
  await sees('Café committee');
  expect(linksIn('.rows')).toEqual(['Café committee']);
});

it('folds the steps that are done, and keeps the main action on the other tabs', async () => {
  const id = await draft('Folded', {}, [{ email: emailOf('alice') }]);
  await visit(`/app/admin/${id}`);
  expect(shownText()).not.toContain('1 voter on the roll');
  await toggle(/^3 of \d+ steps done/);
  await sees('1 voter on the roll');
  await openTab('Voters');
  expect(all('main .button-primary').map(textOf)).toEqual(['Review the election']);
  expect(document.title).toMatch(/^Voters – Folded – /);
  await chooseMore('Delete the draft');
  await answer('Delete the draft');
  await arrivesAt('/app/admin/elections');
});

it.each([
  ['organiser', ['Network', 'Count a file']],
  ['auditor', ['Audit log', 'Network', 'Count a file']],
] as const)('lists only the settings that an %s may open', async (role, expected) => {
  const real = await sessionOf('admin');
  signOut();
  await session.begin(async () => ({ ...real, user: { ...real.user, roles: [role] } }));
  await visit('/app/settings');
  expect(linksIn('.rows')).toEqual(expected);
});

describe('a saved address', () => {
  /** Opens an address, and returns the tab that it ends on. */
  async function tabAt(path: string): Promise<string> {
    await visit(path);
    return textOf(await sees(/./, '.tabs [aria-current]'));
  }

  it('of an election opens the tab that has that part now', async () => {
    const id = await openElection('Saved', { paper: 'online-wins', proxies: { most_held: 1 } });
    for (const [rest, tab, part] of [
      ['', 'Overview', 'Voting is open'],
      ['#roll', 'Voters', emailOf('alice')],
      ['#proxy-list', 'Voters', 'Nobody has granted a proxy.'],
      ['#public', 'Result', 'Download the bundle'],
      ['/mail?kind=reminder', 'Messages', 'Send the reminder'],
      ['/letters', 'Voters', 'A letter for everybody'],
      ['/paper', 'Voters', 'Mark by code'],
      ['/paper/ballots', 'Voters', 'Ballot papers'],
    ] as const) {
      expect(await tabAt(`/app/admin/${id}${rest}`), rest).toBe(tab);
      await sees(part);
    }
    await api('POST', `/elections/${id}/cancel`, { reason: 'Not needed.' });
    expect(await tabAt(`/app/admin/${id}#erasure`)).toBe('Result');
    await find('region', 'Erase personal data');
  });

  it('of a meeting does so too, also where it calls the meeting an election', async () => {
    const id = await meeting('Saved meeting', 'announce');
    for (const [path, tab] of [
      [`meetings/${id}`, 'Agenda'],
      [`meetings/${id}#roll`, 'Members'],
      [`meetings/${id}/door`, 'Door'],
      [id, 'Agenda'],
      [`${id}#roll`, 'Members'],
      [`${id}/mail`, 'Messages'],
      [`${id}/letters`, 'Members'],
    ]) {
      expect(await tabAt(`/app/admin/${path}`), path).toBe(tab);
      await heading('Saved meeting');
    }
  });

  it.each([
    ['/app/organisation', 'Name and logo'],
    ['/app/people', 'Who can sign in'],
    ['/app/mail-server', 'Mail server'],
    ['/app/admin/partners', 'Partners'],
    ['/app/webhooks', 'Webhooks'],
    ['/app/log', 'Audit log'],
    ['/count', 'Count a file'],
  ])('%s is among the settings', async (path, name) => {
    await visit(path);
    await sees(name, '.sidebar [aria-current]');
    await sees('Settings', '.nav-inline [aria-current]');
  });
});
