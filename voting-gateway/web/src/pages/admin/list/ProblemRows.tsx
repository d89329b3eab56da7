import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import type { Choosing } from './choices';
import { ProblemText } from './ProblemText';
import type { PreviewState } from './useListPreview';
import { nameOf, useRowActions } from './useRowActions';

/** The next ones move up as these are settled. */
const MAX_SHOWN = 5;

/** The lines that stop the import, each with the means to correct or skip it. */
export function ProblemRows({ state, ...choosing }: Choosing & { state: PreviewState<unknown> }): ReactElement {
  const t = useTranslations('admin');
  const { reading, choices, onChoices } = choosing;
  const { placeOf, actionsOf, dialog } = useRowActions(choosing);
  const { problems, columns } = reading;
  const rows = reading.rows.filter(({ problem }) => problem !== undefined);
  const shown = rows.slice(0, MAX_SHOWN);
  return (
    <>
      <h3 className="h3">{t('voters.issuesTitle', { count: problems })}</h3>
      <p>{t('import.problems.body', { count: problems })}</p>
      {shown.length > 0 && (
        <ul className="list-problems">
          {shown.map((row) => (
            <li key={placeOf(row)}>
              <div className="row">
                <strong>{[placeOf(row), nameOf(row, columns)].filter(Boolean).join(': ')}</strong>
                {actionsOf(row)}
              </div>
              {row.problem && <ProblemText problem={row.problem} />}
            </li>
          ))}
        </ul>
      )}
      {shown.length > 0 && shown.length < problems && <p>{t('import.problems.more', { count: problems - shown.length })}</p>}
      {/* The table below may be showing other rows. */}
      {shown.length === 0 && (
        <div>
          <Button onClick={() => state.onView({ show: 'attention', search: '' })}>
            {t('import.toProblems', { count: problems })}
          </Button>
        </div>
      )}
      {problems > 1 && rows.length === problems && (
        <div>
          <Button
            busy={state.asking.isWaiting}
            onClick={() => onChoices({ ...choices, skip: [...(choices.skip ?? []), ...rows.map(({ key }) => key)] })}
          >
            {t('import.problems.skipAll', { count: problems })}
          </Button>
        </div>
      )}
      {dialog}
    </>
  );
}
