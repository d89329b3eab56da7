import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactElement, useDeferredValue, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { MEMBERS_PAGE, type MemberGroup, type MemberSummary, membersQuery } from '../../services/members';
import { Field } from '../../ui/Field';
import { formatDecimal } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Loaded } from '../../ui/Loaded';
import { GroupPicker } from '../admin/GroupPicker';
import { PagedTable } from '../admin/PagedTable';
import { cardPath } from './service';

/** More groups than fit one line start folded, or they would push the members off the screen. */
const FEW_GROUPS = 6;

/** The members of one version of the list, paged and sorted by name. */
export function MemberTable({ summary: { version, columns } }: { summary: MemberSummary }): ReactElement {
  const t = useTranslations('members');
  const region = useRegion();
  const [search, setSearch] = useState('');
  const [groups, setGroups] = useState<MemberGroup[]>([]);
  // The cursors of all visited pages, because the API only pages forward.
  const [cursors, setCursors] = useState<string[]>([]);
  const query = useQuery({
    ...membersQuery(version, useDeferredValue(search.trim()), groups, cursors.at(-1)),
    placeholderData: keepPreviousData,
  });
  const first = cursors.length * MEMBERS_PAGE;
  const filter = (words: string, chosen: MemberGroup[]): void => {
    setSearch(words);
    setGroups(chosen);
    setCursors([]);
  };
  return (
    <div className="stack">
      <Field label={t('search')} type="search" value={search} onChange={({ target }) => filter(target.value, groups)} />
      {columns.length > 0 && (
        <details className="more" open={columns.length === 1 && columns.every((column) => column.groups.length <= FEW_GROUPS)}>
          <summary>{t('filter')}</summary>
          <GroupPicker columns={columns} chosen={groups} onChange={(chosen) => filter(search, chosen)} />
        </details>
      )}
      <Loaded query={query} blocks={1}>
        {({ found, members, next }) =>
          found === 0 ? (
            <p className="empty" role="status">
              {t('nobodyFound')}
            </p>
          ) : (
            <PagedTable
              caption={t('caption', { from: first + 1, to: first + members.length, count: found })}
              columns={[t('name'), t('label'), t('weight'), ...columns.map(({ name }) => name)]}
              rows={members.map((member) => ({
                key: member.label,
                cells: [
                  <Link key="card" href={cardPath(member.label)}>
                    {member.name || member.label}
                  </Link>,
                  [member.label, member.email].filter(Boolean).join(' · '),
                  formatDecimal(member.weight, region),
                  ...columns.map(({ name }) => valuesIn(name, member.groups)),
                ],
              }))}
              onPrevious={cursors.length > 0 ? () => setCursors(cursors.slice(0, -1)) : undefined}
              onNext={next === undefined ? undefined : () => setCursors([...cursors, next])}
            />
          )
        }
      </Loaded>
    </div>
  );
}

const valuesIn = (name: string, groups: MemberGroup[]): string =>
  groups
    .filter(({ column }) => column === name)
    .map(({ value }) => value)
    .join('; ');
