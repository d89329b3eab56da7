/** What organisers decide after voting has begun: strikes, the final roll and ties. The code and texts load only when needed. */
import { lazy, type ReactNode, Suspense } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../../i18n/sections';

export type Decision = 'finalRoll' | 'tie';

export const DecisionDialog = lazy(() => withTexts('decisions', () => import('./DecisionDialog')));
export const StrikeBar = lazy(() => withTexts('decisions', () => import('./StrikeBar')));
const Requests = lazy(() => withTexts('decisions', () => import('./StrikeRequests')));

/** Whether voters can be struck from the roll now. */
export const mayStrike = ({ struck, phase }: Pick<Election, 'struck' | 'phase'>): boolean =>
  struck?.final === false && (phase === 'open' || phase === 'closed');

/** The requests to strike voters that wait for an answer. */
export const StrikeRequests = ({ election }: { election: Election }): ReactNode => (
  <Suspense>{mayStrike(election) && <Requests id={election.id} />}</Suspense>
);
