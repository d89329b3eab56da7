/** Says who is in each group that the conditions name. */
import { type ReactNode, useContext } from 'react';
import { useTranslations } from 'use-intl';
import { FieldError } from '../../../ui/Field';
import { isRestricted } from '../audience';
import { contestField } from '../fieldPath';
import type { AudienceDraft } from '../model';
import { AudienceRule } from '../steps/AudienceRule';
import type { QuestionFieldsProps } from '../steps/questionFields';
import { ElectorateContext } from './electorate';
import { groupsOf } from './groups';

export function GroupFields({ question, place, onChange }: QuestionFieldsProps): ReactNode {
  const set = (group: AudienceDraft): void =>
    onChange({ groups: [...question.groups.filter(({ name }) => name !== group.name), group] });
  return groupsOf(question).map((group, at) => (
    <Group key={group.name} id={contestField(place, `groups[${at}]`)} group={group} onChange={set} />
  ));
}

function Group({ id, group, onChange }: { id: string; group: AudienceDraft; onChange: (group: AudienceDraft) => void }): ReactNode {
  const t = useTranslations('ownRules.groups');
  const { id: election, hasRoll, named, isFixed } = useContext(ElectorateContext);
  const { name } = group;
  const known = named.find((one) => one.name === name);
  return (
    <fieldset id={id} className="stack">
      <legend className="field-legend">{t('who', { name })}</legend>
      {known ? (
        <p>{t('known', { count: known.voters })}</p>
      ) : isFixed ? (
        <FieldError id={`${id}-error`} text={t('fixed')} />
      ) : (
        <>
          {!isRestricted(group) && <p className="field-hint">{t('hint')}</p>}
          <AudienceRule
            id={id}
            election={election}
            hasRoll={hasRoll}
            audience={group}
            keepsName
            onChange={(changes) => onChange({ ...group, ...changes })}
          />
        </>
      )}
    </fieldset>
  );
}
