/** Correcting, skipping and including a row, wherever it is listed. */
import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { type Choosing, withCells, withRowToggled } from './choices';
import { RowDialog } from './RowDialog';
import type { Reading, Row } from './upload';

interface RowActions {
  placeOf: (row: Row) => string;
  actionsOf: (row: Row) => ReactElement;
  /** To be rendered once. */
  dialog: ReactElement;
}

export const nameOf = (row: Row, columns: Reading['columns']): string =>
  row.cells
    .filter((_, at) => columns[at]?.field.endsWith('name'))
    .join(' ')
    .trim();

export function useRowActions({ reading: { columns }, choices, onChoices }: Choosing): RowActions {
  const t = useTranslations('admin.import.rows');
  const [edited, setEdited] = useState<Row | null>(null);
  const placeOf = ({ sheet, line }: Row): string => (sheet === undefined ? t('line', { line }) : t('lineOf', { line, sheet }));
  const actionsOf = (row: Row): ReactElement => (
    <>
      <button
        type="button"
        className="link-button"
        aria-label={t('correctOf', { place: placeOf(row) })}
        onClick={() => setEdited(row)}
      >
        {t('correct')}
      </button>{' '}
      {row.left_out !== 'repeat' && (
        <button
          type="button"
          className="link-button"
          aria-label={t(row.left_out ? 'takeOf' : 'skipOf', { place: placeOf(row) })}
          onClick={() => onChoices(withRowToggled(choices, row, columns))}
        >
          {t(row.left_out ? 'take' : 'skip')}
        </button>
      )}
    </>
  );
  const dialog = (
    <RowDialog
      row={edited}
      title={edited ? t('correctOf', { place: placeOf(edited) }) : ''}
      columns={columns}
      onLeave={() => setEdited(null)}
      onSave={(row, cells) => {
        setEdited(null);
        // The dialog gives the focus back when it closes.
        requestAnimationFrame(() => onChoices(withCells(choices, row, columns, cells)));
      }}
    />
  );
  return { placeOf, actionsOf, dialog };
}
