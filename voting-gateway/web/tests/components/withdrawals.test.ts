// A candidate withdraws while a voter's page cannot hear of it. The gateway could not refuse a sealed ballot for them.
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { DOUBLE_TAP_MS } from '../../src/pages/vote/doubleTap';
import {
  allByText,
  alter,
  cast,
  eventually,
  find,
  goOffline,
  heading,
  intercept,
  openBallot,
  openElection,
  press,
  review,
  sees,
  settled,
  tick,
} from './kit';

const CANDIDATES = { candidates: ['Ada', 'Bob', 'Cyd'] };

/** Only the election's description changes, so the gateway announces nothing, and takes a ballot for Bob as it would a sealed one. */
function withdrawBob(id: string): void {
  const withdrawal = { contest: 0, option: 1, name: 'Bob', reason: 'Moved away', at: new Date().toISOString() };
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, withdrawals: [withdrawal] }) as unknown as Election);
}

/** Watches the page's live connections. While `isBlocked`, none can be made. */
function watchLive(id: string, isBlocked = false) {
  const live = { isBlocked, greeted: 0, hasStatus: false, cut: (): void => undefined };
  class Watched extends WebSocket {
    constructor(url: string) {
      if (live.isBlocked) throw new Error('blocked');
      super(url);
      live.cut = () => this.close();
      this.addEventListener('message', ({ data }) => {
        if (data.includes('"welcome"')) live.greeted += 1;
        if (data.includes(`election:${id}:status`)) live.hasStatus = true;
      });
    }
  }
  vi.stubGlobal('WebSocket', Watched);
  onTestFinished(() => void vi.unstubAllGlobals());
  return live;
}

async function chooseBob(id: string): Promise<void> {
  await openBallot('alice', id);
  await tick('Bob');
}

async function isAskedAgain(): Promise<void> {
  await sees('Bob', '[role=alert]');
  await sees('Can no longer be elected: “Moved away”', '[role=alert]');
  await find('button', 'Continue');
}

it('learns of a withdrawal on entering the review, without a live update', async () => {
  const id = await openElection('Withdrawn meanwhile', CANDIDATES);
  watchLive(id, true);
  await chooseBob(id);
  withdrawBob(id);
  await press('Continue');
  await isAskedAgain();
});

it('learns of a correction on entering the review, without a live update', async () => {
  const id = await openElection('Corrected meanwhile', CANDIDATES);
  watchLive(id, true);
  await chooseBob(id);
  const changes = [
    { change: 'removed', text: 'Bob' },
    { change: 'added', text: 'Rob' },
  ];
  const correction = { place: 'option', question: 0, option: 1, corrected: 'Rob', changes, at: new Date().toISOString() };
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, corrections: [correction] }) as unknown as Election);
  await press('Continue');
  await sees(/Rob/);
});

it('counts only those who still stand, and goes on with the rest of a ranking', async () => {
  const options = CANDIDATES.candidates.map((name) => ({ name }));
  const id = await openElection('Ranked meanwhile', { contests: [{ title: 'Chair', method: 'instant-runoff', options }] });
  watchLive(id, true);
  await openBallot('alice', id);
  await press(/Bob/);
  await press(/Cyd/);
  await sees('2 of 3 ranked.');
  withdrawBob(id);
  await press('Continue');
  await isAskedAgain();
  await sees('1 of 2 ranked.');
  // The question has only just come back, and would take a press for half of a double tap.
  await new Promise((resolve) => setTimeout(resolve, DOUBLE_TAP_MS));
  await review();
  await sees(/Cyd/, '.paper');
});

it('asks again if the connection was lost, although it is back', async () => {
  const id = await openElection('Withdrawn in a gap', CANDIDATES);
  const live = watchLive(id);
  await chooseBob(id);
  await eventually(() => expect(live.hasStatus).toBe(true));
  const { greeted } = live;
  live.cut();
  await eventually(() => expect(live.greeted).toBeGreaterThan(greeted));
  withdrawBob(id);
  await press('Continue');
  await isAskedAgain();
});

it('does not ask again while it hears the news', async () => {
  const id = await openElection('Connected throughout', CANDIDATES);
  const live = watchLive(id);
  await chooseBob(id);
  await eventually(() => expect(live.hasStatus).toBe(true));
  const asked = vi.fn((request: Request, send: typeof fetch) => send(request));
  intercept('GET', `/elections/${id}`, asked);
  await review();
  await settled();
  expect(asked).not.toHaveBeenCalled();
  await cast();
  await sees('There is nothing more to do.');
});

it('lets a voter review a ballot although the election cannot be fetched again, and asks once it can', async () => {
  const id = await openElection('No second fetch', CANDIDATES);
  const live = watchLive(id);
  await chooseBob(id);
  await eventually(() => expect(live.hasStatus).toBe(true));
  live.isBlocked = true;
  live.cut();
  withdrawBob(id);
  const goOnline = goOffline(['GET'], new RegExp(`/elections/${id}$`));
  await review();
  await settled();
  await find('button', 'Cast my vote');
  goOnline();
  await isAskedAgain();
});

it('sends a waiting ballot as it was, and says on the receipt who has withdrawn meanwhile', async () => {
  const id = await openElection('Withdrawn while waiting', CANDIDATES);
  await chooseBob(id);
  await review();
  const goOnline = goOffline(['GET', 'PUT'], /^\/(votes|ballots)\//);
  await press('Cast my vote');
  await sees('Your vote has not been sent yet');
  withdrawBob(id);
  goOnline();
  await heading('You have voted');
  await sees('Bob', '.notice-title');
  await sees('Can no longer be elected: “Moved away”');
  await sees('This browser has checked the proof');
  expect(allByText('There is nothing more to do.')).toEqual([]);
});
