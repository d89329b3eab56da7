/**
 * The pages that this server shows, as a partner, to another organisation's members. They ask only this server, below `/guarded/`,
 * and share no cached election, pinned genesis, key or receipt with its own pages.
 */
import { lazy } from 'react';
import { Route, Switch } from 'wouter';
import { withTexts } from '../../i18n/sections';
import { NotFound } from '../NotFound';

const Overview = lazy(() =>
  withTexts('guarded', () => withTexts('partner', () => withTexts('result', () => withTexts('check', () => import('./Overview'))))),
);
const CheckSeal = lazy(() => withTexts('guarded', () => withTexts('sealed', () => import('./CheckSeal'))));
const MemberNotice = lazy(() => withTexts('guarded', () => import('./MemberNotice')));
const Scrutiny = lazy(() => withTexts('guarded', () => import('./Scrutiny')));

export default function Guarded() {
  return (
    <Switch>
      <Route path="/app/guarded/:id" component={Overview} />
      <Route path="/app/guarded/:id/check" component={CheckSeal} />
      <Route path="/app/guarded/:id/notice" component={MemberNotice} />
      <Route path="/app/guarded/:id/list" component={Scrutiny} />
      <Route>
        <NotFound />
      </Route>
    </Switch>
  );
}
