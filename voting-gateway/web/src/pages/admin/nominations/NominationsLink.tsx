import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Link } from 'wouter';
import { ButtonLink } from '../../../ui/Button';
import { formatDateTime } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Notice } from '../../../ui/Notice';
import { canCall, officePath, type Summary, summaryOf, useNominations } from './summary';

/** The quiet way in: to a first call, or to nominations that have closed. */
export function NominationsLink({ election }: { election: Election }): ReactNode {
  const t = useTranslations('admin.nominations');
  const { data: list } = useNominations(election);
  if (list ? list.stage !== 'closed' : list === undefined || !canCall(election)) return null;
  return (
    <ButtonLink to={officePath(election.id)} variant="quiet">
      {t(list ? 'deeds.closed' : election.meeting ? 'collectInMeeting' : 'collect')}
    </ButtonLink>
  );
}

/** Says that nominations are under way, and leads to them. */
export function NominationsNotice({ election }: { election: Election }): ReactNode {
  const t = useTranslations('admin');
  const summary = summaryOf(useNominations(election).data, false, false);
  if (!summary || summary.step === 'closed') return null;
  return (
    <Notice title={t('tasks.names.nominations')}>
      <SummaryText summary={summary} />
      <Link href={officePath(election.id)}>{t('nominations.deeds.wait')}</Link>
    </Notice>
  );
}

export function SummaryText({ summary: { step, count, at } }: { summary: Summary }): ReactNode {
  const t = useTranslations('admin.nominations.say');
  const region = useRegion();
  return <p>{t(step, { count, at: at ? formatDateTime(at, region) : '' })}</p>;
}
