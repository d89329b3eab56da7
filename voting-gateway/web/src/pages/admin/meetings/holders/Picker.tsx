import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { useContext, useDeferredValue, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { Field } from '../../../../ui/Field';
import { Loaded } from '../../../../ui/Loaded';
import { votersQuery } from '../../service';
import { OnlyDoor } from '../door/onlyDoor';
import { fullNameOf, type Person } from '../names';
import { membersQuery } from '../service';

/** More matches than this mean that the search is too vague. */
const MAX_MATCHES = 6;

interface PickerProps {
  id: string;
  label: string;
  value: Person | null;
  /** The other party, who is not offered. */
  other?: Person | null;
  /** Whether to offer a meeting's representatives too. */
  withOutsiders?: boolean;
  onChange: (person: Person | null) => void;
}

/** Finds one person. Typing again undoes the choice. */
export function Picker({ id, label, value, other, withOutsiders = false, onChange }: PickerProps) {
  const t = useTranslations('admin.statutes.audience');
  const [search, setSearch] = useState('');
  const words = useDeferredValue(search.trim());
  const isOnlyDoor = useContext(OnlyDoor);
  const roll = useQuery({ ...votersQuery(id, null, words), enabled: words !== '' && !isOnlyDoor });
  const attendance = useQuery({ ...membersQuery(id, words), enabled: words !== '' && (withOutsiders || isOnlyDoor) });
  const query: UseQueryResult<unknown> = isOnlyDoor ? attendance : roll;
  const members = isOnlyDoor ? attendance.data?.members : roll.data?.voters;
  const outsiders = withOutsiders ? attendance.data?.representatives : undefined;
  // Outsiders are few, and would otherwise be lost among many members.
  const found: Person[] = [...(outsiders ?? []), ...(members ?? [])];
  const matches = found.filter((person) => person.label !== other?.label);
  const type = (text: string): void => {
    setSearch(text);
    onChange(null);
  };
  const choose = (person: Person): void => {
    setSearch('');
    onChange(person);
  };
  return (
    <div className="stack-tight">
      <Field
        label={label}
        type="search"
        autoComplete="off"
        value={value ? fullNameOf(value) : search}
        onChange={({ target }) => type(target.value)}
      />
      {words !== '' && value === null && (
        <Loaded query={query} blocks={1}>
          {() => (
            <div className="row">
              {matches.slice(0, MAX_MATCHES).map((voter) => (
                <Button key={voter.label} onClick={() => choose(voter)}>
                  {fullNameOf(voter)}
                </Button>
              ))}
              <p className="muted small" role="status">
                {matches.length === 0 && t('noMatch')}
                {matches.length > MAX_MATCHES && t('moreMatches')}
              </p>
            </div>
          )}
        </Loaded>
      )}
    </div>
  );
}
