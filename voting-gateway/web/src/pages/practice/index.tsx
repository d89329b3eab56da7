/** One address for two pages, because every voter loads the table of routes. */
import { lazy, type ReactNode } from 'react';
import { withTexts } from '../../i18n/sections';
import { IS_PRACTICE } from './place';

const Entrance = lazy(() => withTexts('admin', () => withTexts('desk', () => import('./Entrance'))));
const Ended = lazy(() => withTexts('erased', () => import('./Ended')));

export default function PracticePage(): ReactNode {
  return IS_PRACTICE ? <Entrance /> : <Ended />;
}
