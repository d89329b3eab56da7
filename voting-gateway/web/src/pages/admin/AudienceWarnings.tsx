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

/** Warns of audiences that give away how people voted. They do not prevent publication. */
export function AudienceWarnings({ audiences, isOpen, isNumbered = false }: AudienceWarningsProps) {
  const t = useTranslations('admin');
  const lines = audiences.flatMap(({ contest, size, voters, exposes_others: exposes, hasProxyRisk }) =>
    [
      size === 'small' && t(isOpen ? 'statutes.audience.smallOpen' : 'statutes.audience.small', { count: voters }),
      hasProxyRisk && t('statutes.audience.partnerProxies'),
      exposes && t('statutes.audience.exposes'),
    ]
      .filter((issue) => typeof issue === 'string')
      .map((issue) => (isNumbered ? t('check.questionIs', { number: contest + 1, issue }) : issue)),
  );
  if (lines.length === 0) return null;
  return (
    <Notice tone="warning" title={t('statutes.audience.warning')}>
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </Notice>
  );
}
