/** What surrounds every page of an election: its title, its next task, the More menu and the tabs. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { isCancelled, isDraft, isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useRefetchOnChange } from '../../../app/phaseUpdates';
import { withTexts } from '../../../i18n/sections';
import { electionQuery } from '../../../services/elections';
import { ButtonLink } from '../../../ui/Button';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { CancelReason } from '../../cancelled';
import { PhaseChip } from '../../elections/PhaseChip';
import { useErasedAt } from '../../erasure/service';
import { Forbidden } from '../../Forbidden';
import { PractiseButton } from '../../practice/PractiseButton';
import { pollInterval } from '../../sealed/sealing';
import { ActButton, Acts } from '../ActButton';
import { BackupWarning } from '../BackupWarning';
import type { TellerProps } from '../duty/Teller';
import { RemedyNotices } from '../remedies';
import { useTurnout } from '../useTasks';
import { Frame } from './Frame';
import { MainAction } from './MainAction';
import type { MeetingPartProps } from './MeetingPart';
import { MoreMenu } from './MoreMenu';

const MeetingPart = lazy(() => withTexts<MeetingPartProps>('chair', () => import('./MeetingPart')));
const Teller = lazy(() => withTexts<TellerProps>('paper', () => import('../duty/Teller')));

/** Each tab's path below the election. */
const TABS = { overview: '', ballot: '/ballot', voters: '/voters', messages: '/mail', result: '/result' } as const;

export type ElectionTab = keyof typeof TABS;

interface ElectionFrameProps {
  id: string;
  tab: ElectionTab;
  /** Whether the page has a main action of its own, such as printing. The next task then does not compete with it. */
  hasOwnAction?: boolean;
  /** Whether the page also serves meetings and their votes. Otherwise their ids lead to the meeting. */
  servesMeetings?: boolean;
  children: (election: Election) => ReactNode;
}

export function ElectionFrame({ id, tab, hasOwnAction = false, servesMeetings = false, children }: ElectionFrameProps): ReactNode {
  const t = useTranslations('admin.overview');
  const query = useQuery({ ...electionQuery(id), refetchInterval: ({ state }) => pollInterval(state.data) });
  return (
    <LoadedPage query={query} title={t('title')}>
      {(election) => {
        if (election.duty === 'teller' && election.meeting !== election.id) return <Teller election={election} />;
        if (election.meeting) {
          return (
            <MeetingPart election={election} meeting={election.meeting} tab={tab} hasOwnAction={hasOwnAction}>
              {servesMeetings && !election.duty ? children(election) : undefined}
            </MeetingPart>
          );
        }
        if (!election.managed) return <Forbidden />;
        return (
          <Framed election={election} tab={tab} hasOwnAction={hasOwnAction}>
            {children(election)}
          </Framed>
        );
      }}
    </LoadedPage>
  );
}

interface FramedProps {
  election: Election;
  tab: ElectionTab;
  hasOwnAction: boolean;
  children: ReactNode;
}

function Framed({ election, tab, hasOwnAction, children }: FramedProps): ReactNode {
  const t = useTranslations();
  useRefetchOnChange(election);
  const { voted } = useTurnout(election);
  const { id, phase } = election;
  const names = Object.keys(TABS) as ElectionTab[];
  return (
    <Acts election={election} voted={voted}>
      <Frame
        title={election.title}
        list={{ to: '/app/admin/elections', label: t('nav.elections') }}
        state={<PhaseChip phase={phase} />}
        tabs={names.map((name) => ({
          to: `/app/admin/${id}${TABS[name]}`,
          label: t(`desk.tabs.${name}`),
          isCurrent: name === tab,
        }))}
        actions={
          <>
            {!hasOwnAction && <MainAction election={election} />}
            {isDraft(phase) && <PractiseButton id={id} />}
            <More election={election} />
          </>
        }
      >
        {isCancelled(phase) && (
          <Notice tone="danger" title={t('election.reasons.cancelled.title')}>
            <p>{t('admin.overview.cancelled')}</p>
            <CancelReason of={election.cancel_reason}>{(reason) => t('election.cancelReason', { reason })}</CancelReason>
          </Notice>
        )}
        {tab === 'overview' && <BackupWarning election={election} />}
        {(tab === 'overview' || tab === 'ballot') && <RemedyNotices election={election} />}
        {children}
      </Frame>
    </Acts>
  );
}

/** What cannot be undone comes last. */
function More({ election }: { election: Election }): ReactNode {
  const t = useTranslations();
  const { id, phase } = election;
  const isErased = useErasedAt(election) !== undefined;
  const isRunning = phase === 'scheduled' || phase === 'open';
  return (
    <MoreMenu>
      {!isDraft(phase) && <PractiseButton id={id} />}
      <ButtonLink to={`/app/admin/new?from=${id}`}>{t('admin.list.template')}</ButtonLink>
      {isRunning && hasFixedDates(election) && <ActButton act="prolong" />}
      {isRunning && <ActButton act="correct" />}
      {(isRunning || phase === 'closed') && !election.replacement_draft && <ActButton act="replace" />}
      {isDraft(phase) && <ActButton act="delete" className="danger-text" />}
      {(isRunning || phase === 'closed') && <ActButton act="cancel" className="danger-text" />}
      {isOver(phase) && !isErased && <ButtonLink to={`/app/admin/${id}/result#erasure`}>{t('desk.erase')}</ButtonLink>}
    </MoreMenu>
  );
}
