/** The page that organisers land on: what needs them, and what is under way. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { useAccount } from '../../../session';
import { ButtonLink } from '../../../ui/Button';
import { formatDateTime } from '../../../ui/format';
import { GuideLink } from '../../../ui/GuideLink';
import { useRegion } from '../../../ui/hooks';
import { Loaded } from '../../../ui/Loaded';
import { Page } from '../../../ui/Page';
import { PendingPairing, usePendingPairings } from '../../partner/Pending';
import { IS_PRACTICE } from '../../practice/place';
import { Reminder } from '../../start/Reminder';
import { ClockNotice } from '../ClockNotice';
import { CopyNotice } from '../CopyNotice';
import { TitledSection } from '../TitledSection';
import { TroubleNotices } from '../TroubleNotices';
import { isListed, type ListedItem, pathOf } from './places';
import { type TodayItem, todayQuery } from './service';

export default function Today(): ReactNode {
  const t = useTranslations();
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  const query = useQuery(todayQuery);
  const pairings = usePendingPairings();
  return (
    <Page
      title={t('nav.today')}
      actions={
        <>
          <ButtonLink to="/app/admin/poll" variant="primary">
            {t('desk.poll.title')}
          </ButtonLink>
          <ButtonLink to="/app/admin/new">{t('admin.list.new')}</ButtonLink>
          <ButtonLink to="/app/admin/meetings/new">{t('desk.meetings.new')}</ButtonLink>
        </>
      }
    >
      {isAdmin && <ClockNotice />}
      {isAdmin && <CopyNotice />}
      {isAdmin && <TroubleNotices />}
      {pairings.map((pairing) => (
        <PendingPairing key={pairing.id} pairing={pairing} />
      ))}
      {isAdmin && !IS_PRACTICE && <Reminder />}
      <Loaded query={query}>
        {({ needs, under_way: underWay }) => (
          <>
            {needs.length + pairings.length === 0 && <p className="empty">{t('desk.today.calm')}</p>}
            <Items name="needs" items={needs} />
            <Items name="underWay" items={underWay} />
          </>
        )}
      </Loaded>
      <p className="small">
        <GuideLink reader="organiser" />
      </p>
    </Page>
  );
}

function Items({ name, items }: { name: 'needs' | 'underWay'; items: TodayItem[] }): ReactNode {
  const t = useTranslations('desk.today');
  const listed = items.filter(isListed);
  if (listed.length === 0) return null;
  return (
    <TitledSection id={name} title={t(name)} className="stack-tight">
      <ul className="rows">
        {listed.map((item) => (
          <Line key={`${item.kind} ${item.election_id}`} item={item} isNeed={name === 'needs'} />
        ))}
      </ul>
    </TitledSection>
  );
}

/** What needs doing leads the line. Where nothing does, the election's title leads it. */
function Line({ item, isNeed }: { item: ListedItem; isNeed: boolean }): ReactNode {
  const t = useTranslations('desk.today.kinds');
  const region = useRegion();
  const { kind, title = '', count = 0, roll_size: roll = 0, at } = item;
  const words = t(kind, { count, roll, at: at ? formatDateTime(at, region) : 'none' });
  const id = `${kind}-${item.election_id}`;
  return (
    <li>
      <div>
        <Link href={pathOf(item)} aria-describedby={id}>
          {isNeed ? words : title}
        </Link>
      </div>
      <span id={id} className="muted">
        {isNeed ? (item.detail ?? title) : words}
      </span>
    </li>
  );
}
