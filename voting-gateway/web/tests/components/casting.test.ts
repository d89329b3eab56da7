// A voter is never left believing in a ballot that was not cast: in elections, in meetings and on the shared tablet.
import { fireEvent } from '@testing-library/dom';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Schemas } from 'voting-sdk/api/types';
import { apiOf } from '../../src/pages/vote/station';
import { lastReceipts } from '../../src/services/receipts';
import { session } from '../../src/session';
import {
  all,
  allByRole,
  allByText,
  answer,
  api,
  arrivesAt,
  closeElection,
  dialogCloses,
  draftMeeting,
  emailOf,
  eventually,
  field,
  fill,
  find,
  follow,
  gone,
  goOffline,
  heading,
  intercept,
  isShown,
  lost,
  openBallot,
  openElection,
  openLink,
  options,
  press,
  reset,
  review,
  sees,
  sessionOf,
  settled,
  shownText,
  signIn,
  signOut,
  stored,
  tick,
  toggle,
  user,
  VOTERS,
  visit,
  voteFor,
  voting,
  votingLink,
  warnsOnClosing,
} from './kit';

const ROLL = VOTERS.map((name) => ({ email: emailOf(name), name: name.toUpperCase() }));
const POINTS = { title: 'Directors', method: 'score', max_score: 5, options: options('Ash', 'Birch'), rules: { total_points: 10 } };
const UNSENT = 'Your vote has not been sent yet';
const UNKNOWN = 'We don’t know yet whether your vote has arrived';
const REFUSED = 'This ballot was not recorded';

/** Opens a meeting in which Alice is present. */
async function sitting() {
  const { id, post } = await draftMeeting({ title: 'Club night', proxies: { most_held: 1 } }, ROLL);
  await post('/open');
  await post('/check-in', { label: emailOf('alice') });
  const put = async (contest: object, rules = {}) => (await post('/votes', { secret: false, contests: [contest], ...rules })).id;
  return {
    id,
    path: `/app/meetings/${id}`,
    put,
    motion: (title: string, rules = {}) => put({ title, motion: true }, rules),
    async close(vote: string) {
      await post(`/votes/${vote}/close`);
      await eventually(async () => expect((await stored(vote)).phase).toBe('published'));
    },
  };
}

async function codeOfAlice(id: string): Promise<string> {
  return (await api<Schemas['VotingLink']>('POST', `/elections/${id}/links/hand-out`, { label: emailOf('alice') })).code;
}

/** Fails the requests that sign and send a ballot, and returns what ends that. The meeting's news still arrive. */
const cutOff = (): (() => void) => goOffline(['GET', 'PUT'], /^\/(votes|ballots)\/|\/proof$/);

const votesIn = async (id: string): Promise<number> => (await stored(id)).voted;

/** Takes Alice to the review of a ballot for Ada. */
async function reviewAda(id: string): Promise<void> {
  await openBallot('alice', id);
  await tick('Ada');
  await review();
}

async function castFor(choice: string): Promise<void> {
  await tick(choice);
  await press(/^Cast /);
}

it('casts only by the button, and asks about unused points', async () => {
  const { path, put } = await sitting();
  const vote = await put(POINTS);
  await signIn('alice');
  await visit(path);
  await fill('Ash', '2');
  await user.keyboard('{Enter}');
  const ash = await field('Ash');
  fireEvent.wheel(ash);
  expect(document.activeElement, 'the wheel changes only a field that has the focus').not.toBe(ash);
  expect(allByText('Casting your vote')).toEqual([]);

  await press('Cast my vote');
  await sees('8 points are unused.', 'dialog');
  await answer('Go back');
  await dialogCloses();
  expect(await votesIn(vote)).toBe(0);
  await press('Cast my vote');
  await answer('Yes, cast it');
  await sees('You have voted');
});

