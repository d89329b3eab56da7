/** The forms of the dialogs that ask who the user is. They load only for accounts. */
import { lazy, Suspense, useEffect } from 'react';
import { withTexts } from '../i18n/sections';
import type { PromptProps } from '../pages/signIn/PromptForm';
import { useAccount } from '../session';
import { isOwnAccount } from '../session/person';
import { Skeleton } from '../ui/Skeleton';
import { ErrorBoundary } from './ErrorBoundary';

const load = () => withTexts('signIn', () => import('../pages/signIn/PromptForm'));
const PromptForm = lazy(load);

/** Loads the forms early: by the time a session ends, an upgrade may have replaced their files. */
export function usePreloadedPrompts(): void {
  const isNeeded = isOwnAccount(useAccount());
  useEffect(() => {
    if (isNeeded) load().catch(() => undefined);
  }, [isNeeded]);
}

export function Prompt(props: PromptProps) {
  return (
    <ErrorBoundary>
      <Suspense fallback={<Skeleton blocks={1} />}>
        <PromptForm {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}
