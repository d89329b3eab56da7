import { lazy, type ReactNode, Suspense } from 'react';
import type { Election } from 'voting-sdk/api/types';

const OwnFate = lazy(() => import('./OwnFate'));

/** Tells a voter whose ballot has been replaced, also after the end. Only those who come back load its code. */
export function EarlierFate({ election }: { election: Election }): ReactNode {
  return <Suspense>{election.hasVoted && election.revote === 'last-counts' && <OwnFate election={election} />}</Suspense>;
}