it('stays on an election’s question after Enter, and asks about unused points there too', async () => {
  await openBallot('alice', await openElection('Points', { contests: [POINTS] }));
  await fill('Ash', '2');
  await user.keyboard('{Enter}');
  expect(location.search).toBe('');
  await review();
  await press('Cast my vote');
  await sees('8 points are unused.', 'dialog');
});

it('takes the abstentions that a ballot shows for an answer, after asking', async () => {
  const { path, put } = await sitting();
  await put({ title: 'Board', method: 'approval', options: options('Ash', 'Birch'), rules: { ballot: 'yes-no' } });
  await signIn('alice');
  await visit(path);
  await press('Cast my vote');
  await sees('You are abstaining on every candidate.', 'dialog');
  await answer('Yes, cast it');
  await sees('You have voted');
});

it('says that a ballot has not left, warns before the page is left, and sends it when it can', async () => {
  const id = await openElection('In a tunnel');
  await reviewAda(id);
  await find('button', 'Cast my vote');
  await eventually(() => expect(all('main button[aria-disabled]')).toEqual([]));
  const reconnect = cutOff();
  await press('Cast my vote');
  await sees(UNSENT);
  await sees('Keep this page open.');
  expect(shownText()).not.toMatch(/is safe|You have voted/);
  expect(warnsOnClosing()).toBe(true);
  const confirm = vi.fn(() => false);
  vi.stubGlobal('confirm', confirm);
  onTestFinished(() => void vi.unstubAllGlobals());
  await user.click(all('a.brand')[0] as HTMLElement);
  expect(confirm).toHaveBeenCalledOnce();
  await arrivesAt(`/app/elections/${id}/vote`);

  reconnect();
  await heading('You have voted');
  expect(warnsOnClosing()).toBe(false);
});

it('keeps an election’s refusal on the page until it is dismissed', async () => {
  const id = await openElection('Just too late');
  await reviewAda(id);
  await eventually(() => expect(all('main button[aria-disabled]')).toEqual([]));
  await closeElection(id);
  await press('Cast my vote');
  await heading(REFUSED);
  await openBallot('bob', id);
  expect(allByText(REFUSED)).toEqual([]);
  await signIn('alice');
  await visit(`/app/elections/${id}`);
  await sees(REFUSED);
  await follow('Continue');
  await sees('Your ballot arrived too late and does not count.');
  await press('Dismiss');
  await arrivesAt(`/app/elections/${id}`);
  await openBallot('alice', id);
  await sees('Voting is over');
});

