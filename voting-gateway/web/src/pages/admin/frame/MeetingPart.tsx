/** Meetings and their votes share the pages for mail, letters and paper with elections. This gives those pages the meeting's frame. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Redirect } from 'wouter';
import { Page } from '../../../ui/Page';
import { MeetingFrame, MeetingLoader } from './MeetingFrame';

export interface MeetingPartProps {
  /** The meeting itself, or one of its votes. */
  election: Election;
  meeting: string;
  /** The election's tab that the page belongs to. */
  tab: string;
  hasOwnAction: boolean;
  /** Nothing if the page is only for elections. */
  children?: ReactNode;
}

/** The meeting's tabs that take the place of an election's. */
const COUNTERPARTS: Record<string, string> = { voters: '/members', result: '/minutes' };

export default function MeetingPart({ election, meeting: id, tab, hasOwnAction, children }: MeetingPartProps): ReactNode {
  const t = useTranslations('admin.meetings');
  const home = `/app/admin/meetings/${id}`;
  if (children === undefined) return <Redirect to={`${home}${COUNTERPARTS[tab] ?? ''}${location.hash}`} replace />;
  if (election.id !== id) {
    return (
      <div className="desk">
        <Page title={election.title} back={{ to: home, label: t('back') }}>
          {children}
        </Page>
      </div>
    );
  }
  return (
    <MeetingLoader id={id}>
      {(loaded) => (
        <MeetingFrame
          {...loaded}
          tab={tab === 'messages' ? 'messages' : tab === 'ballot' ? 'agenda' : 'members'}
          hasOwnAction={hasOwnAction}
        >
          {children}
        </MeetingFrame>
      )}
    </MeetingLoader>
  );
}
