import { lazy, type ReactNode, Suspense } from 'react';
import type { Election } from 'voting-sdk/api/types';

const OwnFate = lazy(() => import('./OwnFate'));

/** Goes with "You have voted" where ballots can be replaced. Only those who come back load its code. */
export function EarlierFate({ election }: { election: Election }): ReactNode {
  return <Suspense>{election.hasVoted && election.revote === 'last-counts' && <OwnFate election={election} />}</Suspense>;
}
