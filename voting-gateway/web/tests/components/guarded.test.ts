// What a partner shows to another organisation's members. The test gives its answers; `browser/partner.test.mjs` has a real pair.
import { expect, it } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import { all, allByRole, fill, find, gone, heading, intercept, press, sees, shownText, visit } from './kit';

const ID = 'ab'.repeat(16);
const CODE = 'c0de'.repeat(8);
const BALLOT = '0000-0000-0000-0000-0000-0000-0000-0000';
const AT = '2030-05-01T10:00:00Z';
const ABOUT = { title: 'Annual meeting', home_name: 'Chess Club' };

const refusal = (status: number, code: string): Response => Response.json({ code, status, title: code, detail: code }, { status });

it('shows alarms first, then objections and each vote, and only with the pass', async () => {
  const pass = 'f0'.repeat(16);
  const alarm = { id: 'a', kind: 'too-few-voters', at: AT, detail: '', vote: 'b', can_accept: false } as const;
  const guarded: Schemas['GuardedElection'] = {
    ...ABOUT,
    id: ID,
    phase: 'open',
    is_meeting: true,
    home_url: 'https://chess.example',
    genesis: '11'.repeat(32),
    partner_name: 'Rowing Club',
    key: '22'.repeat(32),
    followed_until: AT,
    roll_size: 9,
    is_roll_late: true,
    roll_extensions: [{ at: AT, voters: 2, weight: 2, reason: 'Joined late' }],
    standing: { is_stopped: false, alarms: [alarm], objections: 2, awaits_scrutineer: false },
    telling: { with_address: 6, unapproved: 2, unlisted: 0, without_address: 1, approved_at: AT },
    counts: [
      { id: 'a', title: 'Dues', phase: 'tallied', voted: 7 },
      { id: 'b', title: 'Chair', phase: 'cancelled', voted: 0 },
    ],
    items: [
      { id: 'a', title: 'Dues', votes: ['a'], outcomes: [] },
      { id: 'b', title: 'Chair', votes: ['b'], outcomes: [] },
    ],
    has_bundle: false,
    erase_by: AT,
  };
  intercept('GET', `/guarded/${ID}`, (request) =>
    request.headers.get('x-election-pass') === pass ? Response.json(guarded) : refusal(404, 'unknown_election'),
  );
  await visit(`/app/guarded/${ID}`);
  await sees('cannot show this election', 'h1');

  await visit(`/app/guarded/${ID}#pass=${pass}`);
  await heading('Annual meeting');
  await sees('Fewer than three');
  const inOrder = [
    'Chess Club runs this meeting. As its partner, Rowing Club',
    'alarm about “Chair”',
    '2 members have objected.*2 voters are not told until the scrutineer approves.*1 voter has no email address',
    'Dues.*but Chess Club has not published the result',
    'Chair.*was cancelled',
    'The list of voters came late.*2 voters: “Joined late”',
    'cannot be verified or downloaded, because',
  ];
  expect(shownText()).toMatch(new RegExp(inOrder.join('.*')));
  expect(allByRole('link', /Check a ballot|Sign in/), 'links to this server’s own pages').toEqual([]);

  const stop = intercept('GET', /\/ballots\//, () => refusal(404, 'unknown_ballot'));
  await fill('Ballot code', BALLOT);
  await press('Check');
  await sees('Rowing Club has no ballot with this code');
  stop();
  intercept('GET', /\/ballots\//, () =>
    Response.json({ code: BALLOT, election: 'b', title: 'Chair', recorded_at: AT, counts: false, fate: 'cancelled' }),
  );
  await press('Check');
  await sees('None of its ballots count.');

  guarded.counts = [{ id: 'b', title: 'Chair', phase: 'closed', voted: 2 }];
  guarded.standing.erased_at = AT;
  await visit(`/app/guarded/${ID}#pass=${pass}`);
  await sees('has no result to show while its alarm stands');
  expect(shownText()).toMatch(/has not reported how many members.*2030.*contact Chess Club/);
  intercept('POST', `/guarded/${ID}/notice`, () => refusal(404, 'unknown_notice'));
  await visit(`/app/guarded/${ID}/notice#${CODE}`);
  await heading('This link has expired');
  expect(shownText()).toMatch(/2030.*Objections were possible until then.*contact Chess Club/);
});

it('promises no result of an election that home has lost, unless a backup has brought it back', async () => {
  const alarm = { id: 'a', kind: 'vanished', at: AT, detail: '', can_accept: true, accepted_at: '2030-05-01T11:00:00Z' };
  const guarded = {
    ...ABOUT,
    id: ID,
    phase: 'open',
    partner_name: 'Rowing Club',
    key: '22'.repeat(32),
    followed_until: AT,
    roll_size: 9,
    roll_extensions: [],
    standing: { is_stopped: false, alarms: [alarm], objections: 0, notices: { told: 2, members: 9 } },
    counts: [{ id: ID, title: 'Dues', phase: 'open', voted: 2 }],
  };
  intercept('GET', `/guarded/${ID}`, () => Response.json(guarded));
  await visit(`/app/guarded/${ID}`);
  await sees('There is no result. The server of Chess Club lost this vote, and has reported nothing new about it since.');
  expect(shownText()).not.toMatch(/will appear|publishes|when voting ends/);
  expect(all('.chip-open')).toEqual([]);

  guarded.followed_until = '2030-05-01T12:00:00Z';
  await visit(`/app/guarded/${ID}`);
  await sees('The result will appear here');
  await sees('Open', '.page-head');
});

it('says how many were told and until when, which sum is alarming, and that the meeting was cancelled', async () => {
  const sum = { question: 'Dues', within: ['Founders'], outside: [], ballots: 3, people: 1, struck: 4, replaced: 0 };
  const alarm = {
    id: 'a',
    kind: 'exposing-sum',
    at: AT,
    detail: '',
    can_accept: true,
    sums: [sum],
    strike_reasons: ['Left in May'],
  };
  const notices = { told: 0, members: 9, objection_days: 14, objections_until: '2099-05-15T10:00:00Z' };
  const guarded = {
    ...ABOUT,
    id: ID,
    phase: 'cancelled',
    is_meeting: true,
    partner_name: 'Rowing Club',
    key: '22'.repeat(32),
    roll_extensions: [],
    standing: { is_stopped: true, alarms: [alarm], objections: 0, notices },
    counts: [{ id: 'a', title: 'Dues', phase: 'open', voted: 7, warning: { weights: true } }],
    items: [{ id: 'a', title: 'Dues', votes: ['a'], outcomes: [] }],
  };
  intercept('GET', `/guarded/${ID}`, () => Response.json(guarded));
  await visit(`/app/guarded/${ID}`);
  await sees('“Dues”, in “Founders”: 3 ballots to count, cast by 1 person. Taken out of the original 7: 4 struck.');
  await sees('This vote may not stay secret');
  await sees('Rowing Club has told 0 of 9 members');
  expect(shownText()).toMatch(
    /Left in May.*Chess Club has cancelled this meeting.*No member has been told.*can object until .*2099/,
  );
  expect(shownText()).not.toContain('No member has objected');

  notices.told = 7;
  const struck = { voters: 1, ballots: 1, weight: 1, final: true, strikes: [{ at: AT, voters: 1, ballots: 1, reason: 'Unpaid' }] };
  Object.assign(guarded, { phase: 'closed', struck });
  await visit(`/app/guarded/${ID}`);
  await sees('1 person: “Unpaid”');
  await sees('Rowing Club has told 7 of 9 members');
  await sees('No member has objected');

  Object.assign(guarded, { phase: 'cancelled', counts: [{ id: 'a', title: 'Dues', phase: 'published', voted: 7 }] });
  await visit(`/app/guarded/${ID}`);
  await sees('Votes that were already counted still stand.');
});

it('takes a member’s objection and its withdrawal, also if nothing is recorded', async () => {
  const nothing = { ballots: 0, proxy_ballots: 0, key_changes: 0, proxies: 0, paper_marks: 0, votes: [], has_objected: false };
  let notice: Schemas['MemberNotice'] = {
    ...ABOUT,
    ...nothing,
    name: 'Ann',
    is_meeting: false,
    is_closed: true,
    scrutineer: 'Sam',
    page: '/',
  };
  intercept('POST', `/guarded/${ID}/notice`, async (request) =>
    (await request.json()).code === CODE ? Response.json(notice) : refusal(404, 'unknown_notice'),
  );
  intercept('PUT', `/guarded/${ID}/objection`, async (request) =>
    Response.json({ ...notice, has_objected: (await request.json()).objects, scrutineer_email: 'sam@example.org' }),
  );
  await visit(`/app/guarded/${ID}/notice#${CODE}`);
  await sees('No ballot was recorded in your name.');
  await press('But I did vote');
  await sees('does not remove or add a ballot');
  await find('link', 'sam@example.org');
  await press('Withdraw my objection');
  await find('button', 'But I did vote');

  notice = { ...notice, ballots: 2, key_changes: 1 };
  await visit(`/app/guarded/${ID}/notice#${CODE}`);
  expect(shownText()).toMatch(/2 ballots were cast online.*replaced once.*The scrutineer, Sam.*That was not me/);

  const votes = [
    { title: 'Dues', ballots: 1, is_cancelled: true },
    { title: 'Budget', ballots: 1, is_cancelled: false },
    { title: 'Chair', ballots: 2, is_cancelled: false },
  ];
  notice = { ...notice, is_meeting: true, ballots: 4, proxies: 1, proxy_holder: 'Bob', votes };
  await visit(`/app/guarded/${ID}/notice#${CODE}`);
  expect(shownText()).toMatch(/Ballots were cast online.*so that Bob could.*Dues \(cancelled\) Budget Chair \(2 ballots, of/);

  notice = { ...notice, objections_until: AT, is_too_late: true };
  await visit(`/app/guarded/${ID}/notice#${CODE}`);
  await sees('The time for objections ended on', '.notice p');
  expect(allByRole('button', 'That was not me')).toEqual([]);
  await visit(`/app/guarded/${ID}/notice#${CODE.slice(1)}`);
  await heading('This link does not work');
});

it('lets the scrutineer search a long list, and approve only the version that they have read', async () => {
  const added = Array.from({ length: 60 }, (_, number) => ({
    name: `Zoë ${number}`,
    email: `m${Math.min(number, 58)}@example.org`,
  }));
  const counts = { roll_size: 62, unchanged: 0, without_address: 2 };
  let list: Schemas['ScrutinyList'] = {
    ...ABOUT,
    ...counts,
    version: '1',
    is_first: true,
    added,
    changed: [],
    removed: [],
    objections: [],
  };
  intercept('POST', `/guarded/${ID}/list`, () => Response.json(list));
  intercept('POST', `/guarded/${ID}/list/approval`, async (request) =>
    (await request.json()).version === list.version
      ? Response.json({ ...list, approved_at: AT })
      : refusal(409, 'changed_meanwhile'),
  );
  await visit(`/app/guarded/${ID}/list#${CODE}`);
  await sees('The election has 62 voters, but this list has only 60.');
  expect(shownText(await find('region', 'Sharing an address (2)'))).toMatch(/Zoë 58.*Zoë 59/);
  await press('Next');
  await sees('26 to 50 of 60');
  await fill('Search for a name or an address', 'zoe 7');
  expect(all('li', await find('region', 'All members (1)'))).toHaveLength(1);

  const changed = [{ name: 'Ann', email: 'new@example.org', former_email: 'old@example.org' }];
  const nothing = { ballots: 0, proxy_ballots: 0, key_changes: 0, proxies: 0, paper_marks: 0 };
  const objections = [
    { name: 'Ben', recorded: nothing },
    { name: 'Cy', recorded: { ...nothing, ballots: 1 } },
  ];
  list = { ...list, version: '2', is_first: false, added: [], changed, unchanged: 61, objections };
  await press('Approve these addresses');
  await sees('The list changed while you were reading it');
  await press('Show the new list');
  expect(shownText(await find('region', 'Changed (1)'))).toContain('new@example.org Before: old@example.org');
  expect(shownText(await find('region', '2 members have objected'))).toMatch(/Ben.*I did vote.*Cy.*is wrong: 1 online ballot/);
  await press('Approve these addresses');
  await sees('may write to them');
  expect(shownText()).not.toContain('Only changes');
  await gone(() => allByRole('button', 'Approve these addresses'));
});
