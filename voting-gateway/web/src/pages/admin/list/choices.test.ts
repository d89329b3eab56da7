import { afterEach, describe, expect, it } from 'vitest';
import {
  isEmpty,
  isKept,
  withCells,
  withField,
  withFilter,
  withoutChange,
  withRemedy,
  withRowToggled,
  withStatuses,
} from './choices';
import { recall, remember } from './memory';
import type { Row } from './upload';

const columns = ['No', 'Name'].map((name) => ({ name, heading: name, field: '-', samples: [], values: [] }));
const key = { cells: [{ column: 'No', value: '7' }] };
const row: Row = { line: 9, cells: ['7', 'Ann Lea'], originals: [], key, doubts: [] };

describe('choices', () => {
  it('have each meaning once', () => {
    const first = withField({}, 'Home', 'email');
    expect(withField(first, 'Work', 'email').columns).toEqual([
      { column: 'Home', field: '-' },
      { column: 'Work', field: 'email' },
    ]);
    expect(withField(first, 'home', '-').columns).toEqual([{ column: 'home', field: '-' }]);
  });

  it('keep the answer for a status that this file lacks', () => {
    const first = withStatuses({}, 'Status', ['Current', 'Honorary', 'Moved out'], ['Current', 'Honorary']);
    expect(withStatuses(first, 'Status', ['current', ''], ['current']).filters).toEqual([
      { column: 'Status', values: ['current', 'Honorary'], keep: true },
      { column: 'Status', values: ['', 'Moved out'], keep: false },
    ]);
  });

  it('lose one answer, and not the corrections that came after it', () => {
    const answered = withRemedy({}, { take_hidden: true, skip: [{ cells: [{ column: 'No', value: '8' }] }] });
    const undone = withoutChange(withRowToggled(answered, row, columns), {}, answered);
    expect([undone.take_hidden, undone.skip]).toEqual([undefined, [key]]);
  });

  it('add a remedy to what was chosen', () => {
    const before = withFilter({ take_struck: true }, 'Team', { values: ['A'], keep: true });
    const after = withRemedy(before, { sheets: ['Youth'], filters: [{ column: 'Status', values: ['left'], keep: false }] });
    expect([after.take_struck, after.sheets]).toEqual([true, ['Youth']]);
    expect([isKept(after, 'team', 'a'), isKept(after, 'Team', 'B'), isKept(after, 'Status', 'Left')]).toEqual([true, false, false]);
  });

  it('name a row by its content, and can be undone', () => {
    const skipped = withRowToggled({}, row, columns);
    expect(skipped).toEqual({ skip: [key] });
    expect(isEmpty(withRowToggled(skipped, { ...row, line: 3, left_out: 'skipped' }, columns))).toBe(true);

    const corrected = withCells({}, row, columns, ['7', 'Ann Lee ']);
    expect(corrected.corrections).toEqual([{ row: key, column: 'Name', old: 'Ann Lea', value: 'Ann Lee' }]);
    const shown = { ...row, cells: ['7', 'Ann Lee'], originals: [{ column: 'Name', value: 'Ann Lea' }] };
    expect(isEmpty(withCells(corrected, shown, columns, ['7', 'Ann Lea']))).toBe(true);
  });
});

describe('the memory', () => {
  afterEach(() => localStorage.clear());
  const choices = { sheets: ['Youth'] };

  it('knows a list by its headings, in any order', () => {
    remember('a', ['No', 'Name', 'Email', 'Status'], choices);
    expect(recall('a', ['STATUS', 'Email', 'Name', 'No', 'Phone'])).toEqual(choices);
    expect(recall('a', ['Name', 'Email'])).toBeUndefined();
    expect(recall('b', ['No', 'Name', 'Email', 'Status'])).toBeUndefined();
  });

  it('forgets, and keeps nothing for a list without headings', () => {
    remember('a', ['No'], choices);
    remember('a', ['No'], {});
    remember('a', ['', ''], choices);
    expect(localStorage.length).toBe(0);
  });
});
