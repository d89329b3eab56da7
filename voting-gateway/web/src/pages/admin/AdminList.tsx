import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import '../../styles/elections.css';
import '../../styles/admin.css';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import type { ElectionListItem } from 'voting-sdk/api/types';
import { useLive } from '../../app/live';
import { electionsQuery } from '../../services/elections';
import { reduceElections, withLive } from '../../services/live';
import { useAccount } from '../../session';
import { ButtonLink } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { RelativeTime, TimeText } from '../../ui/TimeText';
import { Grouped } from '../elections/Grouped';
import { PhaseChip } from '../elections/PhaseChip';
import { Turnout } from '../elections/Turnout';
import { BackupLink, Reminder } from '../start/Reminder';
import { ClockNotice } from './ClockNotice';
import { CopyNotice } from './CopyNotice';
import { MeetingList } from './meetings/MeetingList';
import { TroubleNotices } from './TroubleNotices';

const GROUPS = ['drafts', 'running', 'finished'] as const;
type Group = (typeof GROUPS)[number];

const groupOf = (phase: string): Group => (isDraft(phase) ? 'drafts' : isOver(phase) ? 'finished' : 'running');

/** Returns the elections of a group. Finished ones are listed newest first. */
function membersOf(group: Group, list: ElectionListItem[]): ElectionListItem[] {
  const members = list.filter(({ phase }) => groupOf(phase) === group);
  return group === 'finished' ? members.reverse() : members;
}

export default function AdminList() {
  const t = useTranslations('admin.list');
  const query = useQuery(electionsQuery);
  const live = useLive('elections', reduceElections);
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  return (
    <Page title={t('title')} lead={t('lead')} guide="organiser">
      {isAdmin && <ClockNotice />}
      {isAdmin && <CopyNotice />}
      {isAdmin && <TroubleNotices />}
      {isAdmin && <Reminder />}
      <div className="row">
        <ButtonLink to="/app/admin/new" variant="primary" large>
          {t('new')}
        </ButtonLink>
        <ButtonLink to="/app/members" large>
          {t('members')}
        </ButtonLink>
        {isAdmin && (
          <>
            <ButtonLink to="/app/people" large>
              {t('people')}
            </ButtonLink>
            <ButtonLink to="/app/organisation" large>
              {t('organisation')}
            </ButtonLink>
            <ButtonLink to="/app/mail-server" large>
              {t('mail')}
            </ButtonLink>
            <BackupLink />
            <ButtonLink to="/app/log" large>
              {t('log')}
            </ButtonLink>
          </>
        )}
        <ButtonLink to="/count" large>
          {t('count')}
        </ButtonLink>
      </div>
      <MeetingList />
      <Loaded query={query}>{(list) => <Groups list={withLive(list, live.data).filter(({ managed }) => managed)} />}</Loaded>
    </Page>
  );
}

function Groups({ list }: { list: ElectionListItem[] }) {
  const t = useTranslations('admin.list');
  if (list.length === 0) {
    return (
      <div className="empty stack-tight">
        <h2 className="h3">{t('emptyTitle')}</h2>
        <p>{t('empty')}</p>
      </div>
    );
  }
  return (
    <Grouped
      groups={GROUPS.map((group) => ({ group, title: t(`groups.${group}`), members: membersOf(group, list) }))}
      item={(election, group) => <Item key={election.id} election={election} group={group} />}
    />
  );
}

function Item({ election, group }: { election: ElectionListItem; group: Group }) {
  const t = useTranslations('admin.list');
  return (
    <li className="card election">
      <div className="election-main">
        <div className="election-head">
          <h3>
            <Link href={`/app/admin/${election.id}`} className="election-link">
              {election.title}
            </Link>
          </h3>
          <PhaseChip phase={election.phase} />
        </div>
        {election.description && <p className="election-text">{election.description}</p>}
        <p className="small muted">
          {group === 'drafts' ? t('draftHint') : <RelevantDate election={election} over={group === 'finished'} />}
        </p>
      </div>
      <div className="election-end">
        {group !== 'drafts' && <Turnout phase={election.phase} voted={election.voted} roll={election.roll_size} />}
        <NextButton election={election} />
        {group === 'finished' && (
          <ButtonLink to={`/app/admin/new?from=${election.id}`} label={t('templateOf', { title: election.title })}>
            {t('template')}
          </ButtonLink>
        )}
      </div>
    </li>
  );
}

function RelevantDate({ election, over }: { election: ElectionListItem; over: boolean }) {
  const t = useTranslations('admin.list');
  if (!hasFixedDates(election)) return null;
  if (over) {
    return (
      <>
        {t('ended')} <TimeText iso={election.end_date} />
      </>
    );
  }
  const iso = election.phase === 'scheduled' ? election.start_date : election.end_date;
  return (
    <>
      {t(election.phase === 'scheduled' ? 'opens' : 'closes')} <TimeText iso={iso} /> (<RelativeTime iso={iso} />)
    </>
  );
}

const NEXT_ACTION: Record<string, 'edit' | 'certify' | 'publish'> = { draft: 'edit', closed: 'certify', tallied: 'publish' };

/** Returns the next action for an election, or `manage` if none is due. */
export function nextOf({ phase, secrecy }: Pick<ElectionListItem, 'phase' | 'secrecy'>): 'edit' | 'certify' | 'publish' | 'manage' {
  // A closed sealed election waits for its trustees.
  return phase === 'closed' && secrecy === 'sealed' ? 'manage' : (NEXT_ACTION[phase] ?? 'manage');
}

function NextButton({ election }: { election: ElectionListItem }) {
  const t = useTranslations('admin.list');
  const { id, title } = election;
  const next = nextOf(election);
  return (
    <ButtonLink
      to={next === 'edit' ? `/app/admin/${id}/edit` : `/app/admin/${id}`}
      variant={next === 'manage' ? 'secondary' : 'primary'}
      label={t(`${next}Of`, { title })}
    >
      {t(next)}
    </ButtonLink>
  );
}
