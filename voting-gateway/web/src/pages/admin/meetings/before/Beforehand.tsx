/** The organiser's page of a meeting that has not opened. */
import { lazy, Suspense, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../../../i18n/sections';
import { Skeleton } from '../../../../ui/Skeleton';
import type { Meeting } from '../../../meeting/api';
import { Fold } from '../../fields';
import { NominationsLink } from '../../nominations/NominationsLink';
import { Groups } from '../Groups';
import { Members, NextStep } from '../Preparation';
import { CopyNotes } from './CopyNotes';
import { PlannedAgenda } from './PlannedAgenda';
import { TimeAndPlace } from './TimeAndPlace';

const MeetingNotice = lazy(() =>
  withTexts('notice', async () => ({ default: (await import('../../../meeting/notice/MeetingNotice')).MeetingNotice })),
);

export function Beforehand({ meeting, election }: { meeting: Meeting; election: Election }) {
  const isAnnounced = meeting.phase === 'scheduled';
  // A new meeting needs its members first, so this page asks for them. After that they have their own tab.
  const [beganEmpty] = useState(meeting.roll.voters === 0);
  return (
    <>
      {!isAnnounced && <CopyNotes key={meeting.id} id={meeting.id} />}
      {beganEmpty && <Members meeting={meeting} />}
      <NextStep meeting={meeting} election={election} />
      <TimeAndPlace meeting={meeting} />
      <PlannedAgenda meeting={meeting}>
        <NominationsLink election={election} />
      </PlannedAgenda>
      <div className="stack-tight">
        <NoticePreview meeting={meeting} />
        <Groups meeting={meeting} />
      </div>
    </>
  );
}

function NoticePreview({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('chair.preview');
  return (
    <Fold title={t('title')} isUsed={false}>
      <div className="stack">
        <p className="muted">{t('lead')}</p>
        <article className="card stack-wide" aria-label={t('label')}>
          <h2>{meeting.title}</h2>
          <Suspense fallback={<Skeleton blocks={1} />}>
            <MeetingNotice meeting={meeting} isShared />
          </Suspense>
        </article>
      </div>
    </Fold>
  );
}
