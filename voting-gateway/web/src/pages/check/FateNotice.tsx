/** Says why a recorded ballot does not count. The texts load only when there is something to say. */
import { lazy, type ReactNode, Suspense } from 'react';
import type { Fate } from 'voting-sdk/vote/fate';
import { withTexts } from '../../i18n/sections';

const Reason = lazy(() => withTexts('fate', () => import('./FateReason')));

export const isVoid = (fate: Fate | null | undefined): boolean => !!fate && fate !== 'counts';

export function FateNotice({ fate }: { fate: Fate | null | undefined }): ReactNode {
  if (!fate || fate === 'counts') return null;
  return (
    <Suspense>
      <Reason fate={fate} />
    </Suspense>
  );
}
