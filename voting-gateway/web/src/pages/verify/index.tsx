/** Loads the verification card and its texts on demand. The page's content waits for it (ui/Page.tsx). */
import { lazy } from 'react';
import { withTexts } from '../../i18n/sections';

export const VerifyEverything = lazy(() => withTexts('verify', () => import('./VerifyEverything')));
