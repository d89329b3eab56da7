import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { show } from '../ruled/testing';
import type { Account } from './account';
import { ContestView } from './ContestView';
import { CountsView } from './CountsView';
import { Level } from './Level';
import { partOf, type QuestionOutcome, withMarksOf } from './outcome';
import { PostsWithoutVote, Sentences } from './Sentences';
import { accountOf, castFor } from './testing';

const tied = accountOf([{ name: 'Ada' }, { name: 'Bob' }], { verdict: 'tied' });

async function textOf(outcome: QuestionOutcome, account = tied): Promise<string | null> {
  await show(<Sentences election="e" accounts={[account]} outcomes={[outcome]} />, ['result']);
  return (await screen.findByRole('listitem')).textContent;
}

it('leads with the casting vote, and marks it as the chair’s word', async () => {
  expect(await textOf(castFor('Bob'))).toBe(
    'ChairElected on the chair’s casting vote: Bob.Declared by the chair. The ballots show only the tie.The ballot was tied.',
  );
});

it('leads a first round with the winner of its run-off', async () => {
  const rounds: QuestionOutcome['rounds'] = [
    { kind: 'ballot', status: 'stands', vote: 'e', contest: 0 },
    { kind: 'run-off', status: 'stands', vote: 'f', contest: 0 },
  ];
  expect(await textOf({ ...castFor('Bob'), rounds, summary: { en: 'Elected: Bob.' } })).toBe(
    'ChairElected: Bob.This roundThe ballot was tied.See the run-off',
  );
  expect(screen.getByRole('link').getAttribute('href')).toBe('/app/elections/f/result');
  expect(withMarksOf(partOf([{ ...castFor('Bob'), rounds }], 'e', 0), tied)).toEqual(tied);
});

/** The outcome of a question whose last vote is `e`. */
const endingIn = (kind: 'run-off' | 'repeat', fields: Partial<QuestionOutcome>): QuestionOutcome => ({
  ...castFor('Bob'),
  rounds: [
    { kind: 'ballot', status: kind === 'repeat' ? 'superseded' : 'stands', vote: 'd', contest: 0 },
    { kind, status: 'stands', vote: 'e', contest: 0 },
  ],
  ...fields,
});
const bobWins = accountOf([{ name: 'Bob', mark: 'won', seats: 1 }], { verdict: 'elected' });

it('names the winner of a run-off once', async () => {
  const outcome = endingIn('run-off', { summary: { en: 'Elected: Bob.' } });
  expect(await textOf(outcome, bobWins)).toBe('ChairElected: Bob.See the previous round');
});

it('says whom a run-off has added to the winners of the first round', async () => {
  const winners = [
    { name: 'Ada', seats: 1, round: 0 },
    { name: 'Bob', seats: 1, round: 1 },
  ];
  const outcome = endingIn('run-off', { winners, summary: { en: 'Elected: Ada and Bob.' } });
  expect(await textOf(outcome, bobWins)).toContain('Elected: Ada and Bob.This roundElected: Bob.');
});

it('gives the verdict of a repeated motion once', async () => {
  const outcome = endingIn('repeat', { winners: [], summary: { en: 'The motion is carried.' } });
  expect(await textOf(outcome, accountOf([], { kind: 'motion', verdict: 'carried' }))).toBe('ChairCarried.See the previous round');
});

it('does not say below the winner of a run-off that nobody is elected', async () => {
  await show(<ContestView account={{ ...tied, verdict: 'no-majority' }} working={undefined} isPartial />, ['result']);
  await screen.findByRole('table');
  expect(document.body.textContent).not.toMatch(/nobody is elected/i);
});

it('compares nobody with a candidate who has withdrawn', async () => {
  const account = accountOf([{ name: 'Ada', mark: 'withdrawn' }, { name: 'Bob' }, { name: 'Cyd' }], { method: 'ranked-pairs' });
  const pairs = {
    preferences: [
      [0, 0, 0],
      [0, 0, 1],
      [0, 0, 0],
    ],
    paths: [],
    locked: [],
  };
  await show(<CountsView account={account} working={{ rounds: [], pairs }} />, ['result']);
  expect((await screen.findByRole('table')).textContent).not.toContain('Ada');
});

it('names the posts that were filled without a vote', async () => {
  await show(<PostsWithoutVote posts={[{ title: 'Auditor', verdict: 'elected', summary: { en: 'Elected unopposed: Eve.' } }]} />, [
    'result',
  ]);
  expect((await screen.findByRole('listitem')).textContent).toBe('AuditorElected unopposed: Eve.');
});

it('promises no pseudonyms in a vote by name', async () => {
  await show(<Level election={{ meeting: 'm', contests: [] } as never} />, ['result']);
  await screen.findByText(/^Vote by name/);
});

it('marks nobody as elected in a round that was repeated', () => {
  const outcome: QuestionOutcome = { ...castFor('Bob'), rounds: [{ kind: 'ballot', status: 'superseded', vote: 'e', contest: 0 }] };
  const won = accountOf([{ name: 'Ada', mark: 'won', seats: 1 }, { name: 'Bob' }, { name: 'Cyd', mark: 'withdrawn' }]);
  const marks = withMarksOf(partOf([outcome], 'e', 0), won).options.map(({ mark }) => mark);
  expect(marks).toEqual([undefined, undefined, 'withdrawn']);
});

it.each([false, true])('names those who were tied, unless the outcome takes more than this count: %s', async (isPartial) => {
  const ties: Account['ties'] = [{ round: 0, between: [0, 1], stake: 'precedence', ended_by: 'nothing', picked: [] }];
  await show(<ContestView account={{ ...tied, ties }} working={undefined} isPartial={isPartial} />, ['result']);
  await screen.findByRole('table');
  expect(document.body.textContent.includes('Ada and Bob were tied.')).toBe(!isPartial);
});

it.each([
  [7, 'Percentages are of the 7 ballots for options that have not been withdrawn.'],
  [11, 'Percentages are of the 11 ballots cast, not counting blank ones.'],
])('says what the shares are of after a withdrawal: %i', async (whole, note) => {
  const withdrawals = [{ contest: 0, option: 0, name: 'Ada' }] as Account['withdrawals'];
  const options = [{ name: 'Ada' }, { name: 'Bob', votes: 7 }];
  await show(
    <ContestView account={accountOf(options, { ballots: 11, weight: 11, share_of: whole, withdrawals })} working={undefined} />,
    ['result'],
  );
  await screen.findByText(note);
});
