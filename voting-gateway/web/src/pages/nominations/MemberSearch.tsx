import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Field } from '../../ui/Field';
import { optionClass } from '../../ui/option';
import { NominationProblem } from './NominationProblem';
import { type FoundMember, foundMembersQuery, useAccess } from './service';

/** The gateway searches for no less. */
const FEWEST_LETTERS = 2;
/** Searches are limited, so a name that is being typed should cost only one. */
const PAUSE_MS = 300;

interface MemberSearchProps {
  chosen: FoundMember | null;
  error?: string;
  onChoose: (member: FoundMember | null) => void;
}

/** Finds a member by name. Typing again undoes the choice. */
export function MemberSearch({ chosen, error, onChoose }: MemberSearchProps): ReactNode {
  const t = useTranslations('nominate.search');
  const group = useId();
  const [typed, setTyped] = useState('');
  const [search, setSearch] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed.trim()), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const isAsked = search.length >= FEWEST_LETTERS;
  const query = useQuery({ ...foundMembersQuery(useAccess(), search), enabled: isAsked, placeholderData: keepPreviousData });
  const found = isAsked ? query.data : undefined;
  return (
    <div className="stack-tight">
      <Field
        label={t('label')}
        hint={t('hint')}
        error={error}
        type="search"
        autoComplete="off"
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value);
          onChoose(null);
        }}
      />
      <p className="muted small" role="status">
        {found && (found.more ? t('more') : t('found', { count: found.members.length }))}
      </p>
      {found && found.members.length > 0 && (
        <div className="options" role="radiogroup" aria-label={t('results')}>
          {found.members.map((member) => (
            <label key={member.id} className={optionClass(member.id === chosen?.id)}>
              <input type="radio" name={group} checked={member.id === chosen?.id} onChange={() => onChoose(member)} />
              <span className="option-words">
                <span className="option-name">{member.name}</span>
                {member.distinction && <span className="option-note"> {member.distinction}</span>}
              </span>
            </label>
          ))}
        </div>
      )}
      <NominationProblem error={query.error} />
    </div>
  );
}
