/** Tells a member what the server has lost. The code and texts load only when there is something to tell. */
import { type ComponentProps, lazy, Suspense } from 'react';
import { withTexts } from '../../../i18n/sections';
import type { Loss } from './losses';

const LostBallot = lazy(() => withTexts('restore', () => import('../../restore/LostBallot')));
const LostStep = lazy(() => withTexts('restore', () => import('../../restore/LostStep')));

type Context = Omit<ComponentProps<typeof LostBallot>, 'loss'>;

export const LostBallots = ({ losses, ...context }: Context & { losses: readonly Loss[] }) =>
  losses.map((loss) => (
    <Suspense key={loss.receipt.proof}>
      <LostBallot loss={loss} {...context} />
    </Suspense>
  ));

export const LostSteps = ({ step }: { step: 'checkIn' | 'other' }) => (
  <Suspense>
    <LostStep step={step} />
  </Suspense>
);
