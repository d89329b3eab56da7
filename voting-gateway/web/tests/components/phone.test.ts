// A member's page of a meeting, and the meeting's letter.
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import { queries } from '../../src/app/queries';
import { session } from '../../src/session';
import {
  all,
  allByRole,
  allByText,
  api,
  draftMeeting,
  emailOf,
  eventually,
  fill,
  find,
  gone,
  intercept,
  press,
  sees,
  settled,
  shownText,
  signIn,
  signOut,
  textOf,
  toggle,
  user,
  visit,
} from './kit';

const ROLL = [
  { email: emailOf('alice'), name: 'Alice' },
  { email: emailOf('bob'), name: 'Kim Lund' },
  { email: emailOf('carol'), name: 'Kim Lund' },
];

async function announce(details: object = {}) {
  const { id, post } = await draftMeeting({ title: 'Annual meeting', starts_at: '2040-05-04T17:00:00Z', ...details }, ROLL);
  const call = (method: string, path: string, body = {}) => api<{ id: string }>(method, `/meetings/${id}${path}`, body);
  await post('/announce');
  const motion = async (title: string, when: string) =>
    (await post('/votes', { secret: false, when, contests: [{ title, text: `We buy a ${title}.`, motion: true }] })).id;
  const checkIn = (person: 'alice' | 'bob') => post('/check-in', { label: emailOf(person) });
  return { id, path: `/app/meetings/${id}`, call, post, motion, checkIn };
}

async function voteFor(): Promise<void> {
  await user.click(await find('radio', 'For'));
  await press(/^Cast /);
  await sees(/^You have voted/);
}

it('shows a called vote without another request, and asks again after the ballot', async () => {
  const { id, path, post, motion, checkIn } = await announce();
  await post('/open');
  await checkIn('alice');
  await signIn('alice');
  const proofs = new Set<string | null>();
  intercept('GET', `/meetings/${id}`, (request, send) => {
    const { searchParams } = new URL(request.url);
    if (searchParams.has('question')) proofs.add(searchParams.get('proof'));
    return send(request);
  });
  await visit(path);
  await sees('Waiting for the next vote');
  await settled();
  const asked: string[] = [];
  intercept('GET', /^\/elections\//, (request, send) => {
    asked.push(new URL(request.url).pathname);
    return send(request);
  });
  await motion('Boat', 'now');
  await find('radio', 'For');
  expect(asked).toEqual([]);
  expect([...proofs]).toEqual(['false']);
  await voteFor();
  await eventually(() => expect(asked).toContain(`/elections/${id}/me`));
});

it('has one notice on the page and in the letter, and follows its changes', async () => {
  const third = { numerator: 1, denominator: 3, comparison: 'at-least' };
  const rules = { casting_vote: true, outside_holders: true, second_call_quorum: { members: 2, of_weight: third } };
  const { id, path, call, post, motion } = await announce({ place: 'Town hall', proxies: { most_held: 2 }, rules });
  const report = await post('/topics', { title: 'Report', text: 'A quiet year.' });
  await motion('Boat', 'ahead');
  const options = [{ name: 'Ada', description: 'Treasurer' }, { name: 'Bob' }];
  await post('/votes', {
    title: 'Board',
    when: 'later',
    secret: false,
    contests: [{ title: 'Who leads?', method: 'plurality', options }],
  });
  await call('PUT', '/chair', { holder: emailOf('bob') });
  const notice =
    /Friday,? 4 May 2040 at 19:00.*Town hall.*1\. Report A quiet year\. 2\. Boat You can vote on this.*We buy a Boat\. 3\. Board Who leads\?.*Ada.*Treasurer.*Bob.*The chair of the meeting also accepts proxies\. You can also name someone who is not a member\. A member can hold up to 2 proxies\..*casting vote.*at least 2 of the members and at least 1\/3 of all votes/;

  await signIn('admin');
  await visit(`/app/admin/${id}/letters`);
  await user.click(await find('checkbox', /^A letter for everybody/));
  await sees('Alice · Page 2 of 2');
  expect(
    all('.letter')
      .slice(0, 2)
      .map((side) => shownText(side))
      .join(' ')
      .replace(/May 4, 2040 at 7:00.PM/, '4 May 2040 at 19:00'),
  ).toMatch(notice);

  await signIn('alice');
  await visit(path);
  expect(shownText()).toMatch(notice);
  await find('button', 'Add to calendar');
  await call('PUT', '/notice', { place: 'Boathouse', tell_members: false });
  await sees(/^The time or place was changed on/);
  await sees('Boathouse');
  await call('PUT', `/topics/${report.id}`, { title: 'Report', text: 'A stormy year.' });
  await sees('A stormy year.');
});

it('gives each letter an even number of sides, unless the office prints on one side', async () => {
  const { id } = await announce();
  await signIn('admin');
  await visit(`/app/admin/${id}/letters`);
  await user.click(await find('checkbox', /^A letter for everybody/));
  await sees('Alice · Page 2 of 2');
  expect(all('.letter').map(({ tagName }) => tagName)).toEqual(ROLL.flatMap(() => ['ARTICLE', 'DIV']));
  await user.click(await find('checkbox', /two-sided/));
  await sees(/^Print on one side only/);
  expect(all('.letter')).toHaveLength(ROLL.length);
});

