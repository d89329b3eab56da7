import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import type { GroupColumn, MemberGroup } from '../../services/members';
import { Checkbox } from './fields';

interface GroupPickerProps {
  columns: GroupColumn[];
  chosen: MemberGroup[];
  onChange: (chosen: MemberGroup[]) => void;
}

/** Check boxes for the groups of the member list, with their sizes. */
export function GroupPicker({ columns, chosen, onChange }: GroupPickerProps): ReactElement | null {
  const t = useTranslations('admin.fill');
  if (columns.length === 0) return null;
  return (
    <div className="stack">
      <p className="field-hint">{t(columns.length > 1 ? 'groupsHintSeveral' : 'groupsHint')}</p>
      {columns.map(({ name: column, groups }) => (
        <fieldset key={column} className="choice">
          <legend className="field-legend">{column}</legend>
          <div className="row row-checks">
            {groups.map(({ value, members }) => {
              const others = chosen.filter((group) => group.column !== column || group.value !== value);
              return (
                <Checkbox
                  key={value}
                  label={t('group', { name: value || t('noValue'), members })}
                  checked={others.length < chosen.length}
                  onChange={(isOn) => onChange(isOn ? [...others, { column, value }] : others)}
                />
              );
            })}
          </div>
        </fieldset>
      ))}
    </div>
  );
}
