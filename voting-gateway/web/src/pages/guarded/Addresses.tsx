/** A list of addresses, or its changes since the last approved one, with the doubtful entries first. */
import { type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { MemberList, PAGE_SIZE } from './MemberList';
import type { ScrutinyList, ScrutinyMember } from './service';

const GROUPS = ['sharing', 'changed', 'added', 'removed', 'unreachable'] as const;

export function Addresses({ list }: { list: ScrutinyList }): ReactNode {
  const t = useTranslations('guarded.list');
  const about = useTranslations('guarded.members');
  const [typed, setTyped] = useState('');
  // Searching 50,000 members must not hold up typing.
  const wanted = fold(useDeferredValue(typed).trim());
  const groups = useMemo(() => groupsOf(list), [list]);
  const shown = useMemo(
    () => GROUPS.map((name) => ({ name, members: groups[name].filter((member) => matches(member, wanted)) })),
    [groups, wanted],
  ).filter(({ members }) => members.length > 0);
  const { added, changed, removed, unchanged, roll_size: roll, without_address: without } = list;
  const listed = added.length + changed.length + unchanged;
  return (
    <>
      {listed < roll && (
        <Notice tone="warning" title={t('shortTitle')}>
          <p>{t('short', { listed, roll, home: list.home_name })}</p>
        </Notice>
      )}
      <div className="stack-tight">
        <p>{list.approved_at ? t('whole', { count: listed }) : list.is_first ? t('first') : t('later', { count: unchanged })}</p>
        {without > 0 && <p>{about('gaps.without_address', { count: without })}</p>}
      </div>
      {added.length + changed.length + removed.length > PAGE_SIZE && (
        <div className="stack-tight">
          <Field
            label={t('search')}
            type="search"
            autoComplete="off"
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
          <p role="status">{wanted && shown.length === 0 && t('nobody')}</p>
        </div>
      )}
      {shown.map(({ name, members }) => (
        <MemberList
          key={`${name} ${wanted}`}
          title={t(`groups.${name === 'added' && list.is_first ? 'all' : name}`, { count: members.length })}
          members={members}
        />
      ))}
    </>
  );
}

function groupsOf(list: ScrutinyList): Record<(typeof GROUPS)[number], ScrutinyMember[]> {
  const { added, removed } = list;
  // A change that has no former name or address has given the member their first address.
  const changed = list.changed.map((member) => (member.former_name === undefined ? { former_email: '', ...member } : member));
  const fresh = [...changed, ...added];
  const byAddress = new Map<string, ScrutinyMember[]>();
  for (const member of fresh) {
    const address = member.email?.toLowerCase();
    if (address && !byAddress.get(address)?.push(member)) byAddress.set(address, [member]);
  }
  const sharing = [...byAddress.values()].filter((members) => members.length > 1).flat();
  return { sharing, changed, added, removed, unreachable: fresh.filter(({ email }) => !email) };
}

/** Ignores capitals and accents. */
const fold = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase();

const matches = (member: ScrutinyMember, wanted: string): boolean =>
  !wanted || fold(Object.values(member).join(' ')).includes(wanted);
