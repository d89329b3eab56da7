// The responses are those of release 0.1.2, which has neither standings nor accounts.
import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { expect, it, vi } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { api } from '../api/client';
import { outcomeQuery } from '../pages/meeting/outcome';
import { createSeat, fetchStanding } from '../pages/meeting/phone/seat';
import { getElectionDetails, getEligibleElections, groupOf, isDue } from './elections';
import { wallet } from './wallet';

const OPEN = { id: 'e', phase: 'open', eligible: true, hasVoted: false, contests: [{}, {}] };

/** Answers these paths, and refuses all others. */
function serve(bodies: Record<string, unknown>): void {
  vi.stubGlobal('fetch', async ({ url }: Request) => {
    const body = bodies[new URL(url).pathname];
    return body ? Response.json(body) : Response.json({ code: 'not_found' }, { status: 404 });
  });
}

async function standingIn(election: object, entitlement?: object): Promise<Election['standing']> {
  serve({ '/elections/e': { ...OPEN, ...election }, '/elections/e/entitlement': entitlement });
  return (await getElectionDetails('e')).standing;
}

it.each([
  [{}, { status: 'can-vote', contests: [true, true], voted: undefined }],
  [{ hasVoted: true }, { status: 'can-vote-again', voted: 'voter', online: true }],
  [{ hasVoted: true, reason: 'already_voted' }, { status: 'already-voted' }],
  [{ eligible: false, reason: 'not_signed_in' }, { status: 'not-signed-in' }],
  [{ eligible: false, reason: 'not_on_roll' }, { status: 'not-on-roll' }],
  [{ phase: 'scheduled', reason: 'not_open_yet' }, { status: 'not-open-yet' }],
  [{ phase: 'published', reason: 'closed', paper: 'paper-wins' }, { status: 'closed' }],
  [{ phase: 'cancelled', reason: 'cancelled' }, { status: 'cancelled' }],
])('works out the standing in an election with %o', async (election, standing) => {
  expect(await standingIn(election)).toMatchObject(standing);
});

it('asks about groups and paper, and does not guess if that fails', async () => {
  const forGroups = { contests: [{ audience: 'Youth' }, {}] };
  expect(await standingIn(forGroups, { contests: [false, true] })).toMatchObject({ status: 'can-vote', contests: [false, true] });
  expect(await standingIn(forGroups, { contests: [false, false] })).toMatchObject({ status: 'no-question' });
  await expect(standingIn(forGroups)).rejects.toMatchObject({ status: 404 });

  const marked = { contests: [true, true], on_paper: true };
  expect(await standingIn({ paper: 'paper-wins' }, marked)).toMatchObject({ status: 'voted-on-paper', paper: 'counts' });
  expect(await standingIn({ paper: 'online-wins' }, marked)).toMatchObject({ status: 'can-vote-again', paper: 'counts-so-far' });
});

it('keeps the standing that a gateway sends, and gives a meeting none', async () => {
  expect(await standingIn({ standing: { status: 'absent' } })).toEqual({ status: 'absent' });
  expect(await standingIn({ meeting: 'e' })).toBeUndefined();
});

it('sorts the list of elections', async () => {
  serve({ '/elections': [OPEN, { ...OPEN, hasVoted: true }] });
  const list = await getEligibleElections();
  expect(list.map(groupOf)).toEqual(['toVote', 'voted']);
  expect(list.map(isDue)).toEqual([true, false]);
});

it.each([
  ['last-counts', 'can-vote-again'],
  ['first-counts', 'already-voted'],
])('offers a member their ballots where the rule is %s', async (revote, again) => {
  const ballots = [
    { proxy: 0, voted: true, in_person: false },
    { proxy: 1, for: 'Ann', voted: false, in_person: false },
    { proxy: 2, for: 'Ben', voted: true, in_person: false },
    { proxy: 3, for: 'Cem', voted: true, in_person: true },
  ];
  serve({ '/elections/m/me': { votes: [{ id: 'e', ballots }] }, '/elections/e': { ...OPEN, revote } });
  const { votes } = await fetchStanding(
    createSeat(new QueryClient(), 'm', { accountId: 'a', signedIn: api, wallet, isShared: true }),
  );
  expect(votes[0]?.ballots.map(({ standing }) => standing?.status)).toEqual(['can-vote', 'can-vote', again, 'already-voted']);
});

it('keeps asking for a final result until it has accounts', async () => {
  const counted = { final: true, contests: [{}] };
  const vote = new QueryObserver(new QueryClient(), outcomeQuery('e'));
  const asksAgainAfter = async (result: object): Promise<boolean> => {
    serve({ '/elections/e': OPEN, '/elections/e/results': result });
    await vote.refetch({ throwOnError: true });
    const { refetchInterval } = outcomeQuery('e');
    return typeof refetchInterval === 'function' && refetchInterval(vote.getCurrentQuery()) !== false;
  };
  expect(await asksAgainAfter(counted)).toBe(true);
  expect(await asksAgainAfter({ ...counted, accounts: [{}] })).toBe(false);
});
