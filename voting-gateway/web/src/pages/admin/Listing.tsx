/** The organiser's list of elections or meetings: a search, what is current, and what is finished folded away. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import { Link } from 'wouter';
import { Field } from '../../ui/Field';
import { TitledSection } from './TitledSection';

/** A shorter list is taken in at a glance. */
const MIN_SEARCHED = 6;

export interface Listed {
  id: string;
  title: string;
  phase: string;
  to: string;
  chip: ReactNode;
  /** A line below the title, such as a date. */
  note: ReactNode;
  /** Shown at the end of the row. */
  end?: ReactNode;
}

interface ListingProps {
  kind: 'elections' | 'meetings';
  /** Oldest first. */
  all: Listed[];
}

/** Ignores case and accents. */
const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

export function Listing({ kind, all }: ListingProps): ReactNode {
  const t = useTranslations('desk');
  const [search, setSearch] = useState('');
  if (all.length === 0) {
    return (
      <div className="empty stack-tight">
        <h2 className="h3">{t(`${kind}.emptyTitle`)}</h2>
        <p>{t(`${kind}.empty`)}</p>
      </div>
    );
  }
  const words = plain(search).split(/\s+/).filter(Boolean);
  const found = all.filter(({ title }) => words.every((word) => plain(title).includes(word)));
  const finished = found.filter(({ phase }) => isOver(phase)).reverse();
  return (
    <div className="stack-wide">
      {all.length >= MIN_SEARCHED && (
        <Field label={t(`${kind}.search`)} type="search" value={search} onChange={({ target }) => setSearch(target.value)} />
      )}
      {found.length === 0 && (
        <p className="empty" role="status">
          {t('nothingFound')}
        </p>
      )}
      <Group name="running" title={t(`${kind}.running`)} rows={found.filter(({ phase }) => !isDraft(phase) && !isOver(phase))} />
      <Group name="drafts" title={t('drafts')} rows={found.filter(({ phase }) => isDraft(phase))} />
      {finished.length > 0 && (
        <details className="more" open={words.length > 0 || finished.length === all.length}>
          <summary>{t(`${kind}.finished`, { count: finished.length })}</summary>
          <Rows rows={finished} />
        </details>
      )}
    </div>
  );
}

function Group({ name, title, rows }: { name: string; title: string; rows: Listed[] }): ReactNode {
  if (rows.length === 0) return null;
  return (
    <TitledSection id={`group-${name}`} title={title} className="stack-tight">
      <Rows rows={rows} />
    </TitledSection>
  );
}

function Rows({ rows }: { rows: Listed[] }): ReactNode {
  return (
    <ul className="rows">
      {rows.map(({ id, title, to, chip, note, end }) => (
        <li key={id}>
          <div>
            <div className="row">
              <Link href={to}>{title}</Link>
              {chip}
            </div>
            {note && <p className="small muted">{note}</p>}
          </div>
          {end}
        </li>
      ))}
    </ul>
  );
}
