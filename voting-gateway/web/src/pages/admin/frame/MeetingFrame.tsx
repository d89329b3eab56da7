/** What surrounds every page of a meeting, except the chair's in session: its title, its next step, the More menu and the tabs. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../../i18n/sections';
import { getElectionDetails } from '../../../services/elections';
import { ButtonLink } from '../../../ui/Button';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { TimeText } from '../../../ui/TimeText';
import { useErasedAt } from '../../erasure/service';
import { Forbidden } from '../../Forbidden';
import type { Meeting } from '../../meeting/api';
import { useMeeting } from '../../meeting/useMeeting';
import { PractiseButton } from '../../practice/PractiseButton';
import { pollInterval } from '../../sealed/sealing';
import { ActButton, Acts } from '../ActButton';
import type { MeetingDutyProps } from '../duty/MeetingDuty';
import { MeetingAction } from '../meetings/Advance';
import { CancelMeeting } from '../meetings/Cancel';
import { MeetingChip } from '../meetings/MeetingChip';
import { RemedyNotices } from '../remedies';
import { Frame } from './Frame';
import { MoreMenu } from './MoreMenu';

const MeetingDuty = lazy(() => withTexts<MeetingDutyProps>('paper', () => import('../duty/MeetingDuty')));

export interface LoadedMeeting {
  meeting: Meeting;
  /** The same meeting, as the routes for elections describe it. */
  election: Election;
  /** Whether the last request failed, so that `meeting` may be out of date. */
  isLost: boolean;
}

/** Follows a meeting that the user runs. A helper with one duty gets the page for that instead. */
export function MeetingLoader({ id, children }: { id: string; children: (loaded: LoadedMeeting) => ReactNode }): ReactNode {
  const t = useTranslations('chair');
  const { query, isLost } = useMeeting(id, { turnout: true });
  const details = useQuery({
    queryKey: ['election', id, query.data?.phase],
    queryFn: () => getElectionDetails(id),
    enabled: query.data !== undefined,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => pollInterval(state.data),
  });
  return (
    <LoadedPage query={query} title={t('title')}>
      {(meeting) => (
        <LoadedPage query={details} title={t('title')}>
          {(election) => {
            if (election.duty) return <MeetingDuty meeting={meeting} duty={election.duty} isLost={isLost} />;
            return election.managed ? children({ meeting, election, isLost }) : <Forbidden />;
          }}
        </LoadedPage>
      )}
    </LoadedPage>
  );
}

const TABS = ['agenda', 'members', 'messages', 'door', 'minutes'] as const;

type MeetingTab = (typeof TABS)[number];

function pathOf(tab: MeetingTab, id: string): string {
  if (tab === 'messages') return `/app/admin/${id}/mail`;
  return `/app/admin/meetings/${id}${tab === 'agenda' ? '' : `/${tab}`}`;
}

interface MeetingFrameProps extends LoadedMeeting {
  tab: MeetingTab;
  /** Whether the page has a main action of its own. The next step then does not compete with it. */
  hasOwnAction?: boolean;
  children: ReactNode;
}

export function MeetingFrame({ meeting, election, isLost, tab, hasOwnAction = false, children }: MeetingFrameProps): ReactNode {
  const t = useTranslations();
  const { id, starts_at: start } = meeting;
  return (
    <Acts election={election} voted={0}>
      <Frame
        title={meeting.title}
        list={{ to: '/app/admin/meetings', label: t('nav.meetings') }}
        state={
          <>
            <MeetingChip meeting={meeting} />
            {start && meeting.phase !== 'open' && <TimeText iso={start} />}
          </>
        }
        tabs={TABS.map((name) => ({ to: pathOf(name, id), label: t(`desk.tabs.${name}`), isCurrent: name === tab }))}
        actions={
          <>
            {!hasOwnAction && <MeetingAction meeting={meeting} election={election} />}
            {isDraft(meeting.phase) && <PractiseButton id={id} />}
            <More meeting={meeting} election={election} />
          </>
        }
      >
        {isLost && (
          <Notice tone="warning" urgent>
            {t('chair.lost')}
          </Notice>
        )}
        {tab === 'agenda' && <RemedyNotices election={election} />}
        {children}
      </Frame>
    </Acts>
  );
}

/** What cannot be undone comes last. */
function More({ meeting, election }: Omit<LoadedMeeting, 'isLost'>): ReactNode {
  const t = useTranslations();
  const { id, phase } = meeting;
  const home = `/app/admin/meetings/${id}`;
  const isErased = useErasedAt(election) !== undefined;
  return (
    <MoreMenu>
      {!isDraft(phase) && <PractiseButton id={id} />}
      <ButtonLink to={`${home}/copy`}>{t('chair.copy.begin')}</ButtonLink>
      {(phase === 'scheduled' || phase === 'open') && <ActButton act="correct" />}
      {isDraft(phase) && <ActButton act="delete" className="danger-text" />}
      {phase === 'scheduled' && <CancelMeeting meeting={meeting} />}
      {isOver(phase) && !isErased && <ButtonLink to={`${home}/minutes#erasure`}>{t('desk.erase')}</ButtonLink>}
    </MoreMenu>
  );
}
