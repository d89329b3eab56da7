/** One member: their entry in the list, and their card. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useLocation, useSearch } from 'wouter';
import { useAccount } from '../../session';
import { Button } from '../../ui/Button';
import { formatDecimal } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { LoadedPage } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { Elections } from './card/Card';
import { MemberDialog } from './MemberDialog';
import { type Card, cardPath, cardQuery, type Member } from './service';

const OneLetter = lazy(() => import('./OneLetter'));

export function MemberPage({ label }: { label: string }): ReactElement {
  const search = new URLSearchParams(useSearch());
  const election = search.get('election') ?? undefined;
  // Only the card's button sets this, so that no link from elsewhere can fetch a code.
  const letter: { language?: string } | undefined = search.has('letter') ? history.state?.letter : undefined;
  if (election && letter) return <OneLetter election={election} label={label} language={letter.language} />;
  return <CardPage label={label} election={election} />;
}

function CardPage({ label, election }: { label: string; election: string | undefined }): ReactElement {
  const t = useTranslations('members');
  const query = useQuery(cardQuery(label, election));
  return (
    <LoadedPage query={query} title={t('title')} ifNotFound={<p>{t('card.unknown')}</p>}>
      {(card) => <Contents card={card} isForOne={election !== undefined} />}
    </LoadedPage>
  );
}

function Contents({ card, isForOne }: { card: Card; isForOne: boolean }): ReactElement {
  const t = useTranslations('members');
  const [, navigate] = useLocation();
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  const [isEditing, setIsEditing] = useState(false);
  const { member } = card;
  const only = isForOne ? card.elections[0] : undefined;
  const back = only && {
    to: only.is_meeting ? `/app/admin/meetings/${only.id}/door` : `/app/admin/${only.id}/voters`,
    label: only.title,
  };
  const saved = (label: string | undefined): void => {
    setIsEditing(false);
    if (label !== member?.label) navigate(label === undefined ? '/app/members' : cardPath(label, only?.id), { replace: true });
  };
  return (
    <Page
      title={card.name || card.label}
      back={back ?? { to: '/app/members', label: t('title') }}
      actions={member && isAdmin && <Button onClick={() => setIsEditing(true)}>{t('form.edit')}</Button>}
    >
      <div className="stack">
        {member ? <Facts member={member} /> : <p>{t('card.notListed', { label: card.label })}</p>}
        <Elections card={card} />
        {only && member && (
          <p>
            <Link href={cardPath(member.label)}>{t('card.all')}</Link>
          </p>
        )}
      </div>
      {isEditing && member && <MemberDialog member={member} onSaved={saved} onLeave={() => setIsEditing(false)} />}
    </Page>
  );
}

function Facts({ member: { number, email, postal, weight, groups } }: { member: Member }): ReactElement {
  const t = useTranslations();
  const region = useRegion();
  const facts = [
    number && t('admin.late.number', { label: number }),
    email,
    postal?.replaceAll('\n', ', '),
    weight !== '1' && t('admin.late.weight', { weight: formatDecimal(weight, region) }),
    ...groups.map(({ column, value }) => `${column}: ${value}`),
  ];
  return <p style={{ maxWidth: 'none', overflowWrap: 'anywhere' }}>{facts.filter(Boolean).join(' · ')}</p>;
}