it('shows one ballot at a time, and stays awake until the meeting adjourns', async () => {
  const release = vi.fn();
  const request = vi.fn().mockResolvedValue({ release });
  Object.defineProperty(navigator, 'wakeLock', { value: { request }, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'wakeLock'));
  const { path, post, motion, checkIn } = await announce();
  await motion('Boat', 'ahead');
  await motion('Shed', 'ahead');
  await signIn('alice');
  await visit(path);
  expect(allByRole('radio', 'For')).toEqual([]);
  await toggle('Boat');
  await find('radio', 'For', await find('region', 'Boat'));
  await toggle('Shed');
  const answer = await find('radio', 'For', await find('region', 'Shed'));
  expect(allByRole('radio', 'For')).toEqual([answer]);

  await post('/open');
  await press('Check in');
  await sees('Vote early on later items');
  expect(allByRole('radio', 'For')).toEqual([]);
  expect(request).toHaveBeenCalledOnce();

  await checkIn('bob');
  const pump = await motion('Pump', 'now');
  await voteFor();
  // The live region, outside the main part, may still be reading out earlier news.
  expect(shownText(await find('main'))).not.toMatch(/Boat|Shed|Vote early/);

  await post(`/votes/${pump}/close`, {});
  await sees(/^Carried/);
  await post('/adjourn', { to: '2040-06-01T17:00:00Z', tell_members: false });
  await sees('The meeting is adjourned', 'main');
  expect(shownText()).toMatch(/Your link stays valid, and so do any proxies and early votes.*Continues on: Friday,? 1 June 2040/);
  expect(allByRole('button', /^Check (in|out)/)).toEqual([]);
  await eventually(() => expect(release).toHaveBeenCalledOnce());
  await post('/open');
  await find('button', 'Check in');
});

it('tells only those who voted early that a cancelled vote has set their ballot aside', async () => {
  const { path, post, motion, checkIn } = await announce();
  const boat = await motion('Boat', 'ahead');
  await signIn('alice');
  await visit(path);
  await toggle('Boat');
  await voteFor();
  localStorage.clear();
  await post('/open');
  await Promise.all([checkIn('alice'), checkIn('bob')]);
  await post(`/votes/${boat}/open`);
  await signIn('bob');
  await visit(path);
  await voteFor();
  await post(`/votes/${boat}/cancel?set_aside_early_ballots=true`, { reason: 'The network failed' });
  await visit(path);
  await settled();
  expect(shownText()).not.toContain('Your early vote');

  await signIn('alice');
  await visit(path);
  await sees('Your early vote on “Boat” does not count');
  await sees('If the question is put again, you will get a new ballot here');
  await post(`/votes/${boat}/repeat`, { keep: 'all' });
  await sees('Please vote again below.');
  await voteFor();
  await gone(() => allByText('does not count'));
});

it('unfolds each correction of a motion whose ballot is on screen', async () => {
  const { path, post, motion, checkIn } = await announce();
  await post('/open');
  await checkIn('alice');
  const boat = await motion('Boat', 'now');
  await signIn('alice');
  await visit(path);
  await user.click(await find('radio', 'For'));
  const correct = (corrected: string) =>
    api('POST', `/elections/${boat}/corrections`, { place: 'question-text', question: 0, corrected });
  await correct('We buy a Coat.');
  await sees('We buy a Coat.');
  await sees(/should read .*Coat/, 'details[open]');
  await toggle('Correction');
  await correct('We buy a Goat.');
  await sees('We buy a Goat.');
  await sees(/should read .*Goat/, 'details[open]');
});

it('follows an amendment, asks again for a ballot that it set aside, and shows the casting vote', async () => {
  const { path, post, motion, checkIn } = await announce({ rules: { casting_vote: true } });
  const boat = await motion('Boat', 'ahead');
  await signIn('alice');
  await visit(path);
  await toggle('Boat');
  await voteFor();
  // Her next visit is on another device.
  localStorage.clear();
  await post('/open');
  await Promise.all([checkIn('alice'), checkIn('bob')]);
  const amendment = await post('/amendments', { motion: boat, wording: 'We buy a canoe.' });
  await visit(path);
  await sees('Under debate');
  expect(all('.marked:not(.marked-legend) ins').map(textOf).join()).toContain('canoe');

  await post('/decisions', { subject: amendment.id, by: 'hands', outcome: 'carried' });
  await sees('Declared by the chair', await find('region', 'Amendment to “Boat”'));
  await sees('Your early vote on “Boat” does not count');
  expect(shownText()).not.toContain('Vote early');
  const amended = await post(`/votes/${boat}/open`, {});
  await sees('Please vote again below.');
  await voteFor();
  await gone(() => allByText('does not count'));

  await signIn('bob');
  await visit(path);
  expect(shownText()).not.toContain('Your early vote');
  await user.click(await find('radio', 'Against'));
  await press(/^Cast /);
  await sees('You have voted');
  await post(`/votes/${amended.id}/close`, {});
  await sees('The vote is tied, so the chair has the casting vote.');
  await post('/decisions', { subject: amended.id, by: 'casting-vote', outcome: 'carried' });
  await sees('Carried on the chair’s casting vote.');
  await visit(`/app/elections/${amended.id}/result`);
  await sees('Carried on the chair’s casting vote.');
  expect(shownText()).not.toMatch(/Rejected|is rejected/);
});

