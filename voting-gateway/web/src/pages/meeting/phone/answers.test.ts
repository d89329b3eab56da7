import { expect, it } from 'vitest';
import type { Contest } from 'voting-sdk/api/types';
import { absent } from 'voting-sdk/ballot/absent';
import { EMPTY } from '../../vote/selection';
import { ballotsOf, sheetsOf } from './answers';

const contest = { method: 'plurality', min: 1, max: 1, allow_blank: true, withdrawn: [2] } as Contest;
const mandate = (proxy: number, contests: boolean[]) => ({ proxy, contests, last_sequence: 0, voted: false, in_person: false });
const mark = (option: number) => ({ ...EMPTY, marks: [option] });
const both = [mandate(0, [true, false]), mandate(3, [true, true])];
const selections = (isSame: boolean, answers: Parameters<typeof ballotsOf>[2]) =>
  ballotsOf([contest, contest], sheetsOf(both, isSame), answers)?.map((ballot) => ballot.selections);

it('the same for all answers only the questions that each member may answer', () => {
  expect(selections(true, { 'all.0': mark(0), 'all.1': mark(1) })).toEqual([
    [{ marks: [0] }, absent()],
    [{ marks: [0] }, { marks: [1] }],
  ]);
});

it('separate ballots can differ', () => {
  expect(selections(false, { '0.0': mark(0), '3.0': mark(1), '3.1': { ...EMPTY, blank: true } })).toEqual([
    [{ marks: [0] }, absent()],
    [{ marks: [1] }, 'blank'],
  ]);
});

it('no question is left blank by accident, or by a withdrawal', () => {
  expect(selections(true, { 'all.0': mark(0) })).toBeUndefined();
  expect(selections(true, { 'all.0': mark(0), 'all.1': mark(2) })).toBeUndefined();
});
