import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';

const KINDS = ['joined', 'changed', 'left'] as const;
/** Longer lists start collapsed. */
const MAX_OPEN = 20;

const nameOf = ({ name, label }: Schemas['ChangedMember']): string => (name ? `${name} (${label})` : label);

/** Who joins, changes and leaves with an import. */
export function Changes({ changes }: { changes: Schemas['MemberChanges'] }): ReactElement {
  const t = useTranslations('members.changes');
  const field = useTranslations('admin.voters.fields');
  const fill = useTranslations('admin.fill');
  const { total, joined, left, undone, dropped_columns: dropped } = changes;
  const kinds = KINDS.filter((kind) => changes[kind].count > 0);
  const hasNewAddresses = changes.changed.first.some(({ facts }) =>
    facts.some(({ fact }) => fact === 'email' || fact === 'postal'),
  );
  const describe = ({ facts, groups }: Schemas['ChangedMember']): string =>
    [...facts.map((fact) => ({ ...fact, fact: field(fact.fact as 'name') })), ...groups]
      .map(({ fact, old, new: now }) => `${fact}: ${old || '–'} → ${now || '–'}`)
      .join('; ');
  return (
    <section className="stack" aria-label={t('title')}>
      <p aria-live="polite">
        <strong>
          {t('total', { count: total })} {kinds.length === 0 && t('none')}
        </strong>
      </p>
      {left.count > total - joined.count && <Notice tone="warning" title={t('mostLeave')} />}
      {undone && (
        <Notice tone="warning" title={t('undone', { count: undone.count })}>
          <ul className="lines">
            {undone.first.slice(0, MAX_OPEN).map((member) => (
              <li key={member.label}>
                <strong>{nameOf(member)}</strong> {describe(member) || t('leaves')}
              </li>
            ))}
            {undone.count > MAX_OPEN && <li>{t('more', { count: undone.count - MAX_OPEN })}</li>}
          </ul>
          <p>{t('undoneAdvice')}</p>
        </Notice>
      )}
      {hasNewAddresses && <Notice>{t('oldAddresses')}</Notice>}
      {dropped.length > 0 && <Notice tone="warning" title={t('dropped', { columns: dropped.join(', ') })} />}
      {changes.columns.map(({ name, groups }) => (
        <p key={name}>
          {name}: {groups.map(({ value, members }) => fill('group', { name: value || fill('noValue'), members })).join(', ')}
        </p>
      ))}
      {kinds.map((kind) => {
        const { count, first } = changes[kind];
        return (
          <details key={kind} className="more" open={count <= MAX_OPEN}>
            <summary>{t(kind, { count })}</summary>
            <ul className="lines">
              {first.map((member) => (
                <li key={member.label}>
                  <strong>{nameOf(member)}</strong> {describe(member)}
                </li>
              ))}
              {count > first.length && <li>{t('more', { count: count - first.length })}</li>}
            </ul>
          </details>
        );
      })}
    </section>
  );
}