it('lets a member choose the chair or a namesake, give instructions, and learn of a declined proxy', async () => {
  const { id, path, call, motion } = await announce({ proxies: { most_held: 2 } });
  await motion('Boat', 'ahead');
  await call('PUT', '/chair', { holder: emailOf('bob') });
  await signIn('alice');
  await visit(path);
  await toggle('Ask another member to vote for you');
  await fill('Their name', 'Kim');
  await sees(/^Some people share a name/);
  expect(new Set(allByRole('button', /Kim Lund \(\w+\)$/).map((button) => /\(.*/.exec(textOf(button))?.[0])).size).toBe(2);
  await toggle('Ask another member to vote for you');
  await press(/^Give my proxy to the chair, Kim Lund/);
  await press('Give binding instructions');
  await sees('This ballot is your binding instruction');
  await voteFor();

  await api('POST', `/elections/${id}/proxies`, { member: emailOf('carol'), holder: emailOf('bob') });
  await signIn('bob');
  await visit(path);
  await sees(/^You are signed in as Kim Lund \(\w+\)\./);
  await sees(/^You hold proxies for .*Kim Lund \(\w+\)/);
  await toggle('Boat');
  await sees('Alice has already voted, and that ballot counts.');
  await toggle('Decline a proxy');
  await press('Decline the proxy of Alice');
  await sees(/^You hold a proxy for Kim Lund/);
  await signIn('alice');
  await visit(path);
  await sees(/^Kim Lund \(\w+\) has declined your proxy$/);
});

it('lets an outsider whom a member has named vote for them, on the shared tablet', async () => {
  const { id, path, post, motion } = await announce({ proxies: { most_held: 1 }, rules: { outside_holders: true } });
  await signIn('alice');
  await visit(path);
  await toggle('Ask someone who is not a member');
  await fill('Their full name', 'Lex Law');
  await press('Give them my proxy');
  await sees(/^Lex Law holds your proxy/);

  const { representatives } = await api<Schemas['Representatives']>('GET', `/meetings/${id}/representatives`);
  const { code } = await api<Schemas['VotingLink']>('POST', `/elections/${id}/links/hand-out`, {
    label: representatives[0]?.label,
  });
  await post('/open');
  signOut();
  await visit(`${path}/tablet`);
  await fill('Access code', code);
  await user.keyboard('{Enter}');
  await sees('You vote only for the members you represent.');
  await press('Check in');
  await sees('You are checked in.');
  await motion('Boat', 'now');
  await sees('You are voting on behalf of Alice.');
  await voteFor();
  await settled();
  expect(shownText()).toContain('You have voted on behalf of Alice');
  expect(shownText()).not.toMatch(/Ask another|cannot take part/);
});

it('stops following the meeting when the member’s link is replaced, and claims no email', async () => {
  const { id, post, checkIn } = await announce({ members_only: true });
  await post('/open');
  await checkIn('alice');
  const replaceLink = () => api<Schemas['VotingLink']>('POST', `/elections/${id}/voters/${emailOf('alice')}/link`, {});
  await visit(`/vote/${id}#${(await replaceLink()).code}`);
  await sees('Waiting for the next vote');
  await replaceLink();
  expect(await session.refresh(await session.token())).toBeNull();
  await sees('If you have a newer link, use that.', 'dialog');
  await gone(() => allByText(/Annual meeting|Connection lost|no such election/));
  expect(queries.getQueryCache().findAll({ type: 'active' })).toEqual([]);
});

it.each([
  ['a phone', ''],
  ['the projector', '/screen'],
])('shows corrections at once on %s', async (_, page) => {
  const { path, post, checkIn } = await announce();
  await post('/open');
  await checkIn('alice');
  const contests = [
    { title: 'Chair', method: 'plurality', text: 'The pay is 50 euros.', options: [{ name: 'Ada' }, { name: 'Bob' }] },
  ];
  const { id: vote } = await post('/votes', { secret: false, when: 'now', contests });
  await signIn('alice');
  await visit(path + page);
  await sees('The pay is 50 euros.');
  const correct = (body: object) => api('POST', `/elections/${vote}/corrections`, { question: 0, ...body });
  await correct({ place: 'question-text', corrected: 'The pay is 500 euros.' });
  await sees(/^The pay is 500 euros\.$/);
  await correct({ place: 'option', option: 1, corrected: 'Rob' });
  await sees(/^Rob$/);
  expect(allByText(/^(Bob|The pay is 50 euros\.)$/)).toEqual([]);
});
