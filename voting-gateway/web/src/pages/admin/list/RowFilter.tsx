import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Checkbox, SelectField } from '../fields';
import { type Choosing, isKept, withFilter, withStatuses } from './choices';
import { isStatusColumn } from './questions';

/** Stands for every value of a column that has too many to list. No cell has it. */
const ANY = '\0*';

/** Keeps only the rows in which a column has certain values. */
export function RowFilter({ reading, choices, onChoices }: Choosing): ReactElement {
  const { columns } = reading;
  const t = useTranslations('admin.import.filter');
  const [name, setName] = useState('');
  const column = columns.find((column) => column.name === name);
  const options = [{ value: '', label: t('none') }, ...columns.map(({ name }) => ({ value: name, label: name }))];
  const values = column?.values.length
    ? column.values.map(({ value, rows }) => ({ value, label: t('value', { value: value || t('empty'), count: rows }) }))
    : [
        { value: '', label: t('empty') },
        { value: ANY, label: t('filled') },
      ];
  const toggle = (toggled: string): void => {
    const all = values.map(({ value }) => value);
    const kept = all.filter((value) => isKept(choices, name, value) !== (value === toggled));
    const filter = kept.includes(ANY) ? { values: [''], keep: false } : { values: kept, keep: true };
    if (isStatusColumn(reading, name)) onChoices(withStatuses(choices, name, all, kept));
    else onChoices(withFilter(choices, name, kept.length === values.length ? null : filter));
  };
  return (
    <>
      <SelectField label={t('label')} value={column ? name : ''} options={options} onChange={setName} />
      {column && (
        <fieldset className="choice">
          <legend className="choice-legend">{t('legend', { name })}</legend>
          {values.map(({ value, label }) => (
            <Checkbox key={value} label={label} checked={isKept(choices, name, value)} onChange={() => toggle(value)} />
          ))}
        </fieldset>
      )}
    </>
  );
}
