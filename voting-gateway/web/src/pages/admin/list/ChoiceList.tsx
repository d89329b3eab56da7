import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Details } from '../../../ui/Details';
import { type Choices, type Choosing, isEmpty } from './choices';
import { isStatusColumn } from './questions';

/** A filter may have hundreds of dates. */
const MAX_VALUES = 6;

interface ChoiceListProps extends Choosing {
  isRemembered: boolean;
}

/** Every choice in force, each with a way to undo it. */
export function ChoiceList({ reading, choices, isRemembered, onChoices }: ChoiceListProps): ReactElement | null {
  const t = useTranslations('admin.import.choices');
  const tFields = useTranslations('admin.voters.fields');
  if (isEmpty(choices)) return null;
  const { encoding, sheets = [], columns = [], filters = [] } = choices;
  const listed = (values: string[]): string =>
    [...values.slice(0, MAX_VALUES).map((value) => value || t('empty')), ...(values.length > MAX_VALUES ? ['…'] : [])].join(', ');
  const items: [text: string, undone: Choices][] = [];
  if (encoding) items.push([t('encoding', { value: encoding }), { encoding: undefined }]);
  if (sheets.length > 0) items.push([t('sheets', { values: sheets.join(', ') }), { sheets: [] }]);
  for (const choice of columns) {
    const text = t('column', { column: choice.column, field: tFields(choice.field as 'name') });
    items.push([text, { columns: columns.filter((other) => other !== choice) }]);
  }
  for (const filter of filters) {
    const text = t(filter.keep ? 'keep' : 'drop', { column: filter.column, values: listed(filter.values) || '–' });
    // Half an answer about statuses is none.
    const goesToo = ({ column }: typeof filter): boolean => column === filter.column && isStatusColumn(reading, column);
    items.push([text, { filters: filters.filter((other) => other !== filter && !goesToo(other)) }]);
  }
  for (const kind of ['skip', 'take', 'corrections'] as const) {
    const count = choices[kind]?.length ?? 0;
    if (count > 0) items.push([t(kind, { count }), { [kind]: [] }]);
  }
  for (const flag of ['take_hidden', 'take_struck', 'skip_repeats'] as const) {
    if (choices[flag]) items.push([t(flag), { [flag]: undefined }]);
  }
  return (
    <Details title={t(isRemembered ? 'remembered' : 'title')}>
      <ul className="lines">
        {items.map(([text, undone]) => (
          <li key={text}>
            {text}{' '}
            <button
              type="button"
              className="link-button"
              aria-label={t('undoOf', { text })}
              onClick={() => onChoices({ ...choices, ...undone })}
            >
              {t('undo')}
            </button>
          </li>
        ))}
      </ul>
      {isRemembered && (
        <div>
          <Button onClick={() => onChoices({})}>{t('forget')}</Button>
        </div>
      )}
    </Details>
  );
}
