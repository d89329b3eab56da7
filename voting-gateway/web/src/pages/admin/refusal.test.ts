import { expect, it } from 'vitest';
import { placeOf, stepOf } from './refusal';

it('leads to the step that a refusal is about', () => {
  const at = (code: string) => stepOf({ code });
  expect([at('too_late'), at('sealed_weight'), at('roll_below_min_ballots')]).toEqual(['dates', 'voters', 'voters']);
  expect([at('invalid_definition'), at('no_quorum'), at('toString')]).toEqual([null, null, null]);
});

it('leads to the step of a field, and says where in it the field is', () => {
  const fields = ['title', 'contests[0].title', 'contests[2].audience.except[0]', 'end_date', 'sealing.trustees[1].name', 'created_by'];
  const steps = fields.map((field) => stepOf({ code: 'invalid_definition', field }));
  expect(steps).toEqual(['basics', 'questions', 'voters', 'dates', 'rules', null]);
  expect(placeOf('contests[1].options[2].name')).toEqual({ question: 2, name: 'options_name', item: 3, isText: true });
  expect(placeOf('contests')).toMatchObject({ question: null, name: 'contests', isText: false });
});
