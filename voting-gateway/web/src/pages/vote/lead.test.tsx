// What stands between a question and its first name.
import { screen, waitFor } from '@testing-library/dom';
import { expect, it } from 'vitest';
import type { Correction } from 'voting-sdk/api/elections';
import type { Contest, Election } from 'voting-sdk/api/types';
import type { Bylaws } from 'voting-sdk/bylaws/types';
import Remarks from '../mistakes/Remarks';
import { show } from '../ruled/testing';
import { ContestField } from './ContestField';
import { corrected } from './corrected';
import { EMPTY } from './selection';
import { contestOf } from './testing';

const asked = (fields: Partial<Contest>, rules?: Bylaws): Contest =>
  ({ ...contestOf('Ada Bob Cyd', fields), shown: [0, 1, 2], ...(rules && { rules }) }) as Contest;
const candidates = ['Ada', 'Bob', 'Cyd'].map((name) => ({ name, list: 'Red', gender: 'woman' }));
const thresholds = { majority: 'simple', quorum_percent: 20, quorum_of: 'voters', ties: 'fail' } as const;
const RESERVED = asked(
  { method: 'scottish-stv', seats: 2, max: 3 },
  { candidates, limits: [{ label: 'gender', value: 'woman', at_least: 1 }] },
);

const KINDS: Record<string, Contest> = {
  'one mark': asked({ thresholds }),
  'several marks': asked({ method: 'approval', seats: 2, max: 2 }),
  motion: asked({ motion: true, thresholds }),
  scores: asked({ method: 'score', max: 3, max_score: 5 }),
  ranking: asked({ method: 'instant-runoff', max: 3 }),
  'short ranking': asked({ method: 'instant-runoff', max: 2 }),
  'equal ranks': asked({ method: 'schulze', max: 3, unranked: 'no-opinion' }),
  'reserved seat': RESERVED,
  'closed lists': asked({ method: 'dhondt', seats: 5 }),
  'yes and no': asked({ min: 2, max: 2 }, { ballot: 'yes-no' }),
  points: asked({ method: 'score', max: 2, max_score: 3 }, { total_points: 5 }),
  'people on lists': asked({ max: 2 }, { ballot: 'people', lists: {}, candidates }),
  'strike-outs': asked({}, { ballot: 'strike-outs', lists: {}, candidates }),
};

async function showField(contest: Contest): Promise<Element> {
  await show(<ContestField contest={contest} draft={EMPTY} issue={null} onChange={() => {}} />);
  await screen.findAllByText(/Ada/);
  return document.querySelector('.contest') as Element;
}

it.each(Object.entries(KINDS))('has one sentence before the first name: %s', async (_, contest) => {
  const field = await showField(contest);
  const parts = [...field.children].filter((part) => !part.matches('legend, .remainder'));
  const before = parts.slice(
    0,
    parts.findIndex((part) => part.querySelector('.option')),
  );
  expect(before.map((part) => part.textContent).join(' ')).toMatch(/^[^.]{10,75}\.$/);
});

it('says for whom a seat is reserved, and tells a screen reader with the question', async () => {
  await showField(RESERVED);
  screen.getByRole('group', {
    description: /^Select your first.*At least one seat is reserved for candidates marked “gender: woman”\./,
  });
});

it('keeps the further limits of a ballot below the names', async () => {
  await showField(KINDS['yes and no'] as Contest);
  screen.getByText('You can say yes to at most 2. Answer yes or no for at least 2.');
});

const correction = (fields: Partial<Correction>, text: string): Correction => ({
  election_id: 'e1',
  at: '2030-05-01T08:00:00Z',
  place: 'question',
  corrected: text,
  changes: [
    { change: 'removed', text: 'Presdient' },
    { change: 'added', text },
  ],
  note: '',
  during_voting: false,
  ...fields,
});
const MISSPELT = {
  title: 'Sprnig',
  contests: [asked({ title: 'Presdient' })],
  corrections: [
    correction({ place: 'title' }, 'Spring'),
    correction({ question: 0 }, 'Presidnet'),
    correction({ question: 0 }, 'President'),
    correction({ place: 'question-text', question: 0 }, 'For one year.'),
    correction({ place: 'option-description', question: 0, option: 1 }, 'Treasurer'),
  ],
} as Election;

it('shows the newest correction, and leaves what is signed alone', () => {
  const { title, contests } = corrected(MISSPELT);
  expect([title, contests[0]?.title, contests[0]?.options[1]?.description]).toEqual(['Spring', 'President', 'Treasurer']);
  expect(contests[0]?.text).toBe('For one year.');
  expect(MISSPELT.contests[0]?.title).toBe('Presdient');
});

it.each([
  ['folds the originals of corrected words', corrected(MISSPELT), false],
  ['unfolds corrections that the words lack, as in a translation', MISSPELT, true],
])('%s', async (_, election, isOpen) => {
  await show(<Remarks of={election} question={0} />, ['mistakes']);
  await waitFor(() => expect(screen.getByText(/“Presdient” should read “President”/).closest('details')?.open).toBe(isOpen));
});

it.each([
  ['folds a correction whose words a meeting’s ballot has', correction({ question: 0 }, 'President'), false],
  ['unfolds one whose words it lacks', correction({ question: 0 }, 'Chair'), true],
  ['unfolds a corrected name, since no review follows', correction({ place: 'option', question: 0, option: 0 }, 'Ada'), true],
])('%s', async (_, one, isOpen) => {
  await show(<Remarks of={{ corrections: [one] } as Election} shown={['President', 'Ada']} />, ['mistakes']);
  await waitFor(() => expect(screen.getByText(/“Presdient” should read/).closest('details')?.open).toBe(isOpen));
});
