import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { show } from '../ruled/testing';
import { withCorrectedTitles } from './account';
import { partOf, type QuestionOutcome, withMarksOf } from './outcome';
import { Sentences } from './Sentences';
import { accountOf, castFor } from './testing';

const tied = accountOf([{ name: 'Ada' }, { name: 'Bob' }], { verdict: 'tied' });

async function textOf(outcome: QuestionOutcome): Promise<string | null> {
  await show(<Sentences election="e" accounts={[tied]} outcomes={[outcome]} />, ['result']);
  return (await screen.findByRole('listitem')).textContent;
}

it('leads with the casting vote, and marks it as the chair’s word', async () => {
  expect(await textOf(castFor('Bob'))).toBe(
    'Chair: Elected on the chair’s casting vote: Bob.Declared by the chairThe ballot was tied.',
  );
});

it('leads a first round with the winner of its run-off', async () => {
  const rounds: QuestionOutcome['rounds'] = [
    { kind: 'ballot', status: 'stands', vote: 'e', contest: 0 },
    { kind: 'run-off', status: 'stands', vote: 'f', contest: 0 },
  ];
  expect(await textOf({ ...castFor('Bob'), rounds, summary: { en: 'Elected: Bob.' } })).toBe(
    'Chair: Elected: Bob.This round: Nobody is elected.',
  );
  expect(withMarksOf(partOf([{ ...castFor('Bob'), rounds }], 'e', 0), tied, {})).toEqual(tied);
});

it('marks nobody as elected in a round that was repeated', () => {
  const outcome: QuestionOutcome = { ...castFor('Bob'), rounds: [{ kind: 'ballot', status: 'superseded', vote: 'e', contest: 0 }] };
  const won = accountOf([{ name: 'Ada', mark: 'won', seats: 1 }, { name: 'Bob' }, { name: 'Cyd', mark: 'withdrawn' }]);
  const marks = withMarksOf(partOf([outcome], 'e', 0), won, {}).options.map(({ mark }) => mark);
  expect(marks).toEqual([undefined, undefined, 'withdrawn']);
});

it('heads a result with the corrected words', () => {
  const corrections = [
    { place: 'title', corrected: 'Board' },
    { place: 'question', question: 1, corrected: 'Treasurer' },
  ];
  const contests = [{ title: 'Chair' }, { title: 'Tresurer' }];
  expect(withCorrectedTitles({ title: 'Borad', contests, corrections } as never)).toMatchObject({
    title: 'Board',
    contests: [{ title: 'Chair' }, { title: 'Treasurer' }],
  });
});
