import { Fragment, type ReactElement, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { SelectField } from '../fields';
import type { Choices } from './choices';
import { ProblemText } from './ProblemText';
import type { Reading, Row } from './upload';
import type { PreviewState, Show } from './useListPreview';
import { nameOf, useRowActions } from './useRowActions';

/** Divides the rows of a request. */
const PAGE_ROWS = 20;

interface RowsProps {
  reading: Reading;
  choices: Choices;
  state: PreviewState<unknown>;
}

/** A page of a list's rows. Each can be corrected, skipped or brought back. */
export function Rows({ reading, choices, state }: RowsProps): ReactElement {
  const t = useTranslations('admin.import.rows');
  const tPages = useTranslations('admin.voters');
  const table = useRef<HTMLElement>(null);
  const { columns, found } = reading;
  const { view, onView, offset } = state;
  const { first } = view;
  // While the next rows load, the nearest ones stay, so that the page does not jump.
  const start = Math.max(0, Math.min(first - offset, Math.floor((reading.rows.length - 1) / PAGE_ROWS) * PAGE_ROWS));
  const rows = reading.rows.slice(start, start + PAGE_ROWS);
  const counts: Record<Show, number> = { attention: reading.attention, all: reading.total, left_out: reading.left_out };
  const shows = (['attention', 'all', 'left_out'] as const).map((value) => ({ value, label: t(value, { count: counts[value] }) }));
  const caption =
    found === 0 ? t('none') : t('caption', { from: offset + start + 1, to: offset + start + rows.length, count: found });
  const change = (changed: Choices): void => {
    // The row may leave the table, and would take the focus with it.
    if (view.show !== 'all') table.current?.focus({ preventScroll: true });
    state.onChoices(changed);
  };
  const { placeOf, actionsOf, dialog } = useRowActions({ reading, choices, onChoices: change });
  return (
    <>
      <div className="row">
        <SelectField label={t('show')} value={view.show} options={shows} onChange={(show) => onView({ show })} />
        <Field
          label={t('search')}
          type="search"
          value={view.search}
          onChange={({ target }) => onView({ search: target.value, show: 'all' })}
        />
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section ref={table} className="table-wrap" aria-label={t('table')} tabIndex={0}>
        <table className="table table-dense list-rows">
          <caption aria-live="polite">{caption}</caption>
          <thead>
            <tr>
              <th scope="col">{t('row')}</th>
              {columns.map(({ name }) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Fragment key={placeOf(row)}>
                <tr data-state={stateOf(row)}>
                  <th scope="row">
                    {/* On a phone, the cells are off screen. */}
                    <div className="list-who">
                      <strong>{nameOf(row, columns)}</strong>
                    </div>
                    {placeOf(row)} {actionsOf(row)}
                    <Status row={row} />
                  </th>
                  {columns.map(({ name }, at) => (
                    <td key={name}>
                      {row.originals.some(({ column }) => column === name) ? <mark>{row.cells[at] || '–'}</mark> : row.cells[at]}
                    </td>
                  ))}
                </tr>
                {row.problem && (
                  <tr data-state="problem" className="list-reason">
                    <td colSpan={columns.length + 1}>
                      <ProblemText problem={row.problem} />
                    </td>
                  </tr>
                )}
              </Fragment>
            ))}
          </tbody>
        </table>
      </section>
      {found > PAGE_ROWS && (
        <div className="row">
          <Button aria-disabled={first === 0} onClick={() => onView({ first: first - PAGE_ROWS })}>
            {tPages('previous')}
          </Button>
          <Button aria-disabled={first + PAGE_ROWS >= found} onClick={() => onView({ first: first + PAGE_ROWS })}>
            {tPages('nextPage')}
          </Button>
        </div>
      )}
      {dialog}
    </>
  );
}

const stateOf = ({ problem, left_out, doubts }: Row): string | undefined =>
  problem ? 'problem' : left_out ? 'out' : doubts[0] && 'doubt';

function Status({ row: { left_out, doubts } }: { row: Row }): ReactElement {
  const t = useTranslations('admin.import.states');
  const codes = [...new Set(left_out ? [left_out] : doubts)].map((code) => (t.has(code as 'other') ? (code as 'other') : 'other'));
  return <div className="small">{codes.map((code) => t(code)).join(' · ')}</div>;
}
