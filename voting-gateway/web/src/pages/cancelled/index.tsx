/** Why an election or a vote was cancelled. The translations of the server's own reasons load only if there is a reason. */
import { lazy, type ReactNode, Suspense } from 'react';
import { withTexts } from '../../i18n/sections';

export interface ReasonProps {
  of: string;
  /** Puts the reason into its sentence. */
  children: (reason: string) => string;
}

const Verbatim = ({ of, children }: ReasonProps): ReactNode => children(of);

const Translated = lazy(() => withTexts('cancelled', () => import('./Translated')).catch(() => ({ default: Verbatim })));

export function CancelReason({ of, children }: Omit<ReasonProps, 'of'> & { of: string | undefined }): ReactNode {
  if (!of) return null;
  return (
    <p>
      <Suspense fallback={children(of)}>
        <Translated of={of}>{children}</Translated>
      </Suspense>
    </p>
  );
}
