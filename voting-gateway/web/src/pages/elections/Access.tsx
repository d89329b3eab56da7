/** Help for a voter whose browser is in the way. The code and texts load only when they are needed. */
import { lazy } from 'react';
import { withTexts } from '../../i18n/sections';

export const NoStorage = lazy(() => withTexts('access', () => import('../access/NoStorage')));
