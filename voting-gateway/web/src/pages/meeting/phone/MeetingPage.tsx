import { type ReactNode, Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { linked, Remarks } from '../../elections/Extras';
import { GoneElection } from '../../elections/Restores';
import type { Meeting } from '../api';
import { type Following, useMeeting } from '../useMeeting';
import { keptVotes } from './keptReceipts';
import { isSitting } from './order';
import { usePreloading } from './preloading';

/** The page around a member's view. It follows the meeting that the address names. */
export function MeetingPage({ onCall, children }: Pick<Following, 'onCall'> & { children: (meeting: Meeting) => ReactNode }) {
  const { id = '' } = useParams();
  const t = useTranslations('phone');
  const { query, isLost } = useMeeting(id, { onCall });
  usePreloading();
  return (
    <LoadedPage query={query} title={t('title')} ifNotFound={keptVotes(id).map((vote) => <GoneElection key={vote} id={vote} />)}>
      {(meeting) => (
        <Page title={meeting.title} lead={!isSitting(meeting) && linked(meeting.description)} narrow>
          {isLost && (
            <Notice tone="warning" title={t('lost')} urgent>
              <p>{t('lostBody')}</p>
            </Notice>
          )}
          <Suspense>{!isSitting(meeting) && <Remarks of={meeting} />}</Suspense>
          {children(meeting)}
        </Page>
      )}
    </LoadedPage>
  );
}
