/** The controls for what a list is made of: its sheets, its columns and its encoding. */
import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Table } from '../../../ui/Table';
import { Checkbox, SelectField } from '../fields';
import { FIELDS } from '../voterList';
import { type Choosing, withField } from './choices';

/** The encodings in which spreadsheets save text, apart from Unicode. */
const ENCODINGS = [
  'windows-1252',
  'macintosh',
  'windows-1250',
  'windows-1251',
  'windows-1253',
  'windows-1254',
  'windows-1257',
  'cp850',
  'cp437',
  'cp852',
  'cp866',
  'cp855',
  'cp737',
  'cp857',
  'cp775',
] as const;

export function Sheets({ reading: { sheets }, choices, onChoices }: Choosing): ReactElement | null {
  const t = useTranslations('admin.import');
  if (sheets.length < 2) return null;
  // The choices come first, so that a tick shows before the preview has caught up.
  const chosen = sheets.filter(({ name }) => choices.sheets?.some((other) => other.toLowerCase() === name.toLowerCase()));
  const read = (chosen.length > 0 ? chosen : sheets.filter(({ is_read }) => is_read)).map(({ name }) => name);
  return (
    <fieldset className="choice">
      <legend className="choice-legend">{t('sheets')}</legend>
      {sheets.map(({ name, rows, is_hidden }) => (
        <Checkbox
          key={name}
          label={t(is_hidden ? 'hiddenSheet' : 'sheet', { name, count: rows })}
          checked={read.includes(name)}
          disabled={read.length === 1 && read[0] === name}
          onChange={(isOn) => onChoices({ ...choices, sheets: isOn ? [...read, name] : read.filter((other) => other !== name) })}
        />
      ))}
    </fieldset>
  );
}

export function Columns({ reading: { columns }, choices, onChoices }: Choosing): ReactElement {
  const t = useTranslations('admin.voters');
  const rows = columns.map(({ name, heading, field, samples }) => {
    const title = heading ? name : t('columnNumber', { number: name });
    const select = (
      <select
        key="field"
        className="input list-field"
        aria-label={t('takenForOf', { name: title })}
        value={choices.columns?.find(({ column }) => column === name)?.field ?? field}
        onChange={(event) => onChoices(withField(choices, name, event.target.value))}
      >
        {FIELDS.map((value) => (
          <option key={value} value={value}>
            {t(`fields.${value}`)}
          </option>
        ))}
      </select>
    );
    return { key: name, cells: [title, select, samples.join(' · ')] };
  });
  return (
    <Table label={t('columnsTitle')} caption={t('columnsTitle')} columns={[t('column'), t('takenFor'), t('samples')]} rows={rows} />
  );
}

/** Offered only if the file does not say its encoding. */
export function Encoding({ reading, choices, onChoices }: Choosing): ReactElement | null {
  const t = useTranslations('admin.import');
  const value = choices.encoding ?? reading.findings.find(({ code }) => code === 'encoding_assumed')?.other;
  if (value === undefined) return null;
  const options = ENCODINGS.map((name) => ({ value: name as string, label: t(`encodings.${name}`) }));
  return (
    <SelectField
      label={t('encoding')}
      value={value}
      options={options}
      onChange={(encoding) => onChoices({ ...choices, encoding })}
    />
  );
}
