import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import type { Account } from '../result/account';
import type { QuestionOutcome } from '../result/outcome';
import { accountOf, castFor } from '../result/testing';
import { show } from '../ruled/testing';
import { ElectionCount, MeetingCounts } from './Counts';

const carried = accountOf([], { kind: 'motion', verdict: 'carried' });
const rejected = accountOf([], { kind: 'motion', verdict: 'rejected' });

const countOf = (id: string, account: Account, more: object = {}) => ({
  id,
  title: id,
  phase: 'published',
  result: { accounts: [account], contests: [], total_votes: 4, ...more },
});

/** Returns the text of an item with these votes. */
async function textOf(outcome: QuestionOutcome, counts: { id: string; phase: string }[], amendment?: string): Promise<string> {
  const item = { id: 'i', title: 'Boat', amendment, votes: counts.map(({ id }) => id), outcomes: [outcome] };
  await show(<MeetingCounts guarded={{ partner_name: 'Rowers', counts, items: [item] } as never} />, ['guarded', 'result']);
  return (await screen.findByRole('article')).textContent;
}

const motion = (summary: string, rounds: QuestionOutcome['rounds']): QuestionOutcome => ({
  ...castFor(''),
  kind: 'motion',
  winners: [],
  rounds,
  summary: { en: summary },
});

it('leads with the casting vote, and never calls its tie a rejection', async () => {
  const text = await textOf(motion('Carried on the chair’s casting vote.', castFor('').rounds), [countOf('e', rejected)]);
  expect(text).toMatch(
    /^BoatCarried on the chair’s casting vote\.Declared by the chair\. The ballots show only the tie\.The ballot was tied\./,
  );
  expect(text).not.toMatch(/rejected/i);
});

it('leads with the outcome of the last round, and says what became of the others', async () => {
  const outcome = motion('The motion is rejected.', [
    { kind: 'ballot', status: 'superseded', vote: 'a', contest: 0, summary: { en: 'This round no longer counts.' } },
    { kind: 'repeat', status: 'cancelled', vote: 'b', contest: 0 },
    { kind: 'repeat', status: 'stands', vote: 'c', contest: 0 },
  ]);
  const text = await textOf(outcome, [countOf('a', carried), { id: 'b', phase: 'cancelled' }, countOf('c', rejected)]);
  expect(text).toMatch(
    /^BoatThe motion is rejected\.Vote 1This round no longer counts.*Vote 2.*cancelled.*Vote 3This roundRejected/,
  );
  expect(text).not.toMatch(/carried/i);
});

it('marks hands as the chair’s word, and promises no result of the vote that they replaced', async () => {
  const outcome = motion('Carried by a show of hands.', [{ kind: 'hands', status: 'stands', contest: 0 }]);
  expect(await textOf(outcome, [{ id: 'a', phase: 'draft' }], 'Buy two.')).toMatch(
    /^Amendment to “Boat”Buy two\.Carried by a show of hands\.Declared by the chair\. There are no ballots to check this against\.$/,
  );
});

it('names the posts that were filled without a vote', async () => {
  const posts = [{ title: 'Auditor', verdict: 'elected', summary: { en: 'Elected unopposed: Eve.' } }];
  const guarded = { partner_name: 'Rowers', roll_size: 4, counts: [countOf('e', carried, { posts_without_vote: posts })] };
  await show(<ElectionCount guarded={guarded as never} rules={undefined} />, ['guarded', 'result']);
  await screen.findByText('Elected unopposed: Eve.');
});

it('gives a candidate their corrected name', async () => {
  const counts = [countOf('e', accountOf([{ name: 'Ada Lovelase', votes: 4, seats: 1 }]))];
  const corrections = [{ place: 'option', question: 0, option: 0, corrected: 'Ada Lovelace' }];
  const rules = { contests: [], withdrawals: [], corrections };
  const guarded = { partner_name: 'Rowers', roll_size: 4, counts };
  await show(<ElectionCount guarded={guarded as never} rules={rules as never} />, ['guarded', 'result']);
  await screen.findAllByText(/Ada Lovelace \(corrected from Ada Lovelase\)/);
});

it('says of an election without a winner that a run-off is not shown', async () => {
  const guarded = { partner_name: 'Rowers', roll_size: 4, counts: [countOf('e', accountOf([], { verdict: 'no-majority' }))] };
  await show(<ElectionCount guarded={guarded as never} rules={undefined} />, ['guarded', 'result']);
  await screen.findByText(/If there was a run-off, it has a page of its own/);
});
