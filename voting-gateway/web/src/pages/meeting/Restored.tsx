import { lazy, Suspense } from 'react';
import { withTexts } from '../../i18n/sections';
import type { Meeting } from './api';
import { useRestores } from './useRestores';

const MeetingRestore = lazy(() => withTexts('restore', () => import('../restore/MeetingRestore')));

/** Tells of a meeting's restores from a backup. The code and texts load only if there was one. */
export function Restored({ meeting, reader }: { meeting: Meeting; reader: 'chair' | 'door' | 'hall' }) {
  const restores = useRestores(meeting.id);
  return (
    restores.length > 0 && (
      <Suspense>
        <MeetingRestore meeting={meeting} restores={restores} reader={reader} />
      </Suspense>
    )
  );
}
