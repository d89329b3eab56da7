import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import type { Correction } from 'voting-sdk/api/elections';
import { show } from '../ruled/testing';
import Remarks from './Remarks';

const made: Correction = {
  election_id: 'first',
  at: '2030-05-01T08:00:00Z',
  place: 'question',
  question: 0,
  corrected: 'Chair',
  changes: [{ change: 'kept', text: 'Chair' }],
  note: '',
  during_voting: false,
};
const carried: Correction = { ...made, election_id: 'second', carried_from: 'first' };

it.each([
  ['with the round that it was made in', [made, carried]],
  ['on the later round alone', [carried]],
])('shows a carried correction once %s', async (_, corrections) => {
  await show(<Remarks of={{ corrections }} isPlain />, ['mistakes']);
  expect(await screen.findAllByText(/Chair/)).toHaveLength(1);
});

it.each([
  ['en', 'boat.', /should read “Buy a boat\.”$/],
  ['fr', 'boat.', /lire «\sBuy a boat\.\s»$/],
  ['en', 'boat', /should read “Buy a boat”\.$/],
] as const)('ends a correction with one full stop: %s, %s', async (locale, word, end) => {
  const changes: Correction['changes'] = [
    { change: 'kept', text: 'Buy a ' },
    { change: 'removed', text: 'bot' },
    { change: 'added', text: word },
  ];
  await show(<Remarks of={{ corrections: [{ ...made, changes }] }} isPlain />, ['mistakes'], locale);
  expect((await screen.findByText(/Buy a/)).textContent).toMatch(end);
});
