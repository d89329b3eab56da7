import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Link } from 'wouter';
import '../styles/elections.css';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Account, ElectionListItem, Receipt } from 'voting-sdk/api/types';
import { useLive } from '../app/live';
import { withTexts } from '../i18n/sections';
import { electionsQuery, groupOf, titleIn, type Group } from '../services/elections';
import { reduceElections, withLive } from '../services/live';
import { lastReceipts } from '../services/receipts';
import { useAccount } from '../session';
import { ButtonLink } from '../ui/Button';
import { formatNumber } from '../ui/format';
import { useRegion } from '../ui/hooks';
import { Loaded } from '../ui/Loaded';
import { Page } from '../ui/Page';
import { CodeCard } from './CodeCard';
import { Grouped } from './elections/Grouped';
import { PhaseChip } from './elections/PhaseChip';
import { RelativeTime, TimeText } from '../ui/TimeText';

const OwnNotices = lazy(() => import('./OwnNotices'));

const GoneNotices = lazy(() => withTexts('restore', () => import('./restore/GoneNotices')));

const ORDER: readonly Group[] = ['toVote', 'upcoming', 'voted', 'others', 'closed'];

export default function Elections() {
  const t = useTranslations();
  const account = useAccount();
  const query = useQuery(electionsQuery);
  const live = useLive('elections', reduceElections);
  return (
    <Page title={t('elections.title')}>
      {!account && <CodeCard />}
      <Suspense>{account && query.data && <OwnNotices account={account} list={withLive(query.data, live.data)} />}</Suspense>
      {account && query.data && <GoneElections account={account} list={query.data} />}
      <Loaded query={query}>{(list) => <Groups list={withLive(list, live.data)} isComplete={account !== null} />}</Loaded>
    </Page>
  );
}

/** How long the list mentions an election that is gone. It never comes back, and its own address goes on saying so. */
const GONE_NOTICE_MS = 30 * 86_400_000;

const isRecent = ({ recorded_at: at }: Receipt): boolean => Date.now() - Date.parse(at) < GONE_NOTICE_MS;

/** Tells the user if they have a recent receipt from an election that is no longer listed. */
function GoneElections({ account, list }: { account: Account; list: ElectionListItem[] }) {
  const receipts = lastReceipts(account.id, (election) => !list.some(({ id }) => id === election)).filter(isRecent);
  return receipts.length > 0 && <GoneNotices receipts={receipts} />;
}

/** A visitor's list lacks the elections that are for members only, so it cannot say that there are none. */
function Groups({ list, isComplete }: { list: ElectionListItem[]; isComplete: boolean }) {
  const t = useTranslations('elections');
  if (list.length === 0 && isComplete) {
    return (
      <div className="empty">
        <p>{t('empty')}</p>
      </div>
    );
  }
  return (
    <Grouped
      groups={ORDER.map((group) => ({ group, title: t(`groups.${group}`), members: list.filter((election) => groupOf(election) === group) }))}
      item={(election, group) => <Item key={election.id} election={election} group={group} />}
    />
  );
}

function Item({ election, group }: { election: ElectionListItem; group: Group }) {
  const t = useTranslations('elections');
  const region = useRegion();
  const locale = useLocale();
  const path = `/app/elections/${election.id}`;
  return (
    <li className={`card election election-${group}`}>
      <div className="election-main">
        <div className="election-head">
          <h3>
            <Link href={path} className="election-link">
              {titleIn(locale, election)}
            </Link>
          </h3>
          {/* In the other groups, the heading implies the phase. */}
          {(group === 'others' || group === 'closed') && <PhaseChip phase={election.phase} />}
        </div>
        {election.description && <p className="election-text">{election.description}</p>}
        <div className="row small muted">
          <p>
            <RelevantDate election={election} group={group} />
          </p>
          {group !== 'upcoming' && !isCancelled(election.phase) && (
            <p>{t(election.standing?.paper ? 'turnoutOnline' : 'turnout', { voted: formatNumber(election.voted, region), roll: formatNumber(election.roll_size, region) })}</p>
          )}
        </div>
      </div>
      <Action election={election} group={group} path={path} />
    </li>
  );
}

/** The opening or closing date, depending on the phase. */
function RelevantDate({ election, group }: { election: ElectionListItem; group: Group }) {
  const t = useTranslations('elections');
  if (isCancelled(election.phase)) return <>{t('cancelled')}</>;
  if (!hasFixedDates(election)) return null;
  if (group === 'closed') {
    return (
      <>
        {t('closed')} <TimeText iso={election.end_date} />
      </>
    );
  }
  const iso = group === 'upcoming' ? election.start_date : election.end_date;
  return (
    <>
      {t(group === 'upcoming' ? 'opens' : 'closes')} <TimeText iso={iso} /> (<RelativeTime iso={iso} />)
    </>
  );
}

/** The main button of a list item. */
function Action({ election, group, path }: { election: ElectionListItem; group: Group; path: string }) {
  const t = useTranslations('elections');
  const title = titleIn(useLocale(), election);
  if (group === 'toVote') {
    // The ballots for other members are on the election's own page.
    return (
      <ButtonLink to={election.standing?.proxies_left ? path : `${path}/vote`} variant="primary" label={t('voteIn', { title })}>
        {t('vote')}
      </ButtonLink>
    );
  }
  if (group === 'voted' || election.phase === 'published') {
    return (
      <ButtonLink to={`${path}/result`} label={t('resultOf', { title })}>
        {t('result')}
      </ButtonLink>
    );
  }
  return null;
}
