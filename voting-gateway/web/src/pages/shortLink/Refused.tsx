import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Problem } from 'voting-sdk/api/problem';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { BackButton } from './BackButton';

interface RefusedProps {
  code: string;
  problem: Problem;
  /** Given if the link itself may be in order. */
  onRetry: (() => void) | undefined;
}

/** Stands in for the form for access codes: nobody can type a short link, and the remedy is to get a new one. */
export default function Refused({ code, problem, onRetry }: RefusedProps): ReactNode {
  const t = useTranslations('mistakes.short');
  const cause = problem.code === 'short_link_expired' ? 'expired' : 'broken';
  if (onRetry) {
    return (
      <Page title={t('failed')} narrow>
        <ProblemNotice error={problem} onRetry={onRetry} urgent />
      </Page>
    );
  }
  return (
    <Page title={t(`${cause}.title`)} lead={t(`${cause}.body`)} narrow>
      {cause === 'expired' && <p>{t('counts')}</p>}
      <BackButton code={code} isMain />
    </Page>
  );
}
