/** Which values of a status column may vote: the question, and its answer in the summary. */
import { type ReactElement, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { Button } from '../../../ui/Button';
import { FieldError } from '../../../ui/Field';
import { type Choices, isKept, isNamed, withStatuses } from './choices';
import type { Asking } from './useQuestions';

type Value = Schemas['ValueCount'];

interface StatusProps {
  column: string;
  values: Value[];
  choices: Choices;
  asking: Asking;
}

function useLabel(): (value: Value) => string {
  const t = useTranslations('admin.import.filter');
  return ({ value, rows }) => t('value', { value: value || t('empty'), count: rows });
}

/** Nothing is ticked for the user, because only the statutes know whether a suspended member may vote. */
export function StatusQuestion({ column, values, choices, asking }: StatusProps): ReactElement {
  const t = useTranslations('admin.import.statuses');
  const labelOf = useLabel();
  const id = useId();
  const all = values.map(({ value }) => value);
  const { earlier } = asking;
  const [ticked, setTicked] = useState(all.filter((value) => isNamed(earlier, column, value) && isKept(earlier, column, value)));
  const [known] = useState(all.filter((value) => isNamed(choices, column, value)));
  const [isRefused, setIsRefused] = useState(false);
  const isNew = (value: string): boolean => known.length > 0 && !known.includes(value);
  const rows = (isTicked: boolean): number =>
    values.filter(({ value }) => ticked.includes(value) === isTicked).reduce((sum, { rows }) => sum + rows, 0);
  const submit = (): void => {
    setIsRefused(ticked.length === 0);
    if (ticked.length > 0) asking.answer(withStatuses(choices, column, all, ticked));
  };
  return (
    <>
      <h3 id={id} className="h3">
        {t('title')}
      </h3>
      <p id={`${id}-hint`}>{t(all.some(isNew) ? 'bodyNew' : 'body', { column, count: all.filter(isNew).length })}</p>
      <fieldset className="choice list-statuses" aria-labelledby={id} aria-describedby={`${id}-hint`}>
        {values.map((count) => (
          <label key={count.value} className="check">
            <input
              type="checkbox"
              checked={ticked.includes(count.value)}
              onChange={({ target }) =>
                setTicked(target.checked ? [...ticked, count.value] : ticked.filter((other) => other !== count.value))
              }
            />
            <span>
              {labelOf(count)} {isNew(count.value) && <mark>{t('new')}</mark>}
            </span>
          </label>
        ))}
      </fieldset>
      <div aria-live="polite">
        {ticked.length > 0 ? (
          <p>{t('tally', { kept: rows(true), dropped: rows(false) })}</p>
        ) : (
          isRefused && <FieldError id={`${id}-error`} text={t('none')} />
        )}
      </div>
      <div>
        <Button variant="primary" busy={asking.isWaiting} onClick={submit}>
          {t('continue')}
        </Button>
      </div>
    </>
  );
}

export function StatusAnswer({ column, values, choices, asking }: StatusProps): ReactElement {
  const t = useTranslations('admin.import.statuses');
  const labelOf = useLabel();
  const [kept = '', dropped = ''] = [true, false].map((keeps) =>
    values
      .filter(({ value }) => isKept(choices, column, value) === keeps)
      .map(labelOf)
      .join(', '),
  );
  return (
    <p>
      {t('kept', { column, values: kept || '–' })} {dropped && t('dropped', { values: dropped })}{' '}
      <button type="button" className="link-button" aria-label={t('changeOf', { column })} onClick={() => asking.reopen(column)}>
        {t('change')}
      </button>
    </p>
  );
}
