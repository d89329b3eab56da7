/** What an organiser does about a mistake in an announced election. The code and texts load only when they are needed. */
import { lazy, Suspense } from 'react';
import { isCancelled } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../../i18n/sections';

export const RemedyDialog = lazy(() => withTexts('remedies', () => import('./RemedyDialog')));
const Notices = lazy(() => withTexts('remedies', () => import('./Notices')));

/** Says what has been corrected or replaced, and offers to tell the voters. */
export function RemedyNotices({ election }: { election: Election }) {
  const { phase, corrections, replaces, differences, replacement_draft: draft } = election;
  return (
    <Suspense>
      {(isCancelled(phase) || corrections || replaces || differences || draft) && <Notices election={election} />}
    </Suspense>
  );
}
