import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { show } from '../ruled/testing';
import { partOf, withMarksOf } from './outcome';
import { SheetButton } from './SheetButton';
import { accountOf, castFor } from './testing';

const downloads = vi.hoisted((): Blob[] => []);
vi.mock('../../ui/saveFile', () => ({ saveFile: (content: Blob) => downloads.push(content) }));

it('says who has withdrawn from a closed list', async () => {
  const gone = { at: '2026-05-01T08:00:00Z', contest: 0, option: 1, name: 'Al', reason: 'Has moved' };
  const election = { id: 'e', title: 'Council', withdrawals: [], contests: [{ withdrawn_people: [gone] }] } as never;
  const account = accountOf([{ name: 'Red', votes: 3, mark: 'won', seats: 1 }], { kind: 'lists', method: 'dhondt' });
  await show(<SheetButton election={election} accounts={[account]} contests={[]} />, ['result']);
  fireEvent.click(await screen.findByRole('button'));
  const [headings = '', red = ''] = ((await downloads.pop()?.text()) ?? '').split('\r\n');
  expect(headings).toContain(',Left out of the count,');
  expect(red).toContain(',Al: “Has moved”,');
});

it('says that a candidate has withdrawn, whose votes would look like a tie', async () => {
  const election = { id: 'e', title: 'Council', contests: [{}] } as never;
  const account = accountOf([
    { name: 'Ada', votes: 2, mark: 'won', seats: 1 },
    { name: 'Cy', votes: 2, mark: 'withdrawn' },
  ]);
  await show(<SheetButton election={election} accounts={[account]} contests={[]} />, ['result']);
  fireEvent.click(await screen.findByRole('button'));
  const [headings = '', ...rows] = ((await downloads.pop()?.text()) ?? '').split('\r\n');
  const column = headings.split(',').indexOf('Outcome');
  expect(rows.slice(0, 2).map((row) => row.split(',')[column])).toEqual(['Elected', 'Withdrawn']);
});

it('gives the outcome after a casting vote, and marks whom it has elected', async () => {
  const corrections = [{ place: 'option', question: 0, option: 1, corrected: 'Rob' }] as never;
  const election = { id: 'e', title: 'Council', withdrawals: [], contests: [{}], corrections } as never;
  const tied = accountOf(
    ['Ada', 'Bob'].map((name) => ({ name, votes: 2 })),
    { verdict: 'tied' },
  );
  const outcomes = [castFor('Rob')];
  const marked = withMarksOf(partOf(outcomes, 'e', 0), tied);
  await show(<SheetButton election={election} accounts={[marked]} counted={[tied]} outcomes={outcomes} contests={[]} />, [
    'result',
  ]);
  fireEvent.click(await screen.findByRole('button'));
  const [headings = '', ada = '', bob = ''] = ((await downloads.pop()?.text()) ?? '').split('\r\n');
  expect(headings).toContain(',Result,This round,');
  expect(bob).toMatch(/,Elected,.*,Elected on the chair’s casting vote: Rob\.,The ballot was tied\.,/);
  expect(ada).not.toMatch(/,Elected,|Nobody/);
});

it('lists the posts that were filled without a vote first', async () => {
  const election = { id: 'e', title: 'Council', contests: [{}] } as never;
  const posts = [{ title: 'Auditor', verdict: 'elected' as const, summary: { en: 'Elected unopposed: Eve.' } }];
  await show(<SheetButton election={election} accounts={[accountOf([{ name: 'Ada' }])]} posts={posts} contests={[]} />, ['result']);
  fireEvent.click(await screen.findByRole('button'));
  const [headings = '', auditor = ''] = ((await downloads.pop()?.text()) ?? '').split('\r\n');
  expect(auditor.split(',')[headings.split(',').indexOf('Outcome')]).toBe('Elected unopposed: Eve.');
});
