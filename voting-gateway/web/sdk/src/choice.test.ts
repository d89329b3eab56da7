import { expect, it } from 'vitest';

import type { Election } from './api/types.js';
import type { Bylaws } from './bylaws/types.js';
import { Choice, selectionsOf } from './choice.js';

const options = ['Ada', 'Bob', 'Cyd'].map((name) => ({ name }));
const candidates = options.map(({ name }) => ({ name, list: name === 'Bob' ? 'Blue' : 'Green' }));
const STRIKE_OUTS: Bylaws = { ballot: 'strike-outs', method: 'dhondt', lists: {}, candidates };

function choose(rules: Bylaws, choice: Choice, change: object = {}) {
  const contest = {
    title: 'Board',
    method: 'approval',
    options,
    min: 1,
    max: 2,
    allow_blank: true,
    withdrawn: [],
    rules,
    ...change,
  };
  try {
    return selectionsOf({ contests: [contest], withdrawals: [] } as unknown as Election, [choice])[0];
  } catch (error) {
    return (error as { code: string }).code;
  }
}

it('answers yes or no by name', () => {
  const answer = (yes: string[], no: string[]) => choose({ ballot: 'yes-no' }, Choice.yesNo({ yes, no }));
  expect([answer(['Cyd', 'Ada'], ['Bob']), answer([], [])]).toEqual([{ marks: [0, 2, 4] }, 'blank']);
  expect([answer(['Ada'], ['Ada']), answer(['Ada', 'Bob', 'Cyd'], [])]).toEqual(['overvote', 'overvote']);
  expect(choose({}, Choice.yesNo({ no: ['Ada'] }))).toBe('wrong_form');
});

it('chooses a list, without those who are struck out or withdrawn', () => {
  expect(choose(STRIKE_OUTS, Choice.list('Green', ['Ada']))).toEqual({ marks: [2, 3] });
  expect(choose(STRIKE_OUTS, Choice.list('Green'), { withdrawn: [2] })).toEqual({ marks: [0, 3] });
  expect([Choice.list('Red'), Choice.list('Green', ['Bob'])].map((one) => choose(STRIKE_OUTS, one))).toEqual([
    'unknown_option',
    'unknown_option',
  ]);
  expect(choose(STRIKE_OUTS, Choice.one('Ada'))).toBe('overvote');
  expect([[], ['Ada']].map((struck) => choose({}, Choice.list('Bob', struck), { method: 'dhondt' }))).toEqual([
    { marks: [1] },
    'wrong_form',
  ]);
});

it('keeps to the total of points', () => {
  const give = (Ada: number) =>
    choose({ total_points: 4 }, Choice.scores({ Ada, Bob: 2 }), { method: 'score', max: 3, max_score: 3 });
  expect([give(2), give(3)]).toEqual([
    {
      scores: [
        [0, 2],
        [1, 2],
      ],
    },
    'overvote',
  ]);
});
