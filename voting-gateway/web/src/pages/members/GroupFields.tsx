import { type ReactElement, useId } from 'react';
import { useTranslations } from 'use-intl';
import type { GroupColumn, MemberGroup } from '../../services/members';
import { Field } from '../../ui/Field';

/** What is typed for one column: its values, separated as in a file. */
export interface GroupCell {
  column: string;
  text: string;
  /** Whether the list lacks this column, so that its heading is typed too. */
  isNew?: boolean;
}

export const cellsOf = (columns: GroupColumn[], groups: MemberGroup[]): GroupCell[] =>
  columns.map(({ name }) => ({
    column: name,
    text: groups.flatMap(({ column, value }) => (column === name ? [value] : [])).join('; '),
  }));

export const groupsOf = (cells: GroupCell[]): MemberGroup[] =>
  cells.flatMap(({ column, text }) => text.split(';').flatMap((value) => (value.trim() ? [{ column, value: value.trim() }] : [])));

interface GroupFieldsProps {
  columns: GroupColumn[];
  cells: GroupCell[];
  onChange: (cells: GroupCell[]) => void;
}

/** A field for each group column. It suggests the groups that exist, and takes new ones too. */
export function GroupFields({ columns, cells, onChange }: GroupFieldsProps): ReactElement[] {
  const t = useTranslations('members.form');
  const id = useId();
  return cells.flatMap((cell, at) => {
    const set = (changes: Partial<GroupCell>): void =>
      onChange(cells.map((other) => (other === cell ? { ...cell, ...changes } : other)));
    const list = `${id}-${at}`;
    const heading = (
      <Field
        key={`${list}-heading`}
        label={t('column')}
        placeholder={t('columnExample')}
        required={cell.text.trim() !== ''}
        autoFocus
        value={cell.column}
        onChange={({ target }) => set({ column: target.value })}
      />
    );
    const values = (
      <div key={list}>
        <Field
          label={cell.isNew ? t('group') : cell.column}
          placeholder={cell.isNew ? t('groupExample') : undefined}
          list={list}
          autoComplete="off"
          value={cell.text}
          onChange={({ target }) => set({ text: target.value })}
        />
        <datalist id={list}>{columns[at]?.groups.map(({ value }) => value && <option key={value} value={value} />)}</datalist>
      </div>
    );
    return cell.isNew ? [heading, values] : [values];
  });
}
