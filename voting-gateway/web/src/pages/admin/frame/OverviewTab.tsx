/** An election's tab Overview: its tasks, its rules and who runs it. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { revoteOf, timingOf, visibilityOf } from 'voting-sdk/api/enums';
import { partnerOf } from 'voting-sdk/api/partner';
import { isCancelled, isDraft } from 'voting-sdk/api/phases';
import { hasWeakThreshold, secrecyLevel } from 'voting-sdk/api/secrecy';
import type { Election } from 'voting-sdk/api/types';
import { Redirect, useParams } from 'wouter';
import { HOME } from '../../../basePath';
import { withTexts } from '../../../i18n/sections';
import { electionQuery } from '../../../services/elections';
import { CopyButton } from '../../../ui/CopyButton';
import { GuideLink } from '../../../ui/GuideLink';
import { Notice } from '../../../ui/Notice';
import { FrozenRoll } from '../../elections/FrozenRoll';
import { RollExtensions } from '../../elections/RollExtensions';
import { allWithdrawals, WithdrawnOptions } from '../../elections/WithdrawnOptions';
import { Erased } from '../../erasure';
import { useErasedAt } from '../../erasure/service';
import { PartnerStatus } from '../../partner/PartnerStatus';
import { Restores } from '../../restore/Restores';
import { SealingCard } from '../../sealed';
import { hasTrustees } from '../../sealed/sealing';
import { TrusteeMail } from '../../trusteeMail';
import { StrikeRequests } from '../decisions';
import { LateRequests, LateVoters } from '../LateVoters';
import { LinksDue } from '../late/LinksDue';
import { ProxyLimits } from '../ProxyLimits';
import { ResultReaders } from '../ResultReaders';
import { RunOffs } from '../RunOffs';
import { useShortfall } from '../Shortfall';
import { TaskList } from '../TaskList';
import { WeightsWarning } from '../WeightsWarning';
import { WithdrawalRequests } from '../Withdrawals';
import { ElectionFrame } from './ElectionFrame';

const Helpers = lazy(() => withTexts('people', () => import('../../people/Helpers')));

/** Saved links may name a part that another tab has. */
const TAB_OF_PART: Record<string, string> = {
  '#roll': 'voters',
  '#proxy-list': 'voters',
  '#erasure': 'result',
  '#public': 'result',
};

export default function OverviewTab(): ReactNode {
  const { id = '' } = useParams();
  const tab = TAB_OF_PART[location.hash];
  if (tab) return <Redirect to={`/app/admin/${id}/${tab}${location.hash}`} replace />;
  return (
    <ElectionFrame id={id} tab="overview">
      {(election) => <Overview election={election} />}
    </ElectionFrame>
  );
}

function Overview({ election }: { election: Election }): ReactNode {
  const t = useTranslations();
  const { id, phase } = election;
  const isErased = useErasedAt(election) !== undefined;
  const shortfall = useShortfall(election, election.voted ?? 0);
  const isRunning = phase === 'scheduled' || phase === 'open';
  // The turnout is live, but the number of opened links comes with the election.
  useQuery({ ...electionQuery(id), enabled: isRunning, refetchInterval: 15_000 });
  // While the election waits for trustees, show them in the main column.
  const isAwaited = phase === 'ready' || phase === 'closed';
  return (
    <>
      <Restores election={election} forOrganiser />
      {isDraft(phase) && election.sealing && <WeightsWarning id={id} />}
      <div className="two-columns">
        <div className="stack-wide">
          <Erased election={election} />
          <PartnerStatus election={election} />
          {(shortfall?.outcome === 'refused' || shortfall?.outcome === 'alarm') && (
            <Notice tone="warning" title={t('admin.statutes.audience.noResult')}>
              <p>{t('admin.overview.shortfall.people')}</p>
              {shortfall.outcome === 'alarm' && <p>{t('admin.overview.shortfall.alarm.title')}.</p>}
              <p>{t(`admin.overview.shortfall.${shortfall.outcome}.body`)}</p>
            </Notice>
          )}
          {isRunning && election.frozen_roll === undefined && <LateRequests id={id} />}
          {isRunning && election.frozen_roll === undefined && <LinksDue id={id} />}
          {(isRunning || phase === 'closed') && <WithdrawalRequests election={election} />}
          <StrikeRequests election={election} />
          {!isErased && <RunOffs election={election} />}
          {!isCancelled(phase) && !isErased && <TaskList election={election} />}
          {isRunning && election.frozen_roll === undefined && <LateVoters id={id} />}
          {isAwaited && !election.awaits && hasTrustees(election) && <SealingCard election={election} />}
          {!isErased && <TrusteeMail election={election} />}
        </div>
        <aside className="stack" aria-label={t('election.facts')}>
          <Facts election={election} />
          {isRunning && <CopyButton text={`${HOME}/app/elections/${id}`} label={t('admin.overview.copyLink')} />}
          {!isAwaited && hasTrustees(election) && <SealingCard election={election} />}
          <Helpers id={id} duties={election.paper ? ['tellers'] : []} />
          <p className="small">
            <GuideLink reader="organiser" />
          </p>
        </aside>
      </div>
    </>
  );
}

function Facts({ election }: { election: Election }) {
  const t = useTranslations();
  const { phase } = election;
  const name = partnerOf(election.sealing)?.name;
  return (
    <div className="card stack">
      <dl className="facts facts-narrow">
        <dt>{t('admin.dates.timing')}</dt>
        <dd>{t(`admin.dates.timings.${timingOf(election.timing)}.name`)}</dd>
        <dt>{t('admin.rules.secrecy')}</dt>
        <dd>
          {name ? t('admin.rules.secrecyOf.partner.name', { name }) : t(`admin.rules.secrecyOf.${secrecyLevel(election)}.name`)}
          {hasWeakThreshold(election) && `. ${t('election.secrecy.weak')}`}
        </dd>
        {!isCancelled(phase) && (
          <>
            <dt>{t(election.sealing ? 'admin.rules.resultsSealed' : 'admin.rules.results')}</dt>
            <dd>
              <ResultReaders results={visibilityOf(election.results)} partner={name} />
            </dd>
            <dt>{t('admin.rules.revote')}</dt>
            <dd>{t(`admin.rules.revoteOf.${revoteOf(election.revote)}.name`)}</dd>
          </>
        )}
        {election.paper && (
          <>
            <dt>{t('admin.statutes.paper.both')}</dt>
            <dd>{t(`admin.statutes.paper.wins.${election.paper}.name`)}</dd>
          </>
        )}
        {election.proxies && (
          <>
            <dt>{t('admin.meetings.rules.title')}</dt>
            <dd>
              <ProxyLimits rules={election.proxies} />
            </dd>
          </>
        )}
        {!isDraft(phase) && (
          <>
            <dt>{t('admin.overview.certified')}</dt>
            <dd>{election.certified}</dd>
          </>
        )}
        <RollExtensions extensions={election.roll_extensions} />
        <WithdrawnOptions withdrawals={allWithdrawals(election)} />
        <FrozenRoll root={election.frozen_roll} />
      </dl>
    </div>
  );
}
