/** The partner's page about an election or a meeting: its alarms, its own count, and the means to check them. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, Suspense, useEffect } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { translated } from 'voting-sdk/api/languages';
import { isCancelled } from 'voting-sdk/api/phases';
import { useParams } from 'wouter';
import '../../styles/elections.css';
import '../../styles/result.css';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { CancelReason } from '../cancelled';
import { Remarks } from '../elections/Extras';
import { PhaseChip } from '../elections/PhaseChip';
import { Alarms } from '../partner/Alarms';
import { CheckBallot } from './CheckBallot';
import { ElectionCount, MeetingCounts } from './Counts';
import { Evidence, Technical } from './Evidence';
import { Objections, Roll } from './Members';
import { type GuardedElection, getRules, guardedQuery, isLost } from './service';
import { Found } from './visit';

export default function Overview(): ReactNode {
  const { id = '' } = useParams();
  const t = useTranslations('guarded');
  const query = useQuery(guardedQuery(id));
  const { refetch } = query;
  // Opening the link with its pass in this tab changes only the fragment, and loads no page.
  useEffect(() => {
    const retry = (): void => void refetch();
    addEventListener('hashchange', retry);
    return () => removeEventListener('hashchange', retry);
  }, [refetch]);
  return (
    <Found query={query} title={t('title')} what="election">
      {(guarded) => <Guarded guarded={guarded} />}
    </Found>
  );
}

function Guarded({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded');
  const locale = useLocale();
  const { id, phase, counts, is_meeting: isMeeting, home_name: home, partner_name: partner } = guarded;
  const hasObjections = !!guarded.standing.objections;
  // Alarms and figures must not wait for the rules, which add only translations, corrections and the means to verify.
  const rules = useQuery({
    queryKey: ['guarded', id, 'rules', phase, ...counts.map((count) => count.phase)],
    queryFn: () => getRules(id, id),
    placeholderData: keepPreviousData,
  });
  return (
    <Page
      title={rules.data ? translated(rules.data, locale).title : guarded.title}
      lead={t(isLost(guarded) ? 'lostLead' : 'lead', { meeting: String(isMeeting), home, partner })}
      over={
        !isMeeting &&
        !isLost(guarded) && (
          <div>
            <PhaseChip phase={phase} />
          </div>
        )
      }
      narrow
    >
      <Alarms standing={guarded.standing} votes={counts} />
      {isCancelled(phase) && (
        <Notice tone="warning" title={t(isMeeting ? 'cancelled.meeting' : 'cancelled.election', { home })}>
          <CancelReason of={rules.data?.cancel_reason}>{(reason) => t('cancelled.reason', { reason })}</CancelReason>
          {isMeeting && counts.some((count) => count.phase === 'published') && <p>{t('cancelled.votesStand')}</p>}
        </Notice>
      )}
      {/* Below a long result, objections would be missed. */}
      {hasObjections && <Objections guarded={guarded} />}
      {isMeeting ? (
        <MeetingCounts guarded={guarded} corrections={rules.data?.corrections} />
      ) : (
        <ElectionCount guarded={guarded} rules={rules.data} />
      )}
      <Suspense>{rules.data && <Remarks of={rules.data} />}</Suspense>
      {!hasObjections && <Objections guarded={guarded} />}
      <Roll guarded={guarded} />
      <CheckBallot guarded={guarded} />
      <Evidence guarded={guarded} rules={rules} />
      <Technical guarded={guarded} />
    </Page>
  );
}
