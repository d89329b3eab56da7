/** A meeting's tab Members: the roll, late members and proxies. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft, isOver } from 'voting-sdk/api/phases';
import { Notice } from '../../../ui/Notice';
import { useErasedAt } from '../../erasure/service';
import { type LoadedMeeting, MeetingFrame } from '../frame/MeetingFrame';
import { VoterPages } from '../frame/VoterPages';
import { LateRequests } from '../LateVoters';
import { LinksDue } from '../late/LinksDue';
import { Members } from './Preparation';
import { Proxies } from './Proxies';

export function MembersTab(loaded: LoadedMeeting): ReactNode {
  const t = useTranslations('desk.voters');
  const { meeting, election } = loaded;
  const { id, phase } = meeting;
  const isErased = useErasedAt(election) !== undefined;
  return (
    <MeetingFrame {...loaded} tab="members" hasOwnAction={meeting.roll.voters === 0}>
      {isErased ? (
        <Notice>{t('erased')}</Notice>
      ) : (
        <div className="stack">
          <VoterPages election={election} page="roll" />
          {!isDraft(phase) && !isOver(phase) && <LateRequests id={id} />}
          {!isDraft(phase) && !isOver(phase) && <LinksDue id={id} />}
          {meeting.proxies && !isDraft(phase) && <Proxies id={id} />}
          <Members meeting={meeting} isFolded={false} />
        </div>
      )}
    </MeetingFrame>
  );
}
