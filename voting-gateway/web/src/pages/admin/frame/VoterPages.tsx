import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { Link } from 'wouter';

type VoterPage = 'roll' | 'links' | 'letters' | 'paper';

/** Leads from one page of the tab Voters, or of a meeting's tab Members, to the others that it has. */
export function VoterPages({ election, page }: { election: Election; page: VoterPage }): ReactNode {
  const { id, phase, paper, meeting } = election;
  const t = useTranslations('desk.voters');
  const pages: [VoterPage, string][] = [['roll', meeting ? `/app/admin/meetings/${id}/members` : `/app/admin/${id}/voters`]];
  if (phase === 'open' && !meeting && election.frozen_roll === undefined) pages.push(['links', `/app/admin/${id}/links`]);
  if (page === 'letters' || !(isDraft(phase) || isOver(phase))) pages.push(['letters', `/app/admin/${id}/letters`]);
  if (page === 'paper' || (paper && !meeting && !isDraft(phase))) pages.push(['paper', `/app/admin/${id}/paper`]);
  // A meeting's vote has the meeting's roll.
  if (pages.length === 1 || (meeting && meeting !== id)) return null;
  return (
    <nav className="pills no-print" aria-label={t('label')}>
      {pages.map(([name, to]) => (
        <Link key={name} href={to} aria-current={name === page ? 'page' : undefined}>
          {t(`pages.${name}`)}
        </Link>
      ))}
    </nav>
  );
}
