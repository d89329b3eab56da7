import { type ReactNode, useId, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { DEEDS, type ScrutinyMember } from './service';

/** A few screens of a phone. */
export const PAGE_SIZE = 25;

interface MemberListProps {
  title: string;
  members: ScrutinyMember[];
  /** Shown below the heading. */
  children?: ReactNode;
}

/** Names and addresses, a page at a time. It is no table, so that a phone shows the whole of each address. */
export function MemberList({ title, members, children }: MemberListProps): ReactNode {
  const t = useTranslations('guarded.list');
  const id = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const [first, setFirst] = useState(0);
  const end = Math.min(first + PAGE_SIZE, members.length);
  const turn = (by: number): void => {
    setFirst(first + by);
    heading.current?.focus();
  };
  return (
    <section className="card stack" aria-labelledby={id}>
      <h2 id={id} ref={heading} tabIndex={-1} className="h3">
        {title}
      </h2>
      {children}
      <ul className="stack">
        {members.slice(first, end).map((member, place) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: members can share a name and an address, and the items have no state.
          <Member key={place} member={member} />
        ))}
      </ul>
      {members.length > PAGE_SIZE && (
        <div className="row">
          <Button aria-disabled={first === 0} onClick={() => turn(-PAGE_SIZE)}>
            {t('previous')}
          </Button>
          <Button aria-disabled={end === members.length} onClick={() => turn(PAGE_SIZE)}>
            {t('next')}
          </Button>
          <p className="small muted">{t('range', { first: first + 1, last: end, count: members.length })}</p>
        </div>
      )}
    </section>
  );
}

function Member({
  member: { name, email, former_name: formerName, former_email: formerEmail, recorded },
}: {
  member: ScrutinyMember;
}): ReactNode {
  const t = useTranslations('guarded.list');
  const before = [formerName, formerEmail === '' ? t('noAddress') : formerEmail].filter(Boolean).join(', ');
  return (
    <li>
      <p>
        <strong>{name}</strong>
      </p>
      <p className={email ? 'mono small' : 'muted'}>{email ?? t('noAddress')}</p>
      {before && <p className="small muted">{t('before', { before })}</p>}
      {recorded && <Recorded recorded={recorded} />}
    </li>
  );
}

/** With nothing in their name, a member's button reads "But I did vote". */
function Recorded({ recorded }: { recorded: NonNullable<ScrutinyMember['recorded']> }): ReactNode {
  const t = useTranslations('guarded.list.recorded');
  const deeds = DEEDS.filter((deed) => recorded[deed] > 0).map((deed) => t(deed, { count: recorded[deed] }));
  return <p>{deeds.length > 0 ? t('disputed', { deeds: deeds.join(', ') }) : t('nothing')}</p>;
}
