/** Chooses who may vote: all members, one of the meeting's groups or, while the meeting is a draft, a new group. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import type { Meeting } from '../../meeting/api';
import { EVERYONE, isRestricted, isSameRule } from '../audience';
import { SelectField } from '../fields';
import type { AudienceDraft } from '../model';
import { AudienceRule } from '../steps/AudienceRule';
import { groupsQuery, isLost } from './service';

/** Choices beside the groups, whose values are their places in the list. */
const [ALL, NEW] = ['all', 'new'];

interface WhoVotesProps {
  id: string;
  meeting: Meeting;
  value: AudienceDraft;
  onChange: (audience: AudienceDraft) => void;
}

export function WhoVotes({ id, meeting, value, onChange }: WhoVotesProps) {
  const t = useTranslations('chair.groups');
  const { data: groups } = useQuery(groupsQuery(meeting));
  const [isNew, setIsNew] = useState(false);
  const [firstName] = useState(value.name);
  const canAdd = meeting.phase === 'draft';
  if (groups === undefined || (groups.length === 0 && !canAdd && !isRestricted(value))) return null;
  const lostAs = (name: string): number => groups.findIndex((group) => isLost(group) && group.name === name);
  // A rule under the name of a lost group fills that group again.
  const lost = isNew ? -1 : lostAs(value.name);
  const place = groups.findIndex((group) => isSameRule(group, value) && [group.name, ''].includes(value.name));
  const known = place < 0 ? NEW : String(place);
  const chosen = isNew ? NEW : lost >= 0 ? String(lost) : isRestricted(value) ? known : ALL;
  const choose = (choice: string): void => {
    setIsNew(choice === NEW);
    onChange(choice === NEW ? { ...value, name: '' } : (groups[Number(choice)] ?? EVERYONE));
  };
  return (
    <div className="stack">
      <SelectField
        id={id}
        label={t('who')}
        hint={chosen === ALL ? undefined : t('proxies')}
        value={chosen}
        options={[
          // The server does not let such a vote lose its limit.
          ...(lostAs(firstName) < 0 ? [{ value: ALL, label: t('all') }] : []),
          ...groups.map((group, at) => ({
            value: String(at),
            label: isLost(group) ? t('lostGroup', { name: group.name }) : t('group', { name: group.name, count: group.voters }),
          })),
          ...(canAdd || chosen === NEW ? [{ value: NEW, label: t('other') }] : []),
        ]}
        onChange={choose}
      />
      {lost >= 0 && !isRestricted(value) && <Notice tone="warning">{t('lost')}</Notice>}
      {(chosen === NEW || lost >= 0) && (
        <AudienceRule
          id={id}
          election={meeting.id}
          hasRoll={meeting.roll.voters > 0}
          audience={value}
          keepsName={lost >= 0}
          onChange={(changes) => onChange({ ...value, ...changes })}
        />
      )}
    </div>
  );
}
