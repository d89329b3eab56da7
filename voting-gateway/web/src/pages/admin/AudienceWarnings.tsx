import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';
import type { Audience } from './audience';

interface AudienceWarningsProps {
  audiences: readonly Audience[];
  /** Whether the ballots are open. */
  isOpen: boolean;
  /** Names each question, for a page that does not. */
  isNumbered?: boolean;
}

/** Warns of audiences that give away how people voted, or that could cost the election its result. They do not prevent publication. */
export function AudienceWarnings({ audiences, isOpen, isNumbered = false }: AudienceWarningsProps) {
  const t = useTranslations('admin');
  const voiding: string[] = [];
  const revealing: string[] = [];
  for (const { contest, size, voters, exposes_others: exposes, hasProxyRisk } of audiences) {
    const line = (issue: string): string => (isNumbered ? t('check.questionIs', { number: contest + 1, issue }) : issue);
    if (hasProxyRisk) voiding.push(line(t('statutes.audience.partnerProxies')));
    if (size === 'small')
      revealing.push(line(t(isOpen ? 'statutes.audience.smallOpen' : 'statutes.audience.small', { count: voters })));
    if (exposes) revealing.push(line(t('statutes.audience.exposes')));
  }
  return (
    <>
      <Warning title={t('statutes.audience.noResult')} lines={voiding} />
      <Warning title={t('statutes.audience.warning')} lines={revealing} />
    </>
  );
}

function Warning({ title, lines }: { title: string; lines: string[] }) {
  if (lines.length === 0) return null;
  return (
    <Notice tone="warning" title={title}>
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </Notice>
  );
}
