/** Changes to the choices on how a list is read. Each returns new choices. */
import type { Schemas } from 'voting-sdk/api/types';
import type { Reading, Row } from './upload';

export type Choices = Partial<Schemas['ListChoices']>;
export type Filter = Schemas['RowFilter'];
type Match = Schemas['RowMatch'];

/** What a control needs to show and change the choices. */
export interface Choosing {
  reading: Reading;
  choices: Choices;
  onChoices: (choices: Choices) => void;
}

/** The fields that several columns can have. */
const REPEATABLE = ['-', 'address_extra', 'other_name', 'other_email'];

/** Compares as the gateway does: without regard to letter case and accents. */
const isSame = (one: string, other: string): boolean => one.localeCompare(other, 'en', { sensitivity: 'base' }) === 0;

const idOf = ({ cells, occurrence }: Match): string =>
  JSON.stringify([cells.map(({ column, value }) => [column, value]).sort(), occurrence]);

/** Whether a choice that was made for this or an earlier file names the row. */
function names(match: Match, row: Row, columns: Reading['columns']): boolean {
  if (match.occurrence !== undefined) return idOf(match) === idOf(row.key);
  return match.cells.every(({ column, value }) => {
    const at = columns.findIndex(({ name }) => isSame(name, column));
    return at >= 0 && isSame(value, originalOf(row, columns, at));
  });
}

/** What the file has in a cell. */
export const originalOf = (row: Row, columns: Reading['columns'], at: number): string =>
  row.originals.find(({ column }) => column === columns[at]?.name)?.value ?? row.cells[at] ?? '';

export const isEmpty = (choices: Choices): boolean =>
  Object.values(choices).every((choice) => (Array.isArray(choice) ? choice.length === 0 : !choice));

/** Adds a finding's remedy. */
export function withRemedy(choices: Choices, remedy: Choices): Choices {
  const { columns = [], filters = [], skip = [], take = [], corrections = [], ...others } = remedy;
  return columns.reduce((changed, { column, field }) => withField(changed, column, field), {
    ...choices,
    ...others,
    filters: [...(choices.filters ?? []), ...filters],
    skip: [...(choices.skip ?? []), ...skip],
    take: [...(choices.take ?? []), ...take],
    corrections: [...(choices.corrections ?? []), ...corrections],
  } as Choices);
}

/** Assigns a field to a column, and takes it from any other. */
export function withField(choices: Choices, column: string, field: string): Choices {
  const others = (choices.columns ?? []).filter((choice) => !isSame(choice.column, column));
  const freed = others.map((choice) =>
    choice.field === field && !REPEATABLE.includes(field) ? { ...choice, field: '-' } : choice,
  );
  return { ...choices, columns: [...freed, { column, field }] };
}

/** Whether the rows with this value pass the filters on its column. */
export const isKept = ({ filters = [] }: Choices, column: string, value: string): boolean =>
  filters.every((filter) => !isSame(filter.column, column) || filter.values.some((other) => isSame(other, value)) === filter.keep);

/** Replaces the filters on a column. */
export const withFilter = (choices: Choices, column: string, filter: Omit<Filter, 'column'> | null): Choices => ({
  ...choices,
  filters: [
    ...(choices.filters ?? []).filter((other) => !isSame(other.column, column)),
    ...(filter ? [{ column, ...filter }] : []),
  ],
});

/** Whether a filter on the column names this value, to keep it or to leave it out. */
export const isNamed = ({ filters = [] }: Choices, column: string, value: string): boolean =>
  filters.some((filter) => isSame(filter.column, column) && filter.values.some((other) => isSame(other, value)));

/** Says which of a status column's values may vote. Answers for values that this file lacks stay, for the next one. */
export function withStatuses(choices: Choices, column: string, all: string[], kept: string[]): Choices {
  const own = (choices.filters ?? []).filter((filter) => isSame(filter.column, column));
  const absent = own.flatMap(({ values }) => values).filter((value) => !all.some((other) => isSame(other, value)));
  const filters = [true, false].map((keep) => ({
    column,
    values: [
      ...all.filter((value) => kept.includes(value) === keep),
      ...absent.filter((value) => isKept(choices, column, value) === keep),
    ],
    keep,
  }));
  const others = withFilter(choices, column, null).filters ?? [];
  return { ...choices, filters: [...others, ...filters.filter(({ values, keep }) => keep || values.length > 0)] };
}

/** Undoes the step from `before` to `after`, and keeps whatever has been chosen since. */
export function withoutChange(choices: Choices, before: Choices, after: Choices): Choices {
  const lacking = (items: unknown[], others: unknown[]): unknown[] => items.filter((item) => !others.includes(item));
  const undone = (Object.keys({ ...before, ...after }) as (keyof Choices)[]).map((key) => {
    const [now, old, changed] = [choices[key], before[key], after[key]];
    if (old === changed) return [key, now];
    if (!Array.isArray(now)) return [key, old];
    const [was, became] = [old ?? [], changed ?? []] as [unknown[], unknown[]];
    return [key, [...lacking(now, lacking(became, was)), ...lacking(was, became)]];
  });
  return { ...choices, ...Object.fromEntries(undone) };
}

/** Skips a row that is read, or reads one that is left out. An earlier choice on it is undone instead. */
export function withRowToggled(choices: Choices, row: Row, columns: Reading['columns']): Choices {
  const { skip = [], take = [] } = choices;
  const without = (matches: Match[]): Match[] => matches.filter((match) => !names(match, row, columns));
  if (row.left_out === 'skipped') return { ...choices, skip: without(skip) };
  if (row.left_out !== undefined) return { ...choices, take: [...without(take), row.key] };
  return without(take).length < take.length ? { ...choices, take: without(take) } : { ...choices, skip: [...skip, row.key] };
}

/** Gives a row these cells. */
export function withCells(choices: Choices, row: Row, columns: Reading['columns'], cells: string[]): Choices {
  const others = (choices.corrections ?? []).filter((correction) => !names(correction.row, row, columns));
  const own = columns.map(({ name }, at) => ({
    row: row.key,
    column: name,
    old: originalOf(row, columns, at),
    value: cells[at]?.trim() ?? '',
  }));
  return { ...choices, corrections: [...others, ...own.filter(({ old, value }) => old !== value)] };
}
