/** The routes below `/app/admin`. They have a table of their own, because every voter loads the main one. */
import { type ComponentType, lazy, type ReactNode } from 'react';
import { Route, Switch } from 'wouter';
import '../../../styles/admin.css';
import '../../../styles/desk.css';
import { withTexts } from '../../../i18n/sections';
import { NotFound } from '../../NotFound';
import { IS_PRACTICE } from '../../practice/place';

const Wizard = lazy(() => withTexts('start', () => import('../Wizard')));

const NotInPractice = lazy(() => import('../../practice/NotInPractice'));

/** The pages that make a new election or meeting. */
const CREATING = ['/app/admin/new', '/app/admin/poll', '/app/admin/meetings/new', '/app/admin/meetings/:id/copy'];

const withNominations = (load: () => Promise<{ default: ComponentType }>): ComponentType =>
  lazy(() => withTexts('files', () => withTexts('nominate', () => withTexts('nominations', load))));

/** The first match wins. Every page has the texts `admin` and `desk`. */
const PAGES: readonly [path: string, page: ComponentType][] = [
  ['/app/admin', lazy(() => withTexts('start', () => import('../today/Today')))],
  ['/app/admin/elections', lazy(() => import('../ElectionList'))],
  ['/app/admin/new', Wizard],
  ['/app/admin/poll', lazy(() => import('../poll/Poll'))],
  ['/app/admin/meetings', lazy(() => import('../meetings/MeetingList'))],
  ['/app/admin/meetings/:id/:view?', lazy(() => withTexts('chair', () => withTexts('paper', () => import('../meetings'))))],
  ['/app/admin/:id', lazy(() => import('./OverviewTab'))],
  ['/app/admin/:id/edit', Wizard],
  ['/app/admin/:id/ballot', lazy(() => import('./BallotTab'))],
  ['/app/admin/:id/nominations', withNominations(() => import('../nominations/Office'))],
  ['/app/admin/:id/nominations/letters', withNominations(() => import('../nominations/Letters'))],
  ['/app/admin/:id/voters', lazy(() => import('./VotersTab'))],
  ['/app/admin/:id/links', lazy(() => import('../poll/Links'))],
  ['/app/admin/:id/letters', lazy(() => import('../../letters/Letters'))],
  ['/app/admin/:id/paper/:view?', lazy(() => withTexts('paper', () => import('../../paper/Paper')))],
  ['/app/admin/:id/mail', lazy(() => withTexts('mail', () => import('../../mail/Mail')))],
  ['/app/admin/:id/result', lazy(() => import('./ResultTab'))],
];

export default function Desk(): ReactNode {
  return (
    <Switch>
      {IS_PRACTICE && CREATING.map((path) => <Route key={path} path={path} component={NotInPractice} />)}
      {PAGES.map(([path, Page]) => (
        <Route key={path} path={path}>
          <Page />
        </Route>
      ))}
      <Route>
        <NotFound />
      </Route>
    </Switch>
  );
}
