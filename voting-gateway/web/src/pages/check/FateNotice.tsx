/** Says why a recorded ballot does not count. The texts load only when there is something to say. */
import { lazy, type ReactNode, Suspense } from 'react';
import type { Fate } from 'voting-sdk/vote/fate';
import { withTexts } from '../../i18n/sections';

const Reason = lazy(() => withTexts('fate', () => import('./FateReason')));

export const isVoid = (fate: Fate | null | undefined): boolean => !!fate && fate !== 'counts';

/** `isOwn` is for the reader's own ballot, on a page that is about something else: "it" would point at nothing there. */
export function FateNotice({ fate, isOwn }: { fate: Fate | null | undefined; isOwn?: boolean }): ReactNode {
  if (!fate || fate === 'counts') return null;
  return (
    <Suspense>
      <Reason fate={fate} isOwn={isOwn} />
    </Suspense>
  );
}
