// Whatever happens to a ballot after its receipt, the voter's checks tell of it.
import { expect, it } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { lastReceipts } from '../../src/services/receipts';
import {
  alter,
  api,
  closeElection,
  finalResult,
  find,
  intercept,
  openElection,
  openLink,
  sees,
  shownText,
  signIn,
  signOut,
  stored,
  visit,
  voteFor,
  voting,
  votingLink,
} from './kit';

const receiptsIn = (id: string) => lastReceipts(null, (election) => election === id);
const looksLikeSuccess = (): boolean => document.querySelector('.mark-success') !== null;

async function voteForAda(link: string): Promise<void> {
  await openLink(link);
  await voteFor('Ada');
}

it('keeps the receipt of a ballot that another device has replaced, and says so on every page', async () => {
  const id = await openElection('Overridden', { revote: 'last-counts' });
  const link = await votingLink(id);
  await voteForAda(link);
  const kept = receiptsIn(id);
  const code = kept[0]?.code;
  voting(['vote', link, '--choice', '2']);

  await visit(`/app/elections/${id}/receipt`);
  await sees('It was replaced from another device');
  expect(document.querySelector('main [data-code]')?.getAttribute('data-code')).toBe(code);
  expect(shownText()).not.toContain('You have voted');
  expect(looksLikeSuccess()).toBe(false);
  expect(receiptsIn(id)).toEqual(kept);

  await visit(`/app/check?ballot=${code}`);
  await find('heading', 'This ballot does not count');
  await sees('It was replaced from another device');
  expect(looksLikeSuccess()).toBe(false);

  await closeElection(id);
  await finalResult(id);
  await visit(`/app/elections/${id}`);
  await sees('Voting is over');
  await sees('Your ballot was replaced from another device');
  await signIn('admin');
  await visit(`/app/elections/${id}/result`);
  await sees('Number of voters whose ballot was replaced from another device: 1.');
});

it('does not pass off a ballot from elsewhere as one from this browser', async () => {
  const id = await openElection('Voted for me', { revote: 'last-counts' });
  const link = await votingLink(id);
  voting(['vote', link, '--choice', '2']);
  await openLink(link);
  await visit(`/app/elections/${id}/receipt`);
  await sees('This browser has no record of casting this ballot.');
  expect(shownText()).not.toContain('You have voted');
  expect(shownText()).not.toContain('There is nothing more to do.');
  expect(looksLikeSuccess()).toBe(false);
  expect(receiptsIn(id)).toEqual([]);
});

it('calls a ballot good only if the server says that it counts', async () => {
  const id = await openElection('Called off');
  await voteForAda(await votingLink(id));
  const [receipt] = receiptsIn(id);
  const check = `/app/check?ballot=${receipt?.code}`;
  await visit(check);
  await sees('As things stand, it counts.');
  expect(looksLikeSuccess()).toBe(true);

  const stop = intercept('GET', /\/ballots\/[^/]+$/, () => Response.json({ ...receipt, status: 'final' }));
  await visit(check);
  await sees('The server has not said whether it still counts.');
  expect(looksLikeSuccess()).toBe(false);
  stop();

  await api('POST', `/elections/${id}/cancel`, { reason: 'The list was wrong' });
  signOut();
  await visit(check);
  await sees('The vote was cancelled');
});

it('says on the receipt that a ballot stays sealed, even where nothing can replace it', async () => {
  const id = await openElection('Too few');
  await voteForAda(await votingLink(id));
  const [receipt] = receiptsIn(id);
  await closeElection(id);
  // Casting a secret ballot needs a browser.
  const { sealing } = await stored(await openElection('Secret', { secrecy: 'secret' }));
  alter<Election>(`/elections/${id}`, (election) => ({ ...election, sealing }));
  const status = { ...receipt, status: 'final', fate: 'left-sealed' };
  const stop = intercept('GET', /\/ballots\/[^/]+$/, () => Response.json(status));
  await visit(`/app/elections/${id}/receipt`);
  await sees('It will not be opened');
  expect(looksLikeSuccess()).toBe(false);
  stop();
});
