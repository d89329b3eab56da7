/** The fields that describe an audience: its groups, its exceptions and its name. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { memberSummaryQuery } from '../../../services/members';
import { Field } from '../../../ui/Field';
import { Loaded } from '../../../ui/Loaded';
import { isRestricted, usualName, withGone } from '../audience';
import { GroupPicker } from '../GroupPicker';
import type { AudienceDraft } from '../model';
import { Exceptions } from './Exceptions';

interface AudienceRuleProps {
  /** The start of the fields' ids. */
  id: string;
  /** The election or meeting that has the roll. Without one, nobody can be left out yet. */
  election: string | null;
  hasRoll: boolean;
  audience: AudienceDraft;
  nameError?: string;
  /** Hides the field for the name. */
  keepsName?: boolean;
  onChange: (changes: Partial<AudienceDraft>) => void;
}

export function AudienceRule({ id, election, hasRoll, audience, nameError, keepsName = false, onChange }: AudienceRuleProps) {
  const t = useTranslations('admin.statutes.audience');
  const summary = useQuery(memberSummaryQuery);
  return (
    <>
      <Loaded query={summary} blocks={1}>
        {({ columns }) =>
          columns.length + audience.groups.length > 0 ? (
            <GroupPicker
              columns={withGone(columns, audience.groups)}
              chosen={audience.groups}
              onChange={(groups) => onChange({ groups })}
            />
          ) : (
            <p className="muted">
              {t('noGroups')} <Link href="/app/members">{t('members')}</Link>
            </p>
          )
        }
      </Loaded>
      {election !== null && (
        <Exceptions
          id={`${id}.except`}
          election={election}
          hasRoll={hasRoll}
          labels={audience.except}
          onChange={(except) => onChange({ except })}
        />
      )}
      {isRestricted(audience) && !keepsName && (
        <Field
          id={`${id}.name`}
          label={t('name')}
          hint={t('nameHint')}
          error={nameError}
          value={audience.name}
          placeholder={usualName(audience)}
          autoComplete="off"
          onChange={({ target }) => onChange({ name: target.value })}
        />
      )}
    </>
  );
}
