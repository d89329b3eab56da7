/** The parts about erasure that other pages show. Their code and texts load only once an election is over. */
import { lazy, type ReactElement, Suspense } from 'react';
import { isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../i18n/sections';
import { useErasedAt } from './service';

type Subject = { election: Pick<Election, 'id' | 'phase'> };

const Step = lazy(() => withTexts('erasure', () => import('./ErasureStep')));
const Note = lazy(() => withTexts('erased', () => import('./ErasedNote')));

/** The organiser's last step. */
export function Erasure({ election }: { election: Pick<Election, 'id' | 'phase' | 'sealing'> }): ReactElement {
  return <Suspense>{isOver(election.phase) && <Step id={election.id} sealing={election.sealing} />}</Suspense>;
}

/** Tells everybody when the personal data was erased. */
export function Erased({ election }: Subject): ReactElement {
  const at = useErasedAt(election);
  return <Suspense>{at !== undefined && <Note at={at} />}</Suspense>;
}
