/** The way back to the application that sent a voter here with a short link. Other voters load none of it. */
import { lazy, type ReactNode, Suspense } from 'react';
import { withTexts } from '../../i18n/sections';
import { session } from '../../session';
import { isVisit } from '../../session/session';

// A receipt must not fail with a file that does not load.
const Offer = lazy(() => withTexts('mistakes', () => import('./Offer')).catch(() => ({ default: () => null })));

/** Offers the way back if this tab came by a short link, and otherwise shows its children. */
export function WayBack({ isMain, children }: { isMain?: boolean; children?: ReactNode }): ReactNode {
  const code = session.linkCode() ?? session.refusedCode;
  return isVisit(code) ? (
    <Suspense>
      <Offer code={code} isMain={isMain} />
    </Suspense>
  ) : (
    children
  );
}
