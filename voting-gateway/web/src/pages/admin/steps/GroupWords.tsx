import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { FieldError } from '../../../ui/Field';
import { isRestricted, isSameRule, type StoredElection } from '../audience';
import { contestField } from '../fieldPath';
import type { QuestionDraft } from '../model';
import { groupsOf } from '../rules/groups';
import { audiencesQuery } from '../service';
import { AudienceWords } from './AudienceWords';

interface GroupWordsProps {
  question: QuestionDraft;
  place: number;
  saved: StoredElection | null;
}

/** Says who is in each group that a question's rules name, and how many they are once the gateway has counted them. */
export function GroupWords({ question, place, saved }: GroupWordsProps): ReactNode {
  const t = useTranslations('admin.statutes.ruleGroup');
  const counts = useQuery(audiencesQuery(saved)).data?.ruleGroups;
  return groupsOf(question).map((group, at) => {
    const { name } = group;
    const counted = counts?.find((one) => one.contest === place && one.name === name && isSameRule(one, group));
    const trouble = counted?.problem ? t('stale') : counted?.size === 'too-small' && t('small');
    return (
      isRestricted(group) && (
        <div key={name}>
          <p className="option-name">{counted ? t('counted', { name, count: counted.voters }) : name}</p>
          <AudienceWords question={{ audience: group }} />
          {trouble && <FieldError id={contestField(place, `groups[${at}]-error`)} text={trouble} />}
        </div>
      )
    );
  });
}