it('does not let an earlier receipt pass for that of a change that never arrived', async () => {
  const id = await openElection('Second thoughts', { revote: 'last-counts' });
  await openBallot('alice', id);
  await voteFor('Ada');
  await follow('Vote again');
  await tick('Bob');
  await review();
  await eventually(() => expect(all('main button[aria-disabled]')).toEqual([]));
  const stop = intercept('PUT', /^\/votes\//, lost);
  await press('Cast my vote');
  await sees(UNKNOWN);
  await visit(`/app/elections/${id}/receipt`);
  await sees('This browser has checked the proof');
  expect(shownText()).toContain(UNKNOWN);
  expect(shownText()).not.toContain('There is nothing more to do.');

  await closeElection(id);
  stop();
  await follow('Check again');
  await sees('Your ballot arrived too late and does not count.');
  await follow('My receipt');
  await sees('This concerns another ballot, not the one on this receipt.');
  await sees(REFUSED);
});

it('does not tell a voter that they have voted when somebody with their link was quicker', async () => {
  const link = await votingLink(await openElection('Taken'));
  await openLink(link);
  await tick('Ada');
  await review();
  await eventually(() => expect(all('main button[aria-disabled]')).toEqual([]));
  voting(['vote', link, '--choice', '2']);
  await press('Cast my vote');
  await heading(REFUSED);
  await sees('If it was not you, tell the election office straight away.');
});

it('does not ask a holder for a ballot that is under way', async () => {
  const id = await openElection('For two', { proxies: { most_held: 1 } }, ROLL);
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  await openBallot('alice', id);
  await voteFor('Ada');
  await sees('You have yet to vote for BOB');
  intercept('PUT', /^\/votes\//, lost);
  await castFor('Ada');
  await sees(UNKNOWN);
  expect(shownText()).not.toContain('You have yet to vote');
});

it('leads a meeting’s page with a refusal, through the next vote and a reload', async () => {
  const { path, motion, close } = await sitting();
  const boat = await motion('Boat');
  await signIn('alice');
  await visit(path);
  const reconnect = cutOff();
  await castFor('Against');
  await sees(UNSENT);
  expect(warnsOnClosing()).toBe(true);
  await close(boat);
  await motion('Shed');
  await find('region', 'Shed');
  await sees('This concerns “Boat”.');
  reconnect();
  const leads = /^Club night This ballot was not recorded This concerns “Boat”\. Voting closed before your ballot arrived\./;
  await eventually(() => expect(shownText(all('main')[0])).toMatch(leads));
  await visit(path);
  await eventually(() => expect(shownText(all('main')[0])).toMatch(leads));
  await press('Dismiss');
  await visit(path);
  expect(allByText(REFUSED)).toEqual([]);
});

it('keeps a meeting’s choice through a reload, and says so if it was never cast', async () => {
  const { path, motion, close } = await sitting();
  const boat = await motion('Boat');
  await signIn('alice');
  await visit(path);
  const reconnect = cutOff();
  await castFor('Against');
  await sees(UNSENT);
  await visit(path);
  reconnect();
  await sees('The page was closed or reloaded before your vote could be sent.');
  expect((await field('Against')).checked).toBe(true);
  await press('Dismiss');
  await close(boat);
  await sees('You did not vote');
});

it('changes only the ballots that a holder fills in again', async () => {
  const { id, path, motion, close } = await sitting();
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  const boat = await motion('Boat', { revote: 'last-counts' });
  await signIn('alice');
  await visit(path);
  await user.click(await field('Vote the same way for everyone'));
  await tick('Abstain', await find('region', 'Your own ballot'));
  await tick('Against', await find('region', 'Ballot for BOB'));
  await press('Cast 2 ballots');
  await press('Change my vote');
  expect((await field('Vote the same way for everyone')).checked).toBe(false);
  await tick('For', await find('region', 'Your own ballot'));
  await press('Cast this ballot');
  await find('button', 'Change my vote');
  await close(boat);
  const { contests } = await api<Schemas['ElectionResult']>('GET', `/elections/${boat}/results`);
  expect(contests[0]?.options.map(({ votes }) => votes)).toEqual([1, 1]);
});

it('shows no success in a meeting for a ballot that was replaced, or cast elsewhere', async () => {
  const { id, path, motion, close } = await sitting();
  const boat = await motion('Boat', { revote: 'last-counts' });
  const link = `/vote/${id}#${await codeOfAlice(id)}`;
  await visit(link);
  await castFor('For');
  await sees('You have voted');
  const receipts = () => lastReceipts(null, (vote) => vote === boat);
  const kept = receipts();
  voting(['vote', location.origin + link, '--choice', 'Against']);
  // The receipt is verified before the gateway says what has become of it.
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  intercept('GET', /^\/ballots\/\w+$/, (request, send) => released.then(() => send(request)));
  const loaded = visit(path);
  await toggle('Your receipt');
  await sees('This browser has checked the proof');
  expect(all('.notice-success')).toEqual([]);
  release();
  await loaded;
  await sees('Your ballot was replaced from another device');
  expect(all('.notice-success')).toEqual([]);
  expect(receipts()).toEqual(kept);
  localStorage.clear();
  await visit(path);
  await sees('A vote has already been cast in your name');
  expect(all('.notice-success')).toEqual([]);
  await close(boat);
  await sees('Number of voters whose ballot was replaced from another device: 1.');
});

it('warns above an early ballot that a sum could give the member away', async () => {
  const { id, path, motion } = await sitting();
  await api('POST', `/elections/${id}/proxies`, { member: emailOf('bob'), holder: emailOf('alice') });
  const boat = await motion('Boat', { secret: true, when: 'ahead' });
  await eventually(async () => expect((await stored(boat)).phase).toBe('open'));
  await signIn('carol');
  await visit(path);
  await toggle('Boat');
  await find('button', 'Cast my vote');
  expect(shownText()).toMatch(/Your vote may not stay secret.*Cast my vote/);
});

it('stops doubting a ballot once the receipt’s page has fetched its receipt', async () => {
  const id = await openElection('Left too soon');
  await reviewAda(id);
  const stop = intercept('GET', /^\/ballots\//, lost);
  intercept('PUT', /^\/votes\//, (request, send) => send(request).then(lost));
  await press('Cast my vote');
  await sees(UNKNOWN);
  await eventually(async () => expect(await votesIn(id)).toBe(1));
  await visit(`/app/elections/${id}`);
  await sees(UNKNOWN);
  stop();
  await follow('My receipt');
  await sees('This browser has checked the proof');
  await visit(`/app/elections/${id}`);
  expect(allByText(UNKNOWN)).toEqual([]);
  expect(all('.notice-success')).toHaveLength(1);
});

it('goes on doubting a ballot if the receipt that its page fetches proves nothing', async () => {
  const id = await openElection('Forged later');
  await reviewAda(id);
  const stop = intercept('GET', /^\/ballots\//, lost);
  intercept('PUT', /^\/votes\//, (request, send) => send(request).then(lost));
  await press('Cast my vote');
  await sees(UNKNOWN);
  await eventually(async () => expect(await votesIn(id)).toBe(1));
  await visit(`/app/elections/${id}`);
  stop();
  intercept('GET', /^\/ballots\/.+\/receipt$/, async (request, send) =>
    Response.json({ ...(await (await send(request)).json()), proof: 'AAAA' }),
  );
  await follow('My receipt');
  await sees('The receipt for your vote is not valid');
  await visit(`/app/elections/${id}`);
  await sees(UNKNOWN);
  expect(all('.notice-success')).toEqual([]);
});

it('shows no success on an election’s page for a receipt that proves nothing', async () => {
  const id = await openElection('Forged');
  await reviewAda(id);
  intercept('GET', /^\/ballots\//, lost);
  intercept('PUT', /^\/votes\//, async (request, send) =>
    Response.json({ ...(await (await send(request)).json()), proof: 'AAAA' }),
  );
  await press('Cast my vote');
  await sees('The receipt for your vote is not valid');
  await visit(`/app/elections/${id}`);
  await sees('The receipt for your vote is not valid');
  expect(all('.notice-success')).toEqual([]);
  await follow('My receipt');
  await sees('Your code');
  expect(all('h1').map((title) => title.textContent)).toEqual(['The receipt for your vote is not valid']);
});

it('numbers a ballot after one that another tab has cast, and tells of the first one’s fate', async () => {
  const id = await openElection('Two tabs', { revote: 'last-counts' });
  const link = await votingLink(id);
  await openLink(link);
  await voteFor('Ada');
  await follow('Vote again');
  await tick('Ada');
  await review();
  await settled();
  voting(['vote', link, '--choice', '2']);
  dispatchEvent(new StorageEvent('storage', { key: 'voting.unsettled.other' }));
  await settled();
  await follow('Back');
  await sees('Your ballot was replaced from another device');
  // Without a new choice, so quick a press would count as a double tap.
  await voteFor('Bob');
});

it('neither shows nor sends a ballot once another person has signed in', async () => {
  const id = await openElection('One phone', {}, ROLL);
  await openBallot('alice', id);
  const asAlice = apiOf((await sessionOf('alice')).user.id);
  await tick('Ada');
  await review();
  await eventually(() => expect(all('main button[aria-disabled]')).toEqual([]));
  const reconnect = cutOff();
  await press('Cast my vote');
  await sees(UNSENT);
  await session.begin(() => sessionOf('bob'));
  await gone(() => allByText(UNSENT));
  reconnect();
  expect((await field('Ada')).checked).toBe(false);
  await expect(asAlice.GET('/elections/{id}', { params: { path: { id } } })).rejects.toMatchObject({ code: 'session_ended' });
  await settled();
  expect(await votesIn(id)).toBe(0);

  await openBallot('alice', id);
  await heading('You have voted');
});

/** Begins Alice's turn on the tablet, and returns what lets its timer run out. */
async function onTablet(id: string): Promise<() => void> {
  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  const code = await codeOfAlice(id);
  signOut();
  await visit(`/app/meetings/${id}/tablet`);
  await fill('Access code', code);
  await user.keyboard('{Enter}');
  return () => timers.mock.calls.findLast(([, ms]) => ms === 90_000)?.[0]();
}

it('tells a member on the tablet that they have not voted, at Finish and after the timeout', async () => {
  const { id, motion } = await sitting();
  await motion('Boat');
  const timeOut = await onTablet(id);
  await tick('For');
  await press('Finish');
  await sees('You have not voted on “Boat”', 'dialog');
  await answer('Back to the ballot');
  expect((await field('For')).checked).toBe(true);
  timeOut();
  await field('Access code');
  await sees('You have not voted on “Boat”');
  expect(allByRole('radio', 'For')).toEqual([]);
});

it.each([true, false])('goes on sending on the tablet after the member has walked away (in time: %s)', async (isInTime) => {
  const { id, motion, close } = await sitting();
  const boat = await motion('Boat');
  const timeOut = await onTablet(id);
  await tick('For');
  const reconnect = cutOff();
  await press('Cast my vote');
  await sees(UNSENT);
  timeOut();
  await field('Access code');
  await sees('This message is for ALICE.');
  expect(allByRole('radio', 'For')).toEqual([]);
  expect(warnsOnClosing()).toBe(true);
  if (!isInTime) await close(boat);
  reconnect();
  if (!isInTime) {
    await sees(REFUSED);
    await press('Dismiss');
  }
  await gone(() => allByText('ALICE'));
  expect(await votesIn(boat)).toBe(Number(isInTime));
  expect(
    [...Object.keys(localStorage), ...Object.keys(sessionStorage)].filter((key) => /unsettled|draft|receipt/.test(key)),
  ).toEqual([]);
});

it('shows a member who comes back to the tablet their unsent ballot, and offers no second one', async () => {
  const { id, motion } = await sitting();
  const boat = await motion('Boat');
  const timeOut = await onTablet(id);
  await tick('For');
  const reconnect = cutOff();
  await press('Cast my vote');
  await sees(UNSENT);
  timeOut();
  await fill('Access code', await codeOfAlice(id));
  await user.keyboard('{Enter}');
  await find('region', 'Boat');
  await sees(UNSENT);
  // The form stays mounted, and is hidden while the ballot is under way.
  await expect.poll(() => allByRole('button', 'Cast my vote').map(isShown), { timeout: 10_000 }).toEqual([false]);
  reconnect();
  await sees('You have voted');
  await press('Finish');
  await field('Access code');
  expect(allByText('ALICE')).toEqual([]);
  expect(await votesIn(boat)).toBe(1);
});

it('keeps the tablet’s ballots when a member’s page fails', async () => {
  const { id, motion, close } = await sitting();
  const boat = await motion('Boat');
  const timeOut = await onTablet(id);
  await tick('For');
  const reconnect = cutOff();
  await press('Cast my vote');
  await sees(UNSENT);
  await close(boat);
  const stop = intercept('GET', new RegExp(`^/elections/(?!${id}|${boat})\\w+$`), async (request, send) =>
    Response.json({ ...(await (await send(request)).json()), contests: null }),
  );
  await motion('Shed');
  await sees('Sorry, there is a problem with this page');
  stop();
  reconnect();
  timeOut();
  await sees(REFUSED);
  expect(reset()).toHaveLength(1);
});
