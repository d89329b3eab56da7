/** The route of members' nominations. It only loads them, because every voter loads the list of files that each route needs. */
import { lazy, type ReactNode } from 'react';
import { withTexts } from '../../i18n/sections';

const Nominations = lazy(() => withTexts('files', () => withTexts('nominate', () => import('./Nominations'))));

export default function NominationsRoute(): ReactNode {
  return <Nominations />;
}
