/** A meeting's tab Agenda: first for preparing the meeting, then for chairing it, and afterwards for its decisions. */
import { lazy } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import { Redirect } from 'wouter';
import { withTexts } from '../../../i18n/sections';
import { ButtonLink } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { Restored } from '../../meeting/Restored';
import { PartnerStatus } from '../../partner/PartnerStatus';
import { RollNotices } from '../../restore/Restores';
import { BackupWarning } from '../BackupWarning';
import { CountingWarning } from '../CountingWarning';
import { type LoadedMeeting, MeetingFrame } from '../frame/MeetingFrame';
import { LateRequests } from '../LateVoters';
import { NominationsLink, NominationsNotice } from '../nominations/NominationsLink';
import { Afterwards } from './after/Afterwards';
import { Beforehand } from './before/Beforehand';
import { MeetingChip } from './MeetingChip';
import { MeetingPages } from './MeetingPages';
import { Session } from './session/Session';

const Helpers = lazy(() => withTexts('people', () => import('../../people/Helpers')));

/** Saved links may name a part that another tab has. */
const TAB_OF_PART: Record<string, string> = { '#roll': 'members', '#proxy-list': 'members', '#erasure': 'minutes' };

export function Chair({ meeting, election, isLost }: LoadedMeeting) {
  const t = useTranslations();
  const { id, phase } = meeting;
  const tab = TAB_OF_PART[location.hash];
  if (tab) return <Redirect to={`/app/admin/meetings/${id}/${tab}${location.hash}`} replace />;
  const aside = (
    <aside className="stack" aria-label={t('chair.pages.aside')}>
      {isDraft(phase) && <ButtonLink to={`/app/admin/meetings/${id}/edit`}>{t('chair.new.edit')}</ButtonLink>}
      {!isDraft(phase) && !isOver(phase) && <MeetingPages meeting={meeting} hasTabs={phase !== 'open'} />}
      {isOver(phase) && <NominationsLink election={election} />}
      {!isOver(phase) && <p className="small muted">{t('chair.takeOver')}</p>}
      <Helpers id={id} title={t('chair.team')} duties={['door', 'tellers']} />
    </aside>
  );
  const notices = (
    <>
      <Restored meeting={meeting} reader="chair" />
      <RollNotices election={election} forOrganiser />
      <BackupWarning election={election} />
      <PartnerStatus election={election} votes={meeting.votes} />
      {!isOver(phase) && (
        <CountingWarning id={id} version={meeting.votes.map((vote) => `${vote.id} ${vote.phase}`).join()} of="meeting" />
      )}
      {!isDraft(phase) && !isOver(phase) && <LateRequests id={id} />}
      {!isOver(phase) && <NominationsNotice election={election} />}
    </>
  );
  if (phase !== 'open') {
    return (
      <MeetingFrame
        meeting={meeting}
        election={election}
        isLost={isLost}
        tab="agenda"
        hasOwnAction={isDraft(phase) && meeting.roll.voters === 0}
      >
        {notices}
        <div className="two-columns">
          <div className="stack-wide">
            {isOver(phase) ? (
              <Afterwards meeting={meeting} election={election} />
            ) : (
              <Beforehand meeting={meeting} election={election} />
            )}
          </div>
          {aside}
        </div>
      </MeetingFrame>
    );
  }
  // In session the chair needs the whole screen, so there are no tabs.
  return (
    <div className="session">
      <Page
        title={meeting.title}
        back={{ to: '/app/admin/meetings', label: t('nav.meetings') }}
        over={
          <div className="row">
            <MeetingChip meeting={meeting} />
          </div>
        }
      >
        {isLost && (
          <Notice tone="warning" urgent>
            {t('chair.lost')}
          </Notice>
        )}
        {notices}
        <Session meeting={meeting} aside={aside} />
      </Page>
    </div>
  );
}
